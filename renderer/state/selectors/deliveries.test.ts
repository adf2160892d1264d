import { describe, expect, test } from 'vitest';
import type { AlertStep, HostState, MemberStatusName } from '../../../electron/contract/state.ts';
import {
  agreeingMembers,
  aHandledAlert,
  aHost,
  anAlert,
  aStep,
  aTopic,
  aView,
  idOf,
  memberName,
} from '../../../electron/contract/testing/states.ts';
import { topicScene } from './deliveries.ts';

const now = 1_000_000;
const [two, three] = [memberName(2), memberName(3)];

/** kapacitor-2 is the first owner of cpu-alerts, kapacitor-3 the second. */
function roles(host: HostState, at = now) {
  return topicScene(host, 'cpu-alerts', at).owners.map((owner) => [owner.name, owner.role, owner.tookOver]);
}

/** `status` is the crashed member's status as seen by the other members. */
function crashed(name: string, status: MemberStatusName = 'dead'): HostState['members'] {
  return agreeingMembers(3).map((member) =>
    member.name === name
      ? { ...member, process: 'crashed' }
      : { ...member, views: member.views.map((view) => (view.member === name ? aView(name, status) : view)) },
  );
}

const accepted = aStep('attempted', three, now - 1_890);
const takenOver = (...more: AlertStep[]) =>
  anAlert({
    at: now - 4_000,
    outcome: more.length === 0 ? 'pending' : 'once',
    steps: [
      aStep('waiting', three, now - 3_900, { rank: 1 }),
      aStep('took-over', three, now - 1_900, { rank: 1 }),
      ...more,
    ],
  });

test('normally the first owner delivers and the others stand by', () => {
  expect(roles(aHost())).toEqual([
    [two, 'delivers', null],
    [three, 'standby', null],
  ]);
});

test('nobody delivers the alerts of a topic without handlers', () => {
  expect(roles(aHost({ topics: [aTopic({ handlers: 0 })] }))).toEqual([
    [two, 'idle', null],
    [three, 'idle', null],
  ]);
});

describe('when the first owner is gone', () => {
  test('is silent, and the next live owner delivers, whatever its rank', () => {
    expect(roles(aHost({ members: crashed(two) }))).toEqual([
      [two, 'silent', null],
      [three, 'delivers', null],
    ]);
  });

  test.each(['alive', 'suspect'] as const)('nobody delivers as long as the others believe it %s', (status) => {
    expect(roles(aHost({ members: crashed(two, status) }))).toEqual([
      [two, 'silent', null],
      [three, 'standby', null],
    ]);
  });

  test('the second owner is shown as waiting once the wait is longer than usual', () => {
    const held = anAlert({ at: now - 1_000, steps: [aStep('waiting', three, now - 900, { rank: 1 })] });
    const host = aHost({ members: crashed(two, 'suspect'), alerts: [held] });
    expect(roles(host)[1]).toEqual([three, 'waits', null]);
    expect(roles(host, now - 700)[1]).toEqual([three, 'standby', null]);
  });

  test('shows a takeover only once the receiver has accepted the alert', () => {
    expect(roles(aHost({ members: crashed(two), alerts: [takenOver()] }))[1]).toEqual([three, 'delivers', null]);
    expect(roles(aHost({ members: crashed(two), alerts: [takenOver(accepted)] }))[1]).toEqual([
      three,
      'delivers',
      'web-03',
    ]);
  });
});

test('counts it as a takeover when an owner asked the others first and reports only that it handled the event', () => {
  const asked = anAlert({
    at: now - 4_000,
    outcome: 'once',
    steps: [accepted, aStep('handled', three, now - 1_880, { rank: 1 })],
  });
  expect(roles(aHost({ members: crashed(two), alerts: [asked] }))[1]).toEqual([three, 'delivers', 'web-03']);
});

describe('when the first owner has come back', () => {
  test('the line stays for ten seconds at the member that delivered', () => {
    const host = aHost({ alerts: [takenOver(accepted)] });
    expect(roles(host).map(([, role]) => role)).toEqual(['standby', 'delivers']);
    expect(roles(host, now + 9_000).map(([, role]) => role)).toEqual(['delivers', 'standby']);
  });

  test('the next delivery moves the line at once', () => {
    const next = aHandledAlert(now - 500, { key: 'next', level: 'OK' });
    expect(roles(aHost({ alerts: [next, takenOver(accepted)] }))).toEqual([
      [two, 'delivers', null],
      [three, 'standby', null],
    ]);
  });
});

test('in a split each side delivers, and the arrival names both senders', () => {
  const members = agreeingMembers(3).map((member) => ({
    ...member,
    views: member.views.map((view) =>
      member.name === two || view.member === two ? aView(view.member, 'dead', { since: now - 8_000 }) : view,
    ),
  }));
  const twice = anAlert({
    at: now - 4_000,
    outcome: 'duplicate',
    deliveries: [
      { member: idOf(2), at: now - 3_960, path: '/' },
      { member: idOf(3), at: now - 1_960, path: '/' },
    ],
    steps: [aStep('handled', two, now - 3_970), aStep('took-over', three, now - 1_970)],
  });
  const scene = topicScene(aHost({ members, alerts: [twice] }), 'cpu-alerts', now);
  expect(scene.owners.map((owner) => [owner.role, owner.tookOver])).toEqual([
    ['delivers', null],
    ['delivers', null],
  ]);
  expect([scene.mayDouble, scene.doubled?.from]).toEqual([true, [two, three]]);
});

test('if the link between the owners is cut and both send, both deliver and neither took over', () => {
  const both = { ...takenOver(accepted, aStep('attempted', two, now - 3_900)), outcome: 'duplicate' as const };
  expect(roles(aHost({ alerts: [both] }))).toEqual([
    [two, 'delivers', null],
    [three, 'delivers', null],
  ]);
});

test('an owner that took over gets no tick while the inbox refuses everything', () => {
  const host = aHost({ members: crashed(two), alerts: [takenOver(accepted)] });
  const faults = [{ id: 'i', kind: 'inbox-503' as const, members: [], since: 0 }];
  expect(roles(host).at(-1)).toEqual([three, 'delivers', 'web-03']);
  expect(roles({ ...host, faults }).at(-1)).toEqual([three, 'delivers', null]);
});

import { expect, test } from 'vitest';
import { filmLine } from '../../../electron/contract/film.ts';
import { aHost, anAlert, agreeingMembers, idOf, memberName } from '../../../electron/contract/testing/states.ts';
import { Film } from '../replay/film.ts';
import { journalAround } from './journal.ts';

const host = aHost({
  members: agreeingMembers(3),
  alerts: [
    anAlert({
      event: 'cpu:web-03',
      level: 'CRITICAL',
      deliveries: [{ member: memberName(3), at: 9_000, path: '/pager' }],
    }),
  ],
});
const seen = (at: number, number: number, observation: Record<string, unknown>): string =>
  filmLine({
    at,
    kind: 'observation',
    member: memberName(number),
    observation: { at, member: idOf(2), ...observation },
  });
const failed = (at: number): string => seen(at, 1, { kind: 'probe-indirect', relays: [idOf(3)] });

test('tells a crash in few lines: faults, what members noticed, and what arrived', () => {
  const film = new Film();
  film.append(
    filmLine({ at: 0, kind: 'state', state: host }) +
      seen(1_000, 1, { kind: 'probe-acked', roundTripMs: 0.4 }) +
      failed(3_000) +
      seen(4_000, 1, { kind: 'suspected', from: idOf(1) }) +
      seen(4_200, 3, { kind: 'suspected', from: idOf(1) }) +
      // The member is already suspected, so further probes add nothing new.
      failed(5_000) +
      seen(8_000, 1, { kind: 'status', status: 'dead', previous: 'suspect' }) +
      seen(8_900, 3, { kind: 'owner-took-over', event: 'cpu:web-03', level: 'CRITICAL' }),
  );
  const crash = { id: 'f', kind: 'crash' as const, members: [memberName(2)], from: 2_000, to: 10_000 };
  const statusLog = { since: 0, statuses: {}, faults: [crash] };
  const told = (hasRoutine: boolean) =>
    journalAround({ film, host, statusLog }, 5_000, hasRoutine).map(({ at, text }) => `${at} ${text}`);
  expect(told(false)).toEqual([
    '2000 Crash kapacitor-2',
    '3000 No reply from kapacitor-2; asks 3 to probe it',
    '4000 Suspects kapacitor-2',
    '4200 Learns that 1 suspects kapacitor-2',
    '8000 Declares kapacitor-2 dead',
    '8900 Takes over CRITICAL web-03',
    '9000 CRITICAL web-03 arrived from 3',
    '10000 Healed: crash kapacitor-2',
  ]);
  expect(told(true)).toHaveLength(10);
});

test('tells of retries, a handover and giving up', () => {
  const film = new Film();
  const about = { event: 'cpu:web-03', level: 'CRITICAL', handler: 'pager', error: '503' };
  film.append(
    filmLine({ at: 0, kind: 'state', state: host }) +
      seen(1_000, 1, { ...about, kind: 'handler-attempt', retryInMs: 2_000 }) +
      seen(2_000, 3, { ...about, kind: 'owner-took-over', unable: [idOf(1)] }) +
      seen(3_000, 3, { ...about, kind: 'delivery-dropped', reason: 'expired' }) +
      seen(3_500, 3, { ...about, kind: 'delivery-dropped', reason: 'refused', isForNow: true }),
  );
  const lines = journalAround({ film, host, statusLog: { since: 0, statuses: {}, faults: [] } }, 2_000, false);
  expect(lines.slice(0, 4).map(({ text }) => text)).toEqual([
    'Handler pager failed on CRITICAL web-03 and retries in 2 s: 503',
    'Takes over CRITICAL web-03, because 1 did not get through',
    'Handler pager gives up on CRITICAL web-03: the time for retries ran out',
    'Handler pager gives up on CRITICAL web-03 for now: the receiver refused it',
  ]);
});

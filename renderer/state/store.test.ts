import { expect, test } from 'vitest';
import type { LabBridge } from '../../electron/contract/bridge.ts';
import type { PastChange, StateNotice } from '../../electron/contract/notices.ts';
import { aHost, aLab, aPlan, memberName } from '../../electron/contract/testing/states.ts';
import { feedWorld } from './store.ts';

/** A host whose `lab.past` responses are supplied by the test. */
function openFeed() {
  const answers: ((changes: PastChange[]) => void)[] = [];
  let send = (_notice: StateNotice): void => undefined;
  const bridge = {
    request: () => new Promise((resolve) => answers.push((value) => resolve({ ok: true, value }))),
    subscribe: (stream: string, _parameter: unknown, listener: typeof send) => {
      if (stream === 'state') send = listener;
      return () => undefined;
    },
  } as unknown as LabBridge;
  let now = 10_000;
  const feed = feedWorld(bridge, () => ++now);
  return { feed, answers, send: (notice: StateNotice) => send(notice) };
}

const crashed = (id: string): PastChange => {
  const fault = { id, kind: 'crash' as const, members: [memberName(2)], since: 1_000 };
  return { at: 1_000, change: { part: 'faults', value: [fault] } };
};
const settle = () => new Promise((resolve) => setImmediate(resolve));

test('a page that opens late learns what happened before, and again when another lab opens', async () => {
  const { feed, answers, send } = openFeed();
  send({ kind: 'snapshot', seq: 1, state: aHost() });
  const other = aLab({ plan: aPlan(3, { dir: '/labs/other' }) });
  send({ kind: 'changes', seq: 2, changes: [{ part: 'lab', value: other }] });
  expect(answers).toHaveLength(2);
  // The response for the first lab arrives too late and is ignored.
  answers[1]?.([crashed('other')]);
  answers[0]?.([crashed('first')]);
  await settle();
  expect(feed.store.getState().statusLog.faults.map(({ id }) => id)).toEqual(['other']);
});

test('a hidden page follows only starts and stops, and catches up when it is shown', () => {
  const { feed, send } = openFeed();
  send({ kind: 'snapshot', seq: 1, state: aHost() });
  feed.setHidden(true);
  send({ kind: 'changes', seq: 2, changes: [crashed('a').change] });
  expect(feed.store.getState().host.faults).toEqual([]);
  feed.setHidden(false);
  expect(feed.store.getState().host.faults).toHaveLength(1);
  feed.setHidden(true);
  send({ kind: 'changes', seq: 3, changes: [{ part: 'lab', value: aLab({ status: 'stopped' }) }] });
  expect(feed.store.getState().host.lab.status).toBe('stopped');
});

import { expect, test } from 'vitest';
import { aHandledAlert } from '../../../../electron/contract/testing/states.ts';
import { entryRows } from './history-rows.ts';

test('the entry of a silenced level does not get the delivery that followed the silence', () => {
  const sent = aHandledAlert(1_000);
  const held = { ...sent, steps: [{ did: 'inhibited', hold: { by: 'silence', reason: '' } }], deliveries: [] };
  const time = new Date(sent.at).toISOString();
  const event = { kind: 'change', topic: sent.topic, id: sent.event, level: sent.level, time, 'event-time': time };
  const entry = (outcome) => ({ ...event, key: outcome, outcome, handlers: [{ handler: 'pager', outcome }] });
  const traces = (entries, seen) => entryRows(entries, [seen]).map(({ trace }) => trace);

  expect(traces([entry('held')], held)).toEqual([held]);
  expect(traces([entry('accepted'), entry('held')], sent)).toEqual([sent, null]);
});

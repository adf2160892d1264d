import { expect, test } from 'vitest';
import { Outgoing } from '../step/outgoing.ts';
import { emptyHistory } from './state.ts';

const change = (number: number) => ({
  kind: 'change',
  ms: number,
  topic: 'cpu',
  event: `host-${number % 4}`,
  task: 'cpu_high',
  tags: {},
  level: 'CRITICAL',
  previous: 'OK',
  placeNs: String(number),
  timeNs: String(number),
  message: `the CPU has been busy for ${number} s`,
  member: '',
  isHeld: false,
  handlerCount: 0,
  results: [],
});

test('a block counts in whole pages of the store, so larger pages leave room for fewer blocks', () => {
  const { log } = emptyHistory({ historyBytes: 200_000, statesBytesLimit: 1e6, storePageBytes: 16_384 });
  for (let number = 0; number < 20 * 128; number++) log.append(new Outgoing(), change(number));
  expect(log.snapshot().blocks.map(({ bytes }) => Math.floor(bytes / 16_384))).toEqual(Array(8).fill(1));
});

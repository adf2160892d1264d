import { expect, test } from 'vitest';
import { healthyLink } from '../../api/link-settings.ts';
import { seededRandom } from '../../base/cores/random.ts';
import { LinkFaults } from './link-faults.ts';

const peer = { host: '127.0.0.1', port: 9090 };

function faults(outgoing: object | null, incoming: object | null = null): LinkFaults {
  const listOf = (part: object | null) =>
    part === null ? [] : [{ ...healthyLink, ...part, peerAddresses: ['127.0.0.1:9090'] }];
  const made = new LinkFaults(seededRandom(1));
  made.replace(listOf(outgoing), listOf(incoming));
  return made;
}

test.each([{ cut: true }, { loss: 1 }])(
  '%o in either direction stalls streams, but drops packets only in its own',
  (fault) => {
    const [out, back] = [faults(fault), faults(null, fault)];
    expect([out.isStalled(peer), back.isStalled(peer)]).toEqual([true, true]);
    expect([out.packetDelayMs(peer), back.packetDelayMs(peer)]).toEqual([null, 0]);
  },
);

test('each direction has its own delay, and opening a stream takes both', () => {
  const slow = faults({ delayMs: 100 }, { delayMs: 30 });
  expect([slow.streamDelayMs('outgoing', peer), slow.streamDelayMs('incoming', peer), slow.handshakeMs(peer)]).toEqual([
    100, 30, 130,
  ]);
});

test('a stream sends lost data again, and waits twice as long each time', () => {
  const lossy = faults({ loss: 0.3 });
  const delays = Array.from({ length: 2_000 }, () => lossy.streamDelayMs('outgoing', peer));
  expect([...new Set(delays)].toSorted((a, b) => a - b).slice(0, 4)).toEqual([0, 200, 600, 1_400]);
  expect(delays.filter((ms) => ms > 0).length / delays.length).toBeCloseTo(0.3, 1);
});

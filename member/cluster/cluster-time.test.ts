import { expect, test } from 'vitest';
import { ClusterTime } from './cluster-time.ts';

/** All clocks are given in seconds ahead of the monotonic one. Null is a member that doesn't answer. */
function scene(own: number, peers: readonly (number | null)[]) {
  let nowMs = 0;
  const now = () => ({ nowMs, wallMs: nowMs + 1000 * own });
  const reading = (ahead: number, tookMs = 0) => ({
    askedMs: nowMs - tookMs,
    answeredMs: nowMs,
    wallMs: nowMs + 1000 * ahead,
  });
  const time = new ClusterTime(now());
  time.setPeers(Object.keys(peers), nowMs);
  const read = (clocks: typeof peers, tookMs = 0): void => {
    for (const [id, ahead] of Object.entries(clocks)) if (ahead !== null) time.notePeer(id, reading(ahead, tookMs));
  };
  read(peers);
  return {
    time,
    read,
    readInflux: (ahead: number) => time.noteInflux('influx', reading(ahead)),
    wait: (ms: number) => time.review((nowMs += ms)),
    stepTo: (ahead: number): boolean => {
      own = ahead;
      return time.advance(now());
    },
    ahead: () => (time.wallMs(now()) - nowMs) / 1000,
  };
}

test.each([
  [60, [0, 1], 0],
  [-60, [0, 1], 0],
  [60, [0, 1, 2, 60], 1],
  [0, [0, 60], 0],
  [5, [0, 0], 5],
  [60, [0], 60],
  [60, [0, null], 60],
  [60, [0, 6], 60],
  [60, [0, 0, 60], 60],
  [60, [0, 0, null, null], 60],
])('a member at %i s beside %j uses %i s', (own, peers, used) => {
  expect(scene(own, peers).ahead()).toBe(used);
});

test('InfluxDB keeps a member on its own clock, but moves none', () => {
  const [right, fast] = [scene(0, [60, 60]), scene(60, [0, null])];
  for (const member of [right, fast]) member.readInflux(0);
  expect([right.ahead(), fast.ahead()]).toEqual([0, 60]);
});

test.each([
  ['a wrong step', [0, 0], 0],
  ['the sleep of all members', [28_800, null], 28_800],
])('after %s, the time stays until the answers decide it', (_, answers, used) => {
  const { time, stepTo, read, ahead } = scene(0, [0, 0]);
  expect([stepTo(28_800), time.isCheckingStep, ahead()]).toEqual([true, true, 0]);
  read(answers);
  expect([time.isDecided, ahead()]).toEqual([true, used]);
});

test('two seconds after a step, readings from before it no longer count', () => {
  const { time, stepTo, read, wait, ahead } = scene(0, [0, 0]);
  stepTo(60);
  read([0, 0], 10);
  wait(1_999);
  expect(time.isDecided).toBe(false);
  wait(1);
  expect([time.isDecided, ahead()]).toEqual([true, 60]);
});

test('neither an old reading nor a slow one makes a member leave its clock', () => {
  const { time, read, wait, ahead } = scene(0, [60, 0]);
  wait(20_000);
  read([null, 60]);
  read([60, null], 2_001);
  expect([ahead(), time.isInDoubt(20_000)]).toEqual([0, true]);
});

test('a member that is away keeps its say for two minutes', () => {
  const { read, wait, ahead } = scene(60, [0, 0]);
  wait(120_000);
  read([0, null]);
  expect(ahead()).toBe(0);
  wait(1);
  expect(ahead()).toBe(60);
});

test('a clock near the limit does not make the time flap', () => {
  const { read, ahead } = scene(5.1, [0, 0]);
  read([0.2, 0.2]);
  expect(ahead()).toBe(0);
  read([3, 3]);
  expect(ahead()).toBe(5.1);
});

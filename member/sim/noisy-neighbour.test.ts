/** Whatever its neighbour does, a quiet rule's CRITICAL, WARNING and OK all arrive soon (rule D18). */
import { describe, expect, test } from 'vitest';
import { simSendLimits } from './sim-receiver.ts';
import { delayPerMemberMs, TaskCluster } from './task-cluster.ts';
import { realSendLimits } from './testing/real-send-limits.ts';

const answerMs = 500;
const usualLimitMs = 30_000;
/** The neighbour is one handler, so it is in one lane. It may finish the turn that it has begun, and take one more. */
const neighbourTurns = 2;

/** The quiet rule sends to `a`. Only mails to `b` still share its destination. */
const receivers = [
  { kind: 'slack', handler: (name) => `slack().channel('#${name}')` },
  { kind: 'smtp', handler: (name) => `email('${name}@example.com')` },
  { kind: 'pagerduty2', handler: (name) => `pagerDuty2().routingKey('${name}')` },
  { kind: 'post', handler: (name) => `post('http://hooks.example.com/${name}')` },
];

/** `turnMs` is how long a neighbour's turn blocks its destination. */
const neighbours = [
  { does: 'repeats', hosts: 20 },
  { does: 'floods', hosts: 200, flaps: true },
  { does: 'is throttled', hosts: 20, fault: 'status-429', turnMs: 4 * (delayPerMemberMs + answerMs) },
  { does: 'hangs', hosts: 20, fault: 'hang', turnMs: simSendLimits.timeoutMs },
  { does: 'is rejected', hosts: 20, fault: 'status-400' },
  { does: 'exhausts memory', hosts: 200, hoards: true },
];

const alert = `alert().warn(lambda: "v" == 1).crit(lambda: "v" == 2)`;

function points(measurement: string, hosts: number, fields: string, seconds: number): string {
  return Array.from({ length: hosts }, (_, host) => `${measurement},h=${host} ${fields} ${seconds}`).join('\n');
}

/** Lets the neighbour work for one second. */
async function disturb(cluster: TaskCluster, { hosts, flaps, hoards }): Promise<void> {
  const value = flaps && cluster.wallSeconds % 2 === 0 ? 0 : 2;
  const text = 'x'.repeat(hoards ? 500 : 1);
  cluster.write(points('noisy', hosts, `v=${value},text="${text}"`, cluster.wallSeconds));
  await cluster.world.run(1_000);
}

/** Does what a member does when its heap is nearly full. Returns the tasks that were stopped. */
function relieveMemory(cluster: TaskCluster): string[] {
  const { runner } = cluster.tasks(0);
  runner.endLargest(() => 'memory is short');
  return runner.takeFailures().map(({ task }) => task);
}

describe.each(receivers)('a quiet rule with $kind', ({ kind, handler }) => {
  const cases = neighbours.flatMap((neighbour) => ['a', 'b'].map((target) => ({ ...neighbour, target })));

  test.each(cases)('is heard beside a rule for $target that $does', async (neighbour) => {
    const { target, fault, turnMs, hoards } = neighbour;
    const cluster = await TaskCluster.open(1, 1, { sendLimits: realSendLimits });
    const { world } = cluster;
    const heardFrom = (task: string) => cluster.deliveries.filter(({ event }) => event.id.startsWith(task));
    const isBlocked = turnMs !== undefined && (target === 'a' || kind === 'smtp');
    const limitMs = isBlocked ? neighbourTurns * turnMs + answerMs : usualLimitMs;

    const noisyNodes = hoards ? '|window().period(7d).every(1h)' : ".groupBy('h')";
    cluster.define('noisy', `stream|from().measurement('noisy')${noisyNodes}|${alert}.${handler(target)}`);
    cluster.define('quiet', `stream|from().measurement('quiet').groupBy('h')|${alert}.${handler('a')}`);
    cluster.write(points('quiet', 50, 'v=0', cluster.wallSeconds));
    world.receiver.behaviour = { minMs: answerMs, jitterMs: 0, failureRate: 0 };
    if (fault) world.receiver.faults.add({ mode: fault, member: null, handler: `main:noisy:alert2/${kind}-0` });

    for (let second = 0; second < 8; second++) await disturb(cluster, neighbour);
    const stopped = hoards ? relieveMemory(cluster) : [];
    expect(stopped).toEqual(hoards ? ['noisy'] : []);
    // A request that hangs may still arrive.
    expect(heardFrom('noisy').length > 1).toBe(!fault && !hoards);

    for (const [index, value] of [2, 1, 0].entries()) {
      const deadlineMs = world.nowMs + limitMs;
      cluster.write(points('quiet', 1, `v=${value}`, cluster.wallSeconds));
      while (heardFrom('quiet').length === index && world.nowMs < deadlineMs) await disturb(cluster, neighbour);
      expect(heardFrom('quiet')[index]?.atMs).toBeLessThanOrEqual(deadlineMs);
    }
    expect(heardFrom('quiet').map(({ event }) => event.level)).toEqual(['CRITICAL', 'WARNING', 'OK']);
  });
});

/**
 * Renames a firing task on three members, one after the other. Meanwhile a member may be down or get no data, and a
 * silence may hold the alerts back. The receiver must hear each fault once, and a lasting fault again after a clear
 * (rule D35).
 */
import { nobody } from '../alerts/model/notes.ts';
import { Dice } from './dice.ts';
import { silenceFor } from './silence-run.ts';
import { TaskCluster } from './task-cluster.ts';
import type { TaskRunReport } from './task-run.ts';

const members = [0, 1, 2];
const topic = 'alerts';

/** The moments that all seeds share, in seconds. The drawn faults are over well before the clear. */
const [faultsBeginAt, clearAt, faultsEndAt, lastSecond] = [10, 80, 95, 110];

interface Span {
  readonly from: number;
  readonly to: number;
}

interface RenamePlan {
  /** For each member, the second in which it starts the new task. */
  readonly renamedAt: readonly number[];
  /** How long each member runs both tasks. The app takes no time for that, and `apply` a moment. */
  readonly overlapSeconds: number;
  readonly fault: Span & { readonly kind: 'none' | 'crash' | 'stop' | 'no data'; readonly member: number };
  /** The second at which a silence ends that has begun before any host failed. Null if there is none. */
  readonly silencedUntil: number | null;
  /** When each host fails. `lasting` is the one whose alert is cleared. */
  readonly incidents: Readonly<Record<'lasting' | 'recovering' | 'new', Span>>;
}

function drawPlan(seed: number): RenamePlan {
  const dice = new Dice(seed);
  const firstRenameAt = dice.between(20, 30);
  const spreadSeconds = dice.pick([0, 3, 12]);
  const faultAt = dice.between(15, 40);

  return {
    renamedAt: members.map(() => firstRenameAt + dice.between(0, spreadSeconds)),
    overlapSeconds: dice.pick([0, 0, 2]),
    fault: {
      kind: dice.pick(['none', 'crash', 'stop', 'no data']),
      member: dice.pick(members),
      from: faultAt,
      to: faultAt + dice.between(2, 15),
    },
    silencedUntil: dice.chance(0.4) ? dice.between(45, 60) : null,
    incidents: {
      lasting: { from: faultsBeginAt, to: faultsEndAt },
      recovering: { from: faultsBeginAt, to: dice.between(65, 72) },
      new: { from: dice.between(18, 45), to: faultsEndAt },
    },
  };
}

const script =
  `stream|from().measurement('m').groupBy('h')|alert().crit(lambda: "v" > 5)` +
  `.id('{{ index .Tags "h" }}').stateChangesOnly().topic('${topic}')`;

const isWithin = (second: number, { from, to }: Span): boolean => from <= second && second < to;

export async function runRenames(seed: number): Promise<TaskRunReport> {
  const plan = drawPlan(seed);
  const cluster = await TaskCluster.open(members.length, seed);
  const { world } = cluster;
  const startMs = world.nowMs;
  const violations: string[] = [];

  cluster.define('old', script);
  if (plan.silencedUntil !== null) {
    const silence = silenceFor(cluster, { topic }, plan.silencedUntil);
    await cluster.finish(cluster.member(0).silences.add(silence, nobody));
  }

  for (let second = 0; second < lastSecond; second++) {
    await playFault(cluster, plan, second);
    playRenames(cluster, plan, second);

    // A member finds out which alerts are stale only once somebody has asked for them.
    if (second === clearAt - 2) cluster.member(0).topics.firing();

    if (second === clearAt) {
      violations.push(...listOrphans(cluster, plan));
      world.track(cluster.member(0).topics.clear(topic, 'lasting'), () => undefined);
    }

    writePoints(cluster, plan, second);
    await world.run(startMs + 1000 * (second + 1) - world.nowMs);
  }

  violations.push(...judgeDeliveries(cluster, plan));
  return { violations, deliveries: cluster.deliveries.length };
}

async function playFault(cluster: TaskCluster, { fault }: RenamePlan, second: number): Promise<void> {
  const { kind, member, from, to } = fault;
  if (kind !== 'crash' && kind !== 'stop') return;

  if (second === from) cluster[kind](member);
  if (second === to) await cluster.boot(member);
}

function playRenames(cluster: TaskCluster, { renamedAt, overlapSeconds }: RenamePlan, second: number): void {
  for (const [member, at] of renamedAt.entries()) {
    if (second === at) cluster.define('new', script, [member]);
    if (second === at + overlapSeconds) cluster.delete('old', [member]);
  }
}

function writePoints(cluster: TaskCluster, { incidents, fault }: RenamePlan, second: number): void {
  const { world, wallSeconds } = cluster;
  const lines = Object.entries(incidents).map(([host, incident]) => {
    const value = isWithin(second, incident) ? 9 : 1;
    return `m,h=${host} v=${value} ${wallSeconds}`;
  });

  for (const member of members) {
    const getsNoData = fault.kind === 'no data' && fault.member === member && isWithin(second, fault);
    if (getsNoData) continue;

    world.scheduler.after(world.between(0, 200), () => cluster.write(lines.join('\n'), [member]));
  }
}

/** Long after the rename, every open alert must belong to the new task. */
function listOrphans(cluster: TaskCluster, plan: RenamePlan): readonly string[] {
  const firing = cluster.member(0).topics.firing();
  const inherited = firing.filter(({ id }) => id !== 'new' || !isRaisedByBoth(plan));

  return inherited.filter(({ task }) => task !== 'new').map(({ id, task }) => `orphaned: ${id} belongs to ${task}`);
}

/** Whether the host `new` fails while the rule runs under both names. Each name then raises its own alert (rule D35). */
function isRaisedByBoth({ renamedAt, overlapSeconds, incidents }: RenamePlan): boolean {
  const bothRun = { from: Math.min(...renamedAt), to: Math.max(...renamedAt) + overlapSeconds };
  return isWithin(incidents.new.from, bothRun);
}

function judgeDeliveries({ deliveries }: TaskCluster, plan: RenamePlan): readonly string[] {
  const expected = { lasting: 'CRITICAL, OK, CRITICAL, OK', recovering: 'CRITICAL, OK', new: 'CRITICAL, OK' };

  return Object.entries(expected).flatMap(([host, wanted]) => {
    const levels = deliveries.filter(({ event }) => event.id === host).map(({ event }) => event.level);

    // A level may arrive twice in a row after a crash (rule D25).
    const mayRepeat = plan.fault.kind === 'crash' || (host === 'new' && isRaisedByBoth(plan));
    const changes = mayRepeat ? levels.filter((level, index) => level !== levels[index - 1]) : levels;

    const told = changes.join(', ') || 'nothing';
    return told === wanted ? [] : [`invariant 10: ${host} was told ${told}`];
  });
}

/**
 * One incident on three members that run real tasks, enabled seconds apart. One member restarts, and one gets no data
 * for a while. The receiver must be told of each fault once it has begun, and of its end once it is over (invariant 10).
 */
import { TaskCluster } from './task-cluster.ts';

const from = `stream|from().measurement('m').groupBy('h')`;
const sent = `.id('{{ .TaskName }}:{{ index .Tags "h" }}').stateChangesOnly().topic('alerts')`;
const window = `${from}|window().period(20s).every(5s).align()`;

/** The host `calm` is always healthy. During the incident, `hot` has high values and `mute` sends nothing. */
const tasks: Readonly<Record<string, { readonly script: string; readonly fires: 'hot' | 'mute' | null }>> = {
  threshold: { script: `${from}|alert().crit(lambda: "v" > 5)${sent}`, fires: 'hot' },
  // Only a window that is nearly full has such a sum, and only one that lacks points has such a count.
  sum: { script: `${window}|sum('v')|alert().crit(lambda: "sum" > 150)${sent}`, fires: 'hot' },
  count: {
    script: `${from}.where(lambda: "h" != 'mute')|window().period(20s).every(5s).align().fillPeriod()|count('v')|alert().crit(lambda: "count" < 12)${sent}`,
    fires: null,
  },
  duration: {
    script: `${from}|stateDuration(lambda: "v" > 5)|alert().crit(lambda: "state_duration" >= 15)${sent}`,
    fires: 'hot',
  },
  deadman: { script: `${from}|deadman(0.0, 5s)${sent}`, fires: 'mute' },
  batch: {
    script: `batch|query('SELECT v FROM "db"."rp".m').period(5s).every(5s).align().groupBy('h')|alert().crit(lambda: "v" > 5)${sent}`,
    fires: 'hot',
  },
};

const incident = { from: 50, to: 130 };
const lastSecond = 200;
const blindSeconds = 30;

export interface TaskRunReport {
  readonly violations: readonly string[];
  readonly deliveries: number;
}

export async function runTasks(seed: number): Promise<TaskRunReport> {
  const cluster = await TaskCluster.open(3, seed);
  const { world } = cluster;
  const draw = (min: number, max: number): number => Math.floor(world.between(min, max));
  const startSeconds = cluster.wallSeconds;
  const startMs = world.nowMs;
  const isIncident = (): boolean => {
    const second = cluster.wallSeconds - startSeconds;
    return second >= incident.from && second < incident.to;
  };
  const values = (): [string, number][] =>
    isIncident()
      ? [
          ['calm', 1],
          ['hot', 9],
        ]
      : [
          ['calm', 1],
          ['hot', 1],
          ['mute', 1],
        ];
  cluster.answerQuery = () => answerOf(values(), cluster.wallSeconds);
  const enabledAt = [0, draw(1, 6), draw(6, 12)];
  const restarted = draw(0, 3);
  const blind = (restarted + draw(1, 3)) % 3;
  const downAt = draw(incident.from - 10, incident.to);
  const upAt = downAt + draw(1, 20);
  const blindAt = draw(incident.from - 20, incident.to + 10);
  const isCrash = world.chance(0.5);
  for (let second = 0; second < lastSecond; second++) {
    for (const [index, at] of enabledAt.entries())
      if (at === second) for (const [id, { script }] of Object.entries(tasks)) cluster.define(id, script, [index]);
    if (second === downAt) cluster[isCrash ? 'crash' : 'stop'](restarted);
    if (second === upAt) await cluster.start(restarted);
    const lines = values().map(([host, value]) => `m,h=${host} v=${value} ${cluster.wallSeconds}`);
    const isBlind = second >= blindAt && second < blindAt + blindSeconds;
    for (const index of [0, 1, 2])
      if (index !== blind || !isBlind)
        world.scheduler.after(draw(0, 200), () => cluster.write(lines.join('\n'), [index]));
    await world.run(startMs + 1000 * (second + 1) - world.nowMs);
  }
  return { violations: violationsOf(cluster, startSeconds), deliveries: cluster.deliveries.length };
}

function answerOf(values: readonly (readonly [string, number])[], seconds: number): string {
  const time = new Date(1000 * seconds).toISOString();
  const series = values.map(([h, value]) => ({
    name: 'm',
    tags: { h },
    columns: ['time', 'v'],
    values: [[time, value]],
  }));
  return JSON.stringify({ results: [{ series }] });
}

/** A level may arrive twice in a row after a crash (rule D25). */
function violationsOf({ deliveries }: TaskCluster, startSeconds: number): readonly string[] {
  const told = new Map<string, string[]>();
  for (const { event } of deliveries) {
    const second = Number(event.timeNs / 1_000_000_000n) - startSeconds;
    const isEarly = second < (event.level === 'OK' ? incident.to : incident.from);
    const text = isEarly ? `${event.level} at second ${second}` : event.level;
    const levels = told.get(event.id) ?? [];
    told.set(event.id, levels.at(-1) === text ? levels : [...levels, text]);
  }
  const expected = Object.entries(tasks).flatMap(([id, { fires }]) => (fires === null ? [] : [`${id}:${fires}`]));
  return [...new Set([...expected, ...told.keys()])].flatMap((id) => {
    const levels = told.get(id)?.join(', ') ?? 'nothing';
    return expected.includes(id) && levels === 'CRITICAL, OK' ? [] : [`invariant 10: ${id} was told ${levels}`];
  });
}

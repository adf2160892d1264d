/** Draws a rolling restart of three members whose rules need the past (rule D49). Times are seconds of the run. */
import { Dice } from '../../dice.ts';

export const members = [0, 1, 2];
export const hosts = ['a', 'b'];
/** The windows and the shift. They are longer than a member may take to get ready, so only a copy explains that. */
export const span = 40;
/** The first member goes down then. */
export const firstStop = span + 15;

/** How late the data of a member that lags is. */
export const lag = 2;

export interface Restart {
  readonly member: number;
  readonly how: 'stop' | 'crash' | 'replace';
  readonly downFor: number;
  /**
   * - `late-data`: the member gets no data for `troubleFor`.
   * - `backlog`: its writer sends what it has missed, at once or after `troubleFor`.
   * - `taker-lags`, `giver-lags`: its data, or that of the next member, is late by `lag` for `troubleFor`.
   * - `giver-dies`: the next member crashes as the copy is due, and comes back after `troubleFor`.
   * - `edit`: all rules are saved with another limit, right after the start.
   */
  readonly trouble: 'none' | 'late-data' | 'backlog' | 'taker-lags' | 'giver-lags' | 'giver-dies' | 'edit';
  readonly troubleFor: number;
}

export interface RollingPlan {
  readonly seed: number;
  /** Each begins once all members are ready. */
  readonly restarts: readonly Restart[];
  /** A member with the previous RPC version, which is left running. It gives no copies. */
  readonly oldMember: number | null;
  /** Whether all members crash shortly before, so that every donor is cold. */
  readonly startsCold: boolean;
  /** When host `a` has high values for five seconds. Host `b` has them right after the last restart. */
  readonly incidentAt: number;
}

export function drawRollingPlan(seed: number): RollingPlan {
  const dice = new Dice(seed);
  const startsCold = seed % 6 === 0;
  // Two new members would not let an old one join.
  const oldMember = seed % 6 === 1 ? dice.pick([0, 1]) : null;
  const offset = dice.pick(members);
  const order = members.map((member) => (member + offset) % members.length).filter((member) => member !== oldMember);

  if (startsCold) {
    const restart = { member: offset, how: 'stop', downFor: 2, trouble: 'none', troubleFor: 0 } as const;
    return { seed, restarts: [restart], oldMember, startsCold, incidentAt: span + 2 };
  }

  const restarts = order.map((member) => drawRestart(dice, member, oldMember === null));
  return { seed, restarts, oldMember, startsCold, incidentAt: firstStop + dice.between(-10, 20) };
}

function drawRestart(dice: Dice, member: number, hasSpareDonor: boolean): Restart {
  const how = dice.pick(['stop', 'crash', 'replace'] as const);
  const troubles: Restart['trouble'][] = ['none', 'late-data', 'backlog', 'taker-lags', 'edit'];
  // A member that lags so far counts that as a gap, and is cold too.
  if (hasSpareDonor) troubles.push('giver-lags');
  if (hasSpareDonor && how !== 'replace') troubles.push('giver-dies');

  const trouble = dice.pick(troubles);
  const troubleFor = trouble === 'late-data' ? dice.pick([1, 30]) : dice.between(0, 6);
  return { member, how, downFor: dice.between(2, 6), trouble, troubleFor };
}

/** The scripts by task. Edits change no level. */
export function rollingScripts(edits: number): ReadonlyMap<string, string> {
  const limit = `20.${edits}`;
  const relative = `|shift(${span}s)|join(data).as('past', 'now')`;
  const window = `|window().period(${span}s).every(1s).align()`;
  const rules = {
    relative: `${relative}|alert().crit(lambda: "now.v" - "past.v" > ${limit})`,
    filled: `${relative}.fill(0.0)|alert().crit(lambda: "now.v" - "past.v" > ${limit})`,
    sigma: `|eval(lambda: sigma("v")).as('s')|alert().crit(lambda: "s" * 10.0 > ${limit})`,
    // Unlike a maximum, this shows each point that is doubled or left out.
    count: `${window}|count('v')|alert().crit(lambda: "count" != ${span} OR 0.0 > ${limit})`,
    peak: `${window}|max('v')|alert().crit(lambda: "max" - 30.0 > ${limit})`,
    streak: `|stateCount(lambda: "v" > 50)|alert().crit(lambda: float("state_count") * 10.0 > ${limit})`,
  };

  const head = `var data = stream|from().measurement('m').groupBy('h')\ndata`;
  const tail = `.id('{{ .TaskName }}:{{ index .Tags "h" }}').stateChangesOnly().topic('alerts')`;
  return new Map(Object.entries(rules).map(([task, nodes]) => [task, head + nodes + tail]));
}

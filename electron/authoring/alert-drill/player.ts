/**
 * Plays made-up points through a script, and says what one alert node has done. The script runs in a preview's world,
 * so nothing is sent, written or started, and queries are answered from memory.
 */
import { levelRank } from '../../../member/alerts/model/level.ts';
import { timeNs, type Block } from '../../../member/influx/block.ts';
import { TagTable } from '../../../member/influx/tag-table.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import { ScriptRun, type PreparedScript } from '../backtest/script-run.ts';
import { answersFromPoints } from '../preview/answers-from-points.ts';
import { Bounds } from '../preview/bounds.ts';
import { failingNode } from '../preview/failing-node.ts';
import { defaultLimits } from '../preview/input.ts';
import type { PreviewAlert } from '../preview/outcome.ts';
import { part } from '../preview/sample.ts';
import { PointStore } from '../influxql-select/point-store.ts';
import { countFlow, type AlertFlow, type AlertPath } from './alert-path.ts';
import type { Incident } from './incidents.ts';
import { continueSeries, type Phases } from './made-up-points.ts';
import type { RealSeries } from './real-series.ts';
import { neededQueries, stepSeconds } from './thinning.ts';
import { phaseSeconds } from './timing.ts';

/** What the alert node has done in one run. */
export interface Played {
  /** True if it was not OK when the incident began. */
  readonly wasFiring: boolean;
  /** The rank of its highest level during the incident. */
  readonly level: number;
  /** The groups that have fired during the incident. */
  readonly groups: readonly string[];
  /** How many OKs it has sent during the incident. */
  readonly oks: number;
  /** True if it was not OK at the end. */
  readonly isOpen: boolean;
  readonly flow: AlertFlow;
  /** Names a node on the way that has failed for every point, and its error. */
  readonly failure: string | undefined;
}

/** How many phases of normal values come before and after the incident. */
interface CalmPhases {
  readonly before?: number;
  readonly after?: number;
}

/** The work that is counted for each of these, in rows that a node passes on. Columns and cells are those of a query. */
const cost = { start: 2_000, point: 20, column: 400, cell: 5 };
/** The most work for the drills of one script. It is counted, and not timed, so that every computer gives the same result. */
const workPerScript = 4_000_000;

/** The budget for one script, but no more than `workLeft`. */
export function drillBudget(workLeft = Infinity): Bounds {
  return new Bounds({ ...defaultLimits, work: Math.min(workPerScript, workLeft) }, () => 0);
}

export class Player {
  readonly path: AlertPath;
  readonly #script: PreparedScript;
  readonly #budget: Bounds;
  readonly #spareTicks: number;

  /** See `phaseSeconds` for `spareTicks`. */
  constructor(script: PreparedScript, path: AlertPath, budget: Bounds, spareTicks = 5) {
    this.path = path;
    this.#script = script;
    this.#budget = budget;
    this.#spareTicks = spareTicks;
  }

  /** @throws `PreviewEnded` if the budget is used up, and another error if the script can't run here. */
  play(series: readonly RealSeries[], incident?: Incident, { before = 1, after = 0 }: CalmPhases = {}): Played {
    const slowest = Math.max(...series.flatMap(partsOfSeries).map(({ everySeconds }) => everySeconds));
    const length = phaseSeconds(this.path, slowest, this.#spareTicks);
    const begin = Math.max(...series.map(({ last }) => last.seconds));
    const bad = begin + before * length;
    const good = incident === undefined ? bad : bad + length;
    const phases = { begin, bad, good, end: good + after * length };

    this.#budget.spend(cost.start);
    const started = ScriptRun.startPrepared(this.#script, timeNs(begin, 0), { bounds: this.#budget });
    if (!started.ok) throw new Error(started.error);

    const run = started.value;
    const blocks = this.#makeUpPoints(series, incident, phases, length);
    const feed = run.definition.type === 'batch' ? this.#queryFeed(run, blocks, phases) : streamFeed(run, blocks);

    const open = new Set<string>();
    const playPhase = (from: number, to: number): readonly PreviewAlert[] => {
      feed(from, to);
      run.advanceTo(timeNs(to, 0) - 1_000_000n);

      const changes = run.takeChanges();
      if (!changes.ok) throw new Error(changes.error);

      const events = changes.value.filter(({ node }) => node === this.path.alert.name);
      for (const { id, level } of events) {
        if (level === 'OK') open.delete(id);
        else open.add(id);
      }
      return events;
    };

    playPhase(begin, bad);
    const wasFiring = open.size > 0;
    const during = playPhase(bad, good);
    playPhase(good, phases.end);

    const raised = during.filter(({ level }) => level !== 'OK');
    const nodes = run.shown().nodes.filter(({ name }) => this.path.nodes.some((node) => node.name === name));
    const failing = failingNode({ nodes })?.node;
    return {
      wasFiring,
      level: raised.reduce((highest, { level }) => Math.max(highest, levelRank(level)), 0),
      groups: raised.map(({ group }) => group),
      oks: during.length - raised.length,
      isOpen: open.size > 0,
      flow: countFlow(this.path, nodes),
      failure: failing && `${failing.name}: ${failing.cause ?? 'reason unknown'}`,
    };
  }

  #makeUpPoints(playedSeries: readonly RealSeries[], incident: Incident | undefined, phases: Phases, length: number) {
    const tagTable = new TagTable();

    return playedSeries.flatMap((series) => {
      const changes = incident?.targets.includes(series) ? incident.changes : undefined;

      return partsOfSeries(series).map((own) => {
        const step = stepSeconds(this.path, own.everySeconds, length);
        this.#budget.spend((cost.point * (phases.end - phases.begin)) / step);
        return continueSeries(own, changes, phases, step, tagTable);
      });
    });
  }

  #queryFeed(run: ScriptRun, blocks: readonly Block[], phases: Phases): Feed {
    const { begin, end } = phases;
    const queries = run.definition.nodes.filter((node) => node instanceof QueryNode);
    const isNeeded = neededQueries(this.path, queries, phases);

    const rowCount = blocks.reduce((sum, block) => sum + block.length, 0);
    const periodSeconds = Math.max(...queries.map(({ periodNs }) => Number(periodNs) / 1e9));
    const rowsPerQuery = rowCount * Math.min(1, periodSeconds / (end - begin));
    const columns = Math.max(...blocks.map(({ fields }) => fields.length));
    const workPerQuery = columns * (cost.column + cost.cell * rowsPerQuery);

    const isWanted = (atNs: bigint): boolean => {
      const runs = isNeeded(Number(atNs / 1_000_000n) / 1_000);
      this.#budget.spend(runs ? workPerQuery : 1);
      return runs;
    };

    const span = { startNs: timeNs(begin, 0), endNs: timeNs(end, 0), isWanted };
    const store = new PointStore();
    store.add({ blocks, runs: [], rowCount }, span.endNs);

    const answers = answersFromPoints(store, run.definition, span, defaultLimits.work);
    if (!answers.ok) throw new Error(answers.error);

    return (from, to) => {
      for (const { query, atNs, stopNs, batches } of answers.value) {
        if (atNs < timeNs(from, 0) || atNs >= timeNs(to, 0)) continue;

        run.advanceTo(atNs);
        for (const batch of batches) run.collect(query, batch, stopNs);
      }
    };
  }
}

const partsOfSeries = (series: RealSeries): readonly RealSeries[] => series.parts ?? [series];

/** Gives a run its input between two times, which are in seconds. */
type Feed = (from: number, to: number) => void;

function streamFeed(run: ScriptRun, blocks: readonly Block[]): Feed {
  const rowAt = ({ seconds }: Block, time: number): number => seconds.findLastIndex((second) => second < time) + 1;
  return (from, to) => run.write(blocks.map((block) => part(block, rowAt(block, from), rowAt(block, to))));
}

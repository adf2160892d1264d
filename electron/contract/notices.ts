/**
 * How the host sends its state. A subscriber to `state` first gets a numbered snapshot, then changes with consecutive
 * numbers. If a number is missing, the page subscribes again and gets a new snapshot.
 *
 * Terminals, logs and observations have their own streams, so that they never delay the state.
 */
import { z } from 'zod';
import { exerciseState } from './exercise.ts';
import {
  activeFault,
  alertRecord,
  clusterList,
  commandLine,
  connectionState,
  dataSource,
  hostState,
  lab,
  labMember,
  labProcess,
  labTask,
  linkFault,
  scenarioRun,
  scenarioSummary,
  topicOwners,
} from './state.ts';
import { labSeries } from './lab-series.ts';
import { mark } from './marks.ts';
import { stirRun } from './stir.ts';
import { backtestJob, backtestNotice } from './jobs/backtest.ts';
import { projectState } from './project.ts';

/** Each change replaces one part of the state. */
export const change = z.discriminatedUnion('part', [
  z.object({ part: z.literal('lab'), value: lab }),
  z.object({ part: z.literal('connection'), value: connectionState }),
  /** Adds a member, or replaces the one with the same name. Members stay in the order in which they were added. */
  z.object({ part: z.literal('member'), value: labMember }),
  z.object({ part: z.literal('member-gone'), name: z.string() }),
  z.object({ part: z.literal('processes'), value: z.array(labProcess) }),
  z.object({ part: z.literal('topics'), value: z.array(topicOwners) }),
  z.object({ part: z.literal('links'), value: z.array(linkFault) }),
  z.object({ part: z.literal('faults'), value: z.array(activeFault) }),
  /**
   * Inserts or replaces an alert by key. Alerts are sorted by publication time, newest first. The host keeps the last
   * 1,000.
   */
  z.object({ part: z.literal('alert'), value: alertRecord }),
  /** Replaces the whole list, newest first. Sent when a lab starts, with the alerts from its earlier runs. */
  z.object({ part: z.literal('alerts'), value: z.array(alertRecord) }),
  z.object({ part: z.literal('data'), value: dataSource }),
  z.object({ part: z.literal('series'), value: z.array(labSeries) }),
  z.object({ part: z.literal('tasks'), value: z.array(labTask).nullable() }),
  z.object({ part: z.literal('scenario'), value: scenarioRun.nullable() }),
  z.object({ part: z.literal('scenarios'), value: z.array(scenarioSummary) }),
  z.object({ part: z.literal('command'), value: commandLine }),
  z.object({ part: z.literal('marks'), value: z.array(mark) }),
  z.object({ part: z.literal('exercise'), value: exerciseState }),
  z.object({ part: z.literal('stir'), value: stirRun.nullable() }),
]);

/**
 * A change that happened before the page was opened. The page fetches these changes with `lab.past` and replays them.
 */
export const pastChange = z.object({ at: z.number(), change });

export const stateNotice = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('snapshot'), seq: z.number(), state: hostState }),
  z.object({ kind: z.literal('changes'), seq: z.number(), changes: z.array(change) }),
]);

export const terminalNotice = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('data'), data: z.string() }),
  z.object({ kind: z.literal('exit'), code: z.number() }),
  /** The shell runs in Windows' ConPTY, whose way to wrap and redraw lines depends on the build. */
  z.object({ kind: z.literal('windows'), build: z.number() }),
  /** A command waits to change a production cluster. The page answers with `connection.confirm`. */
  z.object({ kind: z.literal('question'), question: z.string(), members: z.array(z.string()), command: z.string() }),
]);

export const logLine = z.object({
  member: z.string(),
  seq: z.number(),
  at: z.number(),
  level: z.enum(['debug', 'info', 'warn', 'error']),
  text: z.string(),
});

/**
 * All members' observations of each other, in a single stream. The page uses it to animate the links and to explain why
 * a member is suspected. The format is plain JSON, as defined in base/observation. Observations about alerts and data
 * are not sent, because there may be thousands a second. Alerts are sent as part of the state instead.
 */
export const observationNotice = z.object({
  member: z.string(),
  at: z.number(),
  observation: z.record(z.string(), z.unknown()),
});

/**
 * The parameter and notice types for each stream. The parameter is a terminal ID for `terminal`, and a member name or
 * `*` for `log`.
 */
export const streams = {
  /**
   * Sends the whole cluster list after each change. This stream is app-wide. All other streams belong to a single
   * cluster, although `film` can also be used app-wide.
   */
  clusters: { parameter: z.null(), notice: clusterList },
  state: { parameter: z.null(), notice: stateNotice },
  /** The folder that the lab follows, whole after each change. Null if there is none. */
  project: { parameter: z.null(), notice: projectState.nullable() },
  /** Subscribing starts a backtest, and unsubscribing cancels it. */
  backtest: { parameter: backtestJob, notice: backtestNotice },
  terminal: { parameter: z.string(), notice: terminalNotice },
  log: { parameter: z.string(), notice: z.array(logLine) },
  observations: { parameter: z.null(), notice: z.array(observationNotice) },
  /**
   * Streams the lab's past since the given time, or its last hour, and then live changes, as film.ts defines. On the
   * app-wide connection (`windowLink`), it instead streams the saved film that the user opened. An empty
   * string marks the end of that file.
   */
  film: { parameter: z.number().nullable(), notice: z.string() },
} as const;

export type StreamName = keyof typeof streams;
export type StreamParameter<S extends StreamName> = z.infer<(typeof streams)[S]['parameter']>;
export type StreamNotice<S extends StreamName> = z.infer<(typeof streams)[S]['notice']>;
export type Change = z.infer<typeof change>;
export type PastChange = z.infer<typeof pastChange>;
export type StateNotice = z.infer<typeof stateNotice>;
export type TerminalNotice = z.infer<typeof terminalNotice>;
export type LogLine = z.infer<typeof logLine>;
export type ObservationNotice = z.infer<typeof observationNotice>;

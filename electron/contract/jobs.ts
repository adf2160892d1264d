/**
 * The table of jobs: all work on scripts that runs in a child process, because the host lacks the task engine, and
 * because a script must not hold up the app. `electron/system/jobs/` runs them, and `electron/authoring/programs/`
 * does the work. The programs import only types from here, because loading the schemas would slow their start.
 */
import { z } from 'zod';
import {
  backtestEstimate,
  backtestNotice,
  backtestSample,
  type BacktestJob,
  type ProjectJob,
  type SampleJob,
  type ScriptVersion,
} from './jobs/backtest.ts';
import type { FollowedRound, FollowJob } from './jobs/follow.ts';
import type { Project, ProjectOrder } from '../../member/api/project.ts';
import type { recordedData } from '../../member/api/routes/recordings.ts';
import { viewAnswer, type ViewJob } from './jobs/rule-view.ts';
import { reachResults, trialResults, type ReachJob, type TrialJob } from './jobs/trial.ts';
import { rolloutCheck, type Detour } from './connections.ts';
import type { currentScripts } from './project.ts';
import { testInput, testResult } from './requests.ts';

/** The name of a file in `dist/member`, without its ending. */
export type JobProgram = 'backtest' | 'check-scripts' | 'replay-recording' | 'script-files' | 'script-tests';

/** A limit that is missing does not apply. Every job also has Node's own limit on its heap. */
export interface JobLimits {
  readonly timeMs?: number;
  /** For all that one run sends, including its progress. */
  readonly outputBytes?: number;
  /** How long a program that is kept between runs may wait for the next one. */
  readonly idleMs?: number;
}

interface Job {
  readonly program: JobProgram;
  readonly input: z.ZodType;
  readonly progress?: z.ZodType;
  readonly output: z.ZodType;
  readonly limits: JobLimits;
}

/** For a value that our own code has built from checked parts. It has a type, and is not checked again. */
const unchecked = <T>() => z.custom<T>();

/** What only the host adds to a job that reads InfluxDB: the way to it, or the project with the files for `sideload`. */
export interface HostAdditions {
  readonly detour?: Detour;
  readonly project?: string | undefined;
}

export interface ScriptToCheck {
  readonly script: string;
  readonly vars: ScriptVersion['vars'];
  readonly isTemplate: boolean;
}

export interface HandlerToCheck {
  readonly kind: string;
  readonly match?: string;
  readonly options?: unknown;
}

export type OriginalRelease = '1.5' | '1.8';

export interface TestsJob {
  readonly folder: string;
  readonly environment: string | undefined;
  readonly current: z.infer<typeof currentScripts>;
  /** Writes the present results into the tests that fail. */
  readonly updates: boolean;
}

export interface ReplayJob extends Omit<ScriptVersion, 'vars'> {
  readonly vars: ScriptVersion['vars'] | null | undefined;
  /** The edited script to compare with the task's own script. If null, only the task's own script is run. */
  readonly edited: string | null;
  readonly data: z.infer<typeof recordedData>;
  readonly isJson: boolean;
}

const scriptChecks = z.array(rolloutCheck.omit({ of: true }));

const compileLimits = { timeMs: 60_000, outputBytes: 64 << 20 };
const dataLimits = { timeMs: 600_000, outputBytes: 256 << 20 };

export const jobs = {
  /** A backtest has no limits, because the user sees its progress and can cancel it. */
  backtest: {
    program: 'backtest',
    input: unchecked<(BacktestJob | ProjectJob) & HostAdditions>(),
    progress: backtestNotice,
    output: z.null(),
    limits: {},
  },
  /** Reads a backtest's data instead of its alerts. */
  sample: {
    program: 'backtest',
    input: unchecked<SampleJob & HostAdditions>(),
    output: backtestSample,
    limits: dataLimits,
  },
  /** Says how much a backtest would read. */
  estimate: {
    program: 'backtest',
    input: unchecked<BacktestJob & HostAdditions>(),
    output: backtestEstimate,
    limits: dataLimits,
  },
  /** Tries changed tasks and matches on the recent data. */
  trial: {
    program: 'backtest',
    input: unchecked<TrialJob & HostAdditions>(),
    output: trialResults,
    limits: dataLimits,
  },
  /** Says what maintenance windows select. */
  reach: {
    program: 'backtest',
    input: unchecked<ReachJob>(),
    output: reachResults,
    limits: { ...dataLimits, outputBytes: 64 << 20 },
  },
  /** Reads one round of production's data for a copy. */
  follow: {
    program: 'backtest',
    input: unchecked<FollowJob>(),
    output: unchecked<FollowedRound>(),
    limits: dataLimits,
  },
  /** Replays a rule for its view. The program keeps the points, and a visible view asks every half minute. */
  view: {
    program: 'backtest',
    input: unchecked<ViewJob & HostAdditions>(),
    output: viewAnswer,
    limits: { timeMs: 90_000, idleMs: 120_000 },
  },
  /** Says for each script whether it compiles. */
  compile: {
    program: 'check-scripts',
    input: unchecked<readonly ScriptToCheck[]>(),
    output: scriptChecks,
    limits: compileLimits,
  },
  /** Says for each script or handler what a release of the original would refuse, or do differently. */
  compareWithOriginal: {
    program: 'check-scripts',
    input: unchecked<{
      readonly release: OriginalRelease;
      readonly subjects: readonly (ScriptToCheck | HandlerToCheck)[];
    }>(),
    output: scriptChecks,
    limits: compileLimits,
  },
  /** Reads and checks a project's files. */
  readProject: {
    program: 'script-files',
    input: unchecked<ProjectOrder>(),
    output: unchecked<Project>(),
    limits: {},
  },
  runTests: {
    program: 'script-tests',
    input: unchecked<TestsJob>(),
    output: z.array(z.object({ result: testResult, isUpdated: z.boolean() })),
    limits: dataLimits,
  },
  /** Reads one test's data, for a rule's view. */
  testData: {
    program: 'script-tests',
    input: unchecked<{ readonly file: string }>(),
    output: testInput,
    limits: dataLimits,
  },
} as const satisfies Record<string, Job>;

interface TerminalJob {
  readonly program: JobProgram;
  /** What comes before the command's own arguments. */
  readonly words: readonly string[];
  /** If set, the program reads this as JSON, instead of the terminal's input. */
  readonly input?: z.ZodType;
}

/** The jobs that are a whole command. They print to its terminal, give it their exit code, and have no limits. */
export const terminalJobs = {
  check: { program: 'script-files', words: ['check'] },
  fmt: { program: 'script-files', words: ['fmt'] },
  lsp: { program: 'script-files', words: ['lsp'] },
  test: { program: 'script-tests', words: [] },
  replay: { program: 'replay-recording', words: [], input: unchecked<ReplayJob>() },
} as const satisfies Record<string, TerminalJob>;

type Jobs = typeof jobs;

export type JobName = keyof Jobs;
export type JobsOf<Program extends JobProgram> = {
  [Name in JobName]: Jobs[Name]['program'] extends Program ? Name : never;
}[JobName];
export type JobInput<Name extends JobName> = z.output<Jobs[Name]['input']>;
export type JobOutput<Name extends JobName> = z.output<Jobs[Name]['output']>;
export type JobProgress<Name extends JobName> = Jobs[Name] extends { readonly progress: infer Schema }
  ? z.output<Schema>
  : never;

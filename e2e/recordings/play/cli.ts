/** Replays recorded `kapacitor` CLI sessions, and compares exit codes and output. */
import { existsSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { isObject } from '../../../member/base/values/shape.ts';
import { tempFolder } from '../../fixtures/temp-folder.ts';
import { patienceMs } from './arrivals.ts';
import { comesTrue } from './comes-true.ts';
import { anyUuid, difference, missingInOrder, shown } from './difference.ts';
import { exchange, parsed, type Call } from './exchange.ts';
import { blankAll, fillAll, newId, type Names } from './placeholders.ts';
import { openGate } from './gate.ts';
import { run, type Program } from './program.ts';
import { removeRemnants } from './remnants.ts';
import type { Need, Player, Servers } from './servers.ts';
import { logLine, withoutTimings } from './shapes.ts';

interface CliRecording {
  readonly note: string;
  readonly needs?: readonly Need[];
  /** Files in the session's working directory. */
  readonly files?: Readonly<Record<string, string>>;
  readonly steps: readonly CliStep[];
  /** Steps that always run at the end. Their output is not compared. */
  readonly cleanup?: readonly CliStep[];
}

type Past = Call & { readonly target?: 'influx' };

/** A command line to run, or another action between commands. */
interface CliStep {
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /**
   * For commands that run until interrupted: how long to let the command run. The requests in the `during` list are
   * sent in the meantime.
   */
  readonly forMs?: number;
  readonly during?: readonly Past[];
  readonly http?: Past;
  /** Polls `path` until the response field named by `until` has the expected value (`is`). */
  readonly wait?: { readonly path: string; readonly until: string; readonly is: string | number };

  /**
   * Treats the output as log lines. Compares only lines that match the `where` filter, and only the fields listed in
   * `keys`.
   */
  readonly logfmt?: { readonly keys: readonly string[]; readonly where?: Readonly<Record<string, string>> };
  /** If set, the output must be a JSON object with these keys. Their values are not compared. */
  readonly json?: readonly string[];
  /** The output must match this pattern. It is not compared in any other way. */
  readonly match?: string;
  /** If true, the order of lines is ignored. */
  readonly sorted?: boolean;
  /** A file that the command must write. */
  readonly made?: string;
  readonly expect?: Outcome;
}

interface Outcome {
  readonly code: number | string;
  readonly stdout?: string;
  /** Whether the command wrote anything to standard error. */
  readonly err?: boolean;
  readonly made?: boolean;
}

export const cliPlayer: Player<CliRecording> = {
  needs: ({ needs = [] }) => needs,

  async check(recording, servers) {
    for await (const { step, seen, label, names } of play(recording, servers)) {
      const why = step.expect === undefined ? null : compare(step, fillAll(step.expect, names), seen);
      if (why !== null) return `${label}: ${why}`;
    }
    return null;
  },

  async record(recording, servers) {
    const runs: Played[][] = [[], []];
    for (const run of runs) for await (const played of play(recording, servers)) run.push(played);
    const steps = recording.steps.map((step, index) => {
      const [first, second] = runs.map((run) => run.find((played) => played.index === index));
      if (first === undefined || second === undefined) return step;
      const [expect, again] = [first, second].map(({ seen, names }) => blankAll(seen, names)) as [Outcome, Outcome];
      const isSorted = compare(step, expect, again) !== null;
      const why = isSorted ? compare({ ...step, sorted: true }, expect, again) : null;
      if (why !== null) throw new Error(`${first.label}: two runs differ: ${why}`);
      const { stdout, err, ...rest } = expect;
      const kept = {
        ...rest,
        ...(step.match !== undefined || stdout === '' ? {} : { stdout }),
        ...(step.forMs === undefined ? { err } : {}),
      };
      return { ...step, ...(isSorted ? { sorted: true } : {}), expect: kept };
    });
    return { ...recording, steps };
  },
};

interface Played {
  readonly index: number;
  readonly step: CliStep;
  readonly seen: Outcome;
  readonly names: Names;
  readonly label: string;
}

interface Stage {
  readonly servers: Servers;
  readonly folder: string;
  readonly names: Names;
}

async function* play(recording: CliRecording, servers: Servers): AsyncGenerator<Played> {
  const id = newId();
  const folder = tempFolder('recorded-session-');
  const names: Names = [
    ['@ID@', id],
    ['@DIR@', folder],
    ['@URL@', servers.url],
    ['@INFLUX@', servers.influx ?? ''],
    ['@AUTH@', servers.auth?.url ?? ''],
    ['@AUTH:kap:kap@', (servers.auth?.url ?? '').replace('://', '://kap:kap@')],
  ].filter((pair): pair is [string, string] => pair[1] !== '');
  const stage: Stage = { servers, folder, names };
  try {
    for (const [name, text] of Object.entries(fillAll(recording.files ?? {}, names)))
      writeFileSync(join(folder, name), text);
    for (const [index, step] of recording.steps.entries()) {
      const seen = await playStep(stage, fillAll(step, names));
      if (seen !== null)
        yield { index, step, seen, names, label: `step ${index + 1} kapacitor ${(step.args ?? []).join(' ')}` };
    }
  } finally {
    for (const step of recording.cleanup ?? []) await playStep(stage, fillAll(step, names));
    await removeRemnants(servers.url, id);
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Null if the step did not run the CLI. */
async function playStep(stage: Stage, step: CliStep): Promise<Outcome | null> {
  const { servers, folder } = stage;
  if (step.http !== undefined) await sendPast(servers, step.http);
  if (step.wait !== undefined) {
    const { path, until, is } = step.wait;
    const valueOf = (json: unknown) =>
      until.split('.').reduce<unknown>((value, key) => (isObject(value) ? value[key] : undefined), json);
    await comesTrue(
      async () => String(valueOf((await exchange(servers.url, { path })).json)) === String(is),
      patienceMs,
    );
  }
  if (step.args === undefined) return null;
  const { code, stdout, stderr } = await call(stage, step, step.args);
  const file = join(folder, step.made ?? '');
  return {
    code,
    stdout: outputOf(step, stdout),
    err: stderr.trim() !== '',
    ...(step.made === undefined ? {} : { made: existsSync(file) && statSync(file).size > 0 }),
  };
}

function sendPast({ url, influx }: Servers, { target, ...call }: Past): Promise<unknown> {
  return exchange(target === 'influx' ? (influx ?? '') : url, call);
}

async function call({ servers, folder }: Stage, step: CliStep, args: readonly string[]) {
  const start = (url: string) => run([...servers.kapacitor, ...args], folder, { KAPACITOR_URL: url, ...step.env });
  const program = step.forMs === undefined ? start(servers.url) : await listenFor(step.forMs, servers, step, start);
  const code = await program.ended;
  const stderr = program.stderr();
  // When interrupted, the Kapacitor 1.5.4 CLI panics about one time in a hundred. It has finished its work by then, so
  // that counts as success.
  const hasSlipped = step.forMs !== undefined && stderr.startsWith('panic: send on closed channel');
  return { code: hasSlipped ? 0 : code, stdout: program.stdout(), stderr };
}

/** Runs a command that follows the log, sends requests that produce log lines, and then interrupts the command. */
async function listenFor(
  ms: number,
  servers: Servers,
  step: CliStep,
  start: (url: string) => Program,
): Promise<Program> {
  const gate = await openGate(servers.url);
  try {
    const program = start(`http://${gate.address}`);
    await comesTrue(() => gate.hasAnswered('/logs') || program.hasEnded(), patienceMs);
    for (const sent of step.during ?? []) await sendPast(servers, sent);
    const wanted = linesOf(step.expect?.stdout);
    const isComplete = () => missingInOrder(wanted, linesOf(outputOf(step, program.stdout()))) === null;
    await (wanted.length === 0 ? delay(ms) : comesTrue(isComplete, patienceMs));
    await program.stop('SIGINT');
    return program;
  } finally {
    await gate.close();
  }
}

function linesOf(text = ''): readonly string[] {
  return text.split('\n').filter(Boolean);
}

function outputOf({ json, logfmt, match }: CliStep, stdout: string): string {
  if (json !== undefined) {
    const value = parsed(stdout);
    return isObject(value) ? json.filter((key) => key in value).join(' ') : 'not JSON';
  }
  if (logfmt !== undefined) {
    const lines = stdout.split('\n').filter(Boolean).map(logLine);
    const chosen = lines.filter((line) =>
      Object.entries(logfmt.where ?? {}).every(([key, value]) => line[key] === value),
    );
    return chosen.map((line) => logfmt.keys.map((key) => `${key}=${String(line[key])}`).join(' ')).join('\n');
  }
  const trimmed = (text: string) => text.replaceAll(/[^\S\n]+$/gm, '');
  if (match !== undefined) return trimmed(stdout);
  const alike = withoutTimings(stdout)
    .replaceAll(/\b\d\d (Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) \d\d \d\d:\d\d [A-Z]{3,4}\b/g, '@RFC822@')
    .replaceAll(anyUuid, '@UUID@')
    .replaceAll(/\b\d+(\.\d+)? [kMGTPE]?B +/g, '@SIZE@ ');
  return trimmed(alike).replace(/\n+$/, '\n');
}

function compare(step: CliStep, want: Outcome, got: Outcome): string | null {
  if (want.code !== got.code) return `want exit code ${want.code}, got ${got.code}: ${shown(got.stdout)}`;
  if (want.err !== undefined && want.err !== got.err) return `${want.err ? 'nothing' : 'something'} on standard error`;
  if (want.made !== undefined && want.made !== got.made)
    return `${step.made} was ${got.made === true ? '' : 'not '}written`;
  const { stdout = '' } = got;
  if (step.match !== undefined)
    return new RegExp(step.match).test(stdout) ? null : `${shown(stdout)} does not match ${step.match}`;
  const [wanted, lines] = [want.stdout ?? '', stdout].map((text) => text.split('\n')) as [string[], string[]];
  if (step.logfmt !== undefined) return missingInOrder(linesOf(want.stdout), linesOf(stdout));
  return difference(wanted, lines, { isUnordered: () => step.sorted === true }, 'output');
}

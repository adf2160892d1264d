/** `kapacitor-lab up`: plans a lab, starts it, and runs it until told to stop. */
import { spawn } from 'node:child_process';
import { existsSync, fstatSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { err, ok, type Result } from '../../member/base/result.ts';
import { shellWord } from '../contract/shell-word.ts';
import { BrowserServer } from '../host/transport/browser-server.ts';
import { connectControl } from '../host/control/control-client.ts';
import { openHost, type OpenedHost } from '../host/open-host.ts';
import { PageHost } from '../host/page-host.ts';
import { parseMemberSetting } from '../lab/provisioning/member-setting.ts';
import { portOffset } from '../lab/provisioning/port-offset.ts';
import { childEnvironment } from '../system/child-environment.ts';
import { defaultFolder, type LabFolder } from '../lab/storage/lab-folder.ts';
import { foreignFolder, labFiles } from '../lab/storage/lab-files.ts';
import { storedPlan, type DataChoice, type Engine, type PlanOptions } from '../lab/provisioning/plan.ts';
import { command, syntaxOf, type Context, type OrderOf } from './command.ts';
import { envOption, inLab, labFolder, trustFlag } from './common-options.ts';
import { durationMs } from './duration-argument.ts';
import { EventLines, labFacts, type EventLine } from './event-lines.ts';
import { humanLine, membersTable, planText, writeText } from './human.ts';
import { flag, oneOf, optional, quoted, repeated, valued, wholeNumber } from './options.ts';
import { watchSlowStarts } from './slow-starts.ts';
import type { Output } from './output.ts';
import { folderStamp, fullPath } from '../deploy/folder/project-folder.ts';
import { fileText, projectText } from './project-text.ts';

const syntax = syntaxOf({
  name: 'up',
  synonyms: ['start', 'run', 'launch'],
  words: '[NAME]',
  text: 'Start a lab. Ctrl C stops it.',
  options: {
    members: valued('members', 'N', '1 to 20 members (3)', wholeNumber(1, 20), undefined),
    isUnjoined: flag('unjoined', 'leave the members for you to join with kapacitorctl member add'),
    redundancy: valued('redundancy', 'N', 'how many members own each alert topic (2)', wholeNumber(0, 20), undefined),
    delayPerMemberMs: valued(
      'delay-per-member',
      'DURATION',
      'how long the next owner waits before it takes over (2s)',
      (text, name) => durationMs(name, text, { example: '2s', least: '100ms', most: '1h', bareUnit: 'ms' }),
      undefined,
    ),
    data: valued(
      'data',
      'SOURCE',
      'generator: sample data (the default); none; spawn: its own influxd; or the URL of an InfluxDB 1.x',
      dataChoice,
      undefined,
    ),
    engine: valued('engine', 'PATH', 'run this kapacitord instead of the bundled one', engineAt, undefined),
    settings: repeated(
      'set',
      '[MEMBER.]KEY=VALUE',
      'a setting in kapacitor.conf, for one member or for all; may be repeated',
      parseMemberSetting,
    ),
    project: optional('project', 'DIR', 'follow this folder of scripts: a saved file goes to every member'),
    isTrusted: trustFlag,
    environment: envOption,
    ui: valued(
      'ui',
      'browser|none',
      'whether to serve the window to a browser (browser)',
      oneOf('browser', 'none'),
      'browser',
    ),
    isDetached: flag('detach', 'leave the lab running in the background'),
    isDryRun: flag('dry-run', 'only show what would happen'),
    ...inLab,
  },
  mostWords: 1,
  read([name], { lab, dir: given, project, isTrusted, environment, settings, isUnjoined }, variables) {
    const dir = labFolder(name, name !== undefined && lab !== undefined ? null : given, variables);
    if (!dir.ok) return dir;
    if (project === undefined && (isTrusted || environment !== undefined))
      return err(`--${isTrusted ? 'trust' : 'env'} needs --project DIR`);
    // What is undefined stays as it is in the saved plan.
    return ok({
      dir: dir.value,
      isUnjoined: isUnjoined || undefined,
      settings: settings.length > 0 ? settings : undefined,
      project: project === undefined ? undefined : { dir: project, isTrusted, environment },
    });
  },
});

type UpCommand = OrderOf<typeof syntax>;
export const upCommand = command({ ...syntax, run: up });

/** Returns the exit code. */
export async function up(command: UpCommand, surroundings: Context): Promise<number> {
  const { home, output } = surroundings;
  const folder = command.dir === null ? await defaultFolder(home, command.members) : namedFolder(command.dir);
  const foreign = await foreignFolder(folder.dir);
  if (foreign !== null) {
    output.trouble(foreign);
    return 1;
  }
  const project = command.project && folderStamp(fullPath(command.project.dir));
  if (project?.ok === false) {
    output.trouble(`--project: ${project.error}`);
    return 2;
  }
  const other = await connectControl(folder.dir);
  if (other !== null) {
    other.close();
    output.trouble(
      `the lab in ${folder.dir} is already running, supervised by process ${other.pid}. ` +
        'You can use the other commands with it, such as kapacitor-lab status. ' +
        `To start it from here, stop it first: kapacitor-lab down --dir ${shellWord(folder.dir)}`,
    );
    return 1;
  }
  return command.isDetached && !isDetachedChild()
    ? startDetached(folder, ownWords(), surroundings)
    : supervise(command, folder, surroundings);
}

function namedFolder(dir: string): LabFolder {
  return { dir: resolve(dir), name: basename(resolve(dir)) };
}

async function supervise(command: UpCommand, folder: LabFolder, surroundings: Context): Promise<number> {
  const { programs, home, output, interrupted } = surroundings;
  let endBecauseDown = (): void => undefined;
  const down = new Promise<void>((resolve) => (endBecauseDown = resolve));
  let page: BrowserServer | null = null;
  const opened = await openHost({
    kind: 'browser',
    options: planOptions(command, folder),
    programs,
    home,
    isFolderFixed: true,
    checksOutputs: false,
    newLink: () => page?.newLink() ?? null,
    onDown: endBecauseDown,
    onTrouble: (message) => output.trouble(message),
  });
  if (!opened.ok) {
    output.trouble(opened.error);
    return 1;
  }
  const { lab } = opened.value;
  const names = ['all', ...lab.plan.members.map(({ name }) => name)];
  const stranger = command.settings?.find(({ member }) => !names.includes(member));
  if (stranger !== undefined) {
    output.trouble(`--set ${stranger.member}.${stranger.key}: MEMBER must be one of ${names.join(', ')}`);
    return 2;
  }
  if (command.isDryRun) {
    output.text(planText(lab.store.state));
    const { secret: _, ...plan } = storedPlan(lab.plan);
    output.event({ event: 'plan', plan });
    return 0;
  }
  output.text(planText(lab.store.state));
  tellEvents(opened.value, output);
  const starting = lab.start();
  void interrupted.then(() => lab.stop());
  const stopWatching = watchSlowStarts(
    async () => lab.store.state,
    (slow) => (isDetachedChild() && process.connected ? process.send?.({ slow }) : output.trouble(slow)),
  );
  const started = await starting.finally(stopWatching);
  if (!started.ok) {
    output.trouble(started.error.message);
    for (const line of lab.store.state.lab.error?.log ?? []) output.trouble(`  ${line}`);
    output.event({ event: 'failed', message: started.error.message });
    return 1;
  }
  if (!(await openProject(command, opened.value, output))) return 1;
  const pages = await PageHost.around(opened.value, {
    kind: 'browser',
    programs,
    newLink: () => page?.newLink() ?? null,
    onTrouble: (message) => output.trouble(message),
  });
  page = command.ui === 'browser' ? await openPage(pages, surroundings) : null;
  tellReady(opened.value, page?.newLink() ?? null, output);
  await Promise.race([interrupted, down, abandoned(opened.value, page)]);
  // The user may have started other labs from the UI. `pages.close()` stops those too.
  await pages.close();
  await page?.close();
  output.event({ event: 'stopped' });
  output.text('stopped');
  return 0;
}

/** Opens the folder, and from then on prints what becomes of each changed file. On failure, it stops the lab. */
async function openProject({ project }: UpCommand, { lab }: OpenedHost, output: Output): Promise<boolean> {
  if (project === undefined) return true;
  const opened = await lab.project.open(project.dir, project.isTrusted, project.environment);
  if (!opened.ok) {
    output.trouble(opened.error.message);
    await lab.stop();
    return false;
  }
  let told: ReadonlyMap<string, string> | null = null;
  lab.project.follow((state) => {
    if (state === null || state.isBusy) return;
    const now = new Map(state.files.map((file) => [file.path, `${fileText(file)}\n${file.text}`]));
    if (told === null) output.text(projectText(state));
    for (const file of state.files.filter(({ path }) => told?.get(path) !== now.get(path))) {
      const { path, error, refusal, definedOn } = file;
      output.event({ event: 'file', path, error: error ?? refusal, definedOn });
      if (told !== null) output.text(`${path}: ${fileText(file)}`);
    }
    told = now;
  });
  return true;
}

function planOptions(command: UpCommand, folder: LabFolder): PlanOptions {
  const { members, isUnjoined, redundancy, delayPerMemberMs, data, engine, settings } = command;
  return { ...folder, members, isUnjoined, redundancy, delayPerMemberMs, data, engine, settings };
}

function tellEvents({ lab }: OpenedHost, output: Output): void {
  const lines = new EventLines();
  lab.store.watch((_state, changes) => {
    for (const line of lines.of(changes)) {
      output.event(line);
      const text = humanLine(line);
      if (text !== null) output.text(text);
    }
  });
}

const graceSeconds = 3;

/**
 * Resolves once the lab has stopped and all pages served by this process are closed. Open pages matter because the user
 * could restart the lab from any of them.
 */
function abandoned({ lab }: OpenedHost, page: BrowserServer | null): Promise<void> {
  let left = graceSeconds;
  return new Promise((resolve) => {
    const timer = setInterval(() => {
      const isOver = /^(planned|stopped|failed)$/.test(lab.store.state.lab.status) && (page?.pages ?? 0) === 0;
      left = isOver ? left - 1 : graceSeconds;
      if (left > 0) return;
      clearInterval(timer);
      resolve();
    }, 1000);
  });
}

async function openPage(wire: PageHost, { programs, home, output }: Context): Promise<BrowserServer | null> {
  if (!existsSync(programs.renderer)) {
    output.trouble('the window has not been built; run npm run build');
    return null;
  }
  const page = await BrowserServer.open({ folder: programs.renderer, wire, home });
  if (page.ok) return page.value;
  output.trouble(page.error);
  return null;
}

function tellReady({ lab }: OpenedHost, ui: string | null, output: Output): void {
  const { state } = lab.store;
  const line: EventLine = { event: 'ready', ...labFacts(state), ui };
  output.event(line);
  const facts = `${membersTable(state)}\n\nInbox ${state.lab.inbox ?? ''}, data: ${state.data.title}\n${writeText(state)}`;
  const text = ui === null ? facts : `${facts}\n\nOpen ${ui} (once)`;
  output.text(`\n${text}`);
  // If this process was started in the background, notify the parent command that the lab is ready.
  if (isDetachedChild()) {
    process.send?.({ line, text });
    process.disconnect();
  }
}

const detachedVariable = 'LAB_DETACHED_CHILD';

function isDetachedChild(): boolean {
  return process.env[detachedVariable] === '1';
}

const ownWords = (): readonly string[] => process.argv.slice(2).filter((word) => !/^--?detach$/.test(word));

/**
 * Runs `kapacitor-lab up` with these arguments in a background process that outlives this one. Resolves once the lab is
 * ready or has failed to start. The result is the exit code that this process should use.
 */
export function startDetached(
  folder: LabFolder,
  words: readonly string[],
  { programs, output }: Pick<Context, 'programs' | 'output'>,
): Promise<number> {
  mkdirSync(folder.dir, { recursive: true, mode: 0o700 });
  const logFile = labFiles.hostLog(folder.dir);
  const log = openSync(logFile, 'a', 0o600);
  const { size } = fstatSync(log);
  const child = spawn(process.execPath, [programs.lab, ...words, '--dir', folder.dir, '--json'], {
    env: { ...childEnvironment(), ...ownEnvironment(), [detachedVariable]: '1' },
    detached: true,
    stdio: ['ignore', log, log, 'ipc'],
  });
  return new Promise((resolve) => {
    child.on('message', (message: { line: EventLine; text: string } | { slow: string }) => {
      if ('slow' in message) return output.trouble(message.slow);
      output.event(message.line);
      output.text(
        `${message.text}\n\nThe lab keeps running as process ${child.pid ?? ''}. To stop it: kapacitor-lab down --dir ${shellWord(folder.dir)}`,
      );
      child.disconnect();
      child.unref();
      resolve(0);
    });
    child.on('exit', (code) => {
      // The error messages that the background process has written to the log file since it started.
      const said =
        readFileSync(logFile)
          .subarray(size)
          .toString()
          .match(/^kapacitor-lab: .*$/gm) ?? [];
      for (const line of said) output.trouble(line.replace('kapacitor-lab: ', ''));
      if (said.length === 0) output.trouble(`the lab did not start (exit status ${code ?? 'unknown'}); see ${logFile}`);
      resolve(code ?? 1);
    });
  });
}

/** Environment variables that the background lab process needs, but that `childEnvironment` removes. */
function ownEnvironment(): Record<string, string> {
  const home = process.env['KAPACITOR_LAB_HOME'];
  return { KAPACITOR_LAB_PORT_OFFSET: String(portOffset()), ...(home !== undefined && { KAPACITOR_LAB_HOME: home }) };
}

function dataChoice(text: string): Result<DataChoice, string> {
  if (text === 'generator' || text === 'none' || text === 'spawn') return ok({ kind: text });
  if (/^https?:\/\/[^/]+/.test(text)) return ok({ kind: 'url', url: text });
  return err(`--data must be generator, none, spawn or the URL of an InfluxDB 1.x, not ${quoted(text)}`);
}

function engineAt(path: string): Result<Engine, string> {
  return ok(path === 'bundled' ? { kind: 'bundled' } : { kind: 'path', path });
}

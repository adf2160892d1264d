/** `kapacitor-lab up`: plans a lab, starts it, and runs it until told to stop. */
import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { shellWord } from '../../contract/shell-word.ts';
import { BrowserServer } from '../../host/transport/browser-server.ts';
import { connectControl } from '../../host/control/control-client.ts';
import { openHost, type OpenedHost } from '../../host/open-host.ts';
import { PageHost } from '../../host/page-host.ts';
import { parseMemberSetting } from '../../lab/provisioning/member-setting.ts';
import { defaultFolder, type LabFolder } from '../../lab/storage/lab-folder.ts';
import { foreignFolder } from '../../lab/storage/lab-files.ts';
import { storedPlan, type DataChoice, type Engine, type PlanOptions } from '../../lab/provisioning/plan.ts';
import { command, defineSyntax, type Context, type OrderOf } from '../command.ts';
import { envOption, inLab, labFolder, trustFlag } from '../arguments/common-options.ts';
import { isDetachedChild, sendToParent, startDetached } from '../targets/detached-lab.ts';
import { durationMs } from '../arguments/duration-argument.ts';
import { EventLines, labFacts, type EventLine } from '../output/event-lines.ts';
import { humanLine, membersTable, labPlanText, writingHint } from '../output/human.ts';
import { flag, oneOf, optional, quotedArgument, repeated, valued, wholeNumber } from '../arguments/options.ts';
import { watchSlowStarts } from '../targets/slow-starts.ts';
import type { Output } from '../output/output.ts';
import { folderStamp, fullPath } from '../../deploy/folder/project-folder.ts';
import { fileText, projectText } from '../output/project-text.ts';

const syntax = defineSyntax({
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
      parseDataChoice,
      undefined,
    ),
    engine: valued('engine', 'PATH', 'run this kapacitord instead of the bundled one', parseEngine, undefined),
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
  read([name], { lab, dir: optionDir, project, isTrusted, environment, settings, isUnjoined }, variables) {
    const overridesLabOption = name !== undefined && lab !== undefined;
    const dir = labFolder(name, overridesLabOption ? null : optionDir, variables);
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

type UpOrder = OrderOf<typeof syntax>;
export const upCommand = command({ ...syntax, run: up });

/** Starts the lab, in this process or in the background, unless it is running already. Returns the exit code. */
export async function up(order: UpOrder, context: Context): Promise<number> {
  const { home, output } = context;
  const folder = order.dir === null ? await defaultFolder(home, order.members) : namedFolder(order.dir);
  const foreign = await foreignFolder(folder.dir);
  if (foreign !== null) {
    output.trouble(foreign);
    return 1;
  }

  const project = order.project && folderStamp(fullPath(order.project.dir));
  if (project?.ok === false) {
    output.trouble(`--project: ${project.error}`);
    return 2;
  }

  const supervisor = await connectControl(folder.dir);
  if (supervisor !== null) {
    supervisor.close();
    output.trouble(
      `the lab in ${folder.dir} is already running, supervised by process ${supervisor.pid}. ` +
        'You can use the other commands with it, such as kapacitor-lab status. ' +
        `To start it from here, stop it first: kapacitor-lab down --dir ${shellWord(folder.dir)}`,
    );
    return 1;
  }

  if (!order.isDetached || isDetachedChild()) return supervise(order, folder, context);

  const words = process.argv.slice(2).filter((word) => !/^--?detach$/.test(word));
  return startDetached(folder, words, context);
}

function namedFolder(dir: string): LabFolder {
  return { dir: resolve(dir), name: basename(resolve(dir)) };
}

/** Runs the lab in this process, until Ctrl C, until `down`, or until it is abandoned. Returns the exit code. */
async function supervise(order: UpOrder, folder: LabFolder, context: Context): Promise<number> {
  const { programs, home, output, interrupted } = context;
  let endBecauseDown = (): void => undefined;
  const down = new Promise<void>((resolve) => (endBecauseDown = resolve));
  let page: BrowserServer | null = null;

  const opened = await openHost({
    kind: 'browser',
    options: planOptions(order, folder),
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
  const straySetting = order.settings?.find(({ member }) => !names.includes(member));
  if (straySetting !== undefined) {
    output.trouble(`--set ${straySetting.member}.${straySetting.key}: MEMBER must be one of ${names.join(', ')}`);
    return 2;
  }

  output.block(labPlanText(lab.store.state));
  if (order.isDryRun) {
    const { secret: _, ...plan } = storedPlan(lab.plan);
    output.event({ event: 'plan', plan });
    return 0;
  }

  printEvents(opened.value, output);
  const hasStarted = await startLab(opened.value, context);
  if (!hasStarted) return 1;

  const hasOpened = await openProject(order, opened.value, output);
  if (!hasOpened) return 1;

  const pages = await PageHost.around(opened.value, {
    kind: 'browser',
    programs,
    newLink: () => page?.newLink() ?? null,
    onTrouble: (message) => output.trouble(message),
  });
  if (order.ui === 'browser') page = await openPage(pages, context);
  printReady(opened.value, page?.newLink() ?? null, output);

  await Promise.race([interrupted, down, waitUntilAbandoned(opened.value, page)]);

  // The user may have started other labs from the UI. `pages.close()` stops those too.
  await pages.close();
  await page?.close();
  output.event({ event: 'stopped' });
  output.text('stopped');
  return 0;
}

/** Starts the members, and returns whether that has worked. From now on, Ctrl C stops the lab. */
async function startLab({ lab }: OpenedHost, { output, interrupted }: Context): Promise<boolean> {
  const starting = lab.start();
  void interrupted.then(() => lab.stop());

  const reportSlowStart = (slow: string): void => {
    if (isDetachedChild() && process.connected) sendToParent({ slow });
    else output.trouble(slow);
  };
  const stopWatching = watchSlowStarts(async () => lab.store.state, reportSlowStart);
  const started = await starting.finally(stopWatching);
  if (started.ok) return true;

  output.trouble(started.error.message);
  for (const line of lab.store.state.lab.error?.log ?? []) output.trouble(`  ${line}`);
  output.event({ event: 'failed', message: started.error.message });
  return false;
}

/** Opens the folder, and from then on prints what becomes of each changed file. On failure, it stops the lab. */
async function openProject({ project }: UpOrder, { lab }: OpenedHost, output: Output): Promise<boolean> {
  if (project === undefined) return true;

  const opened = await lab.project.open(project.dir, project.isTrusted, project.environment);
  if (!opened.ok) {
    output.trouble(opened.error.message);
    await lab.stop();
    return false;
  }

  let printed: ReadonlyMap<string, string> | null = null;
  lab.project.follow((state) => {
    if (state === null || state.isBusy) return;

    const current = new Map(state.files.map((file) => [file.path, `${fileText(file)}\n${file.text}`]));
    if (printed === null) output.block(projectText(state));
    for (const file of state.files.filter(({ path }) => printed?.get(path) !== current.get(path))) {
      const { path, error, refusal, definedOn } = file;
      output.event({ event: 'file', path, error: error ?? refusal, definedOn });
      if (printed !== null) output.text(`${path}: ${fileText(file)}`);
    }
    printed = current;
  });
  return true;
}

function planOptions(order: UpOrder, folder: LabFolder): PlanOptions {
  const { members, isUnjoined, redundancy, delayPerMemberMs, data, engine, settings } = order;
  return { ...folder, members, isUnjoined, redundancy, delayPerMemberMs, data, engine, settings };
}

function printEvents({ lab }: OpenedHost, output: Output): void {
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
function waitUntilAbandoned({ lab }: OpenedHost, page: BrowserServer | null): Promise<void> {
  let secondsLeft = graceSeconds;

  return new Promise((resolve) => {
    const timer = setInterval(() => {
      const isStopped = ['planned', 'stopped', 'failed'].includes(lab.store.state.lab.status);
      const isOver = isStopped && (page?.pages ?? 0) === 0;
      secondsLeft = isOver ? secondsLeft - 1 : graceSeconds;
      if (secondsLeft > 0) return;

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

function printReady({ lab }: OpenedHost, ui: string | null, output: Output): void {
  const { state } = lab.store;
  const line: EventLine = { event: 'ready', ...labFacts(state), ui };
  output.event(line);

  const facts = `${membersTable(state)}\n\nInbox ${state.lab.inbox ?? ''}, data: ${state.data.title}\n${writingHint(state)}`;
  const text = ui === null ? facts : `${facts}\n\nOpen ${ui} (once)`;
  output.block(`\n${text}`);

  // If this process was started in the background, notify the parent command that the lab is ready.
  if (isDetachedChild()) {
    sendToParent({ line, text });
    process.disconnect?.();
  }
}

function parseDataChoice(text: string): Result<DataChoice, string> {
  if (text === 'generator' || text === 'none' || text === 'spawn') return ok({ kind: text });
  if (/^https?:\/\/[^/]+/.test(text)) return ok({ kind: 'url', url: text });
  return err(`--data must be generator, none, spawn or the URL of an InfluxDB 1.x, not ${quotedArgument(text)}`);
}

function parseEngine(path: string): Result<Engine, string> {
  return ok(path === 'bundled' ? { kind: 'bundled' } : { kind: 'path', path });
}

/** The commands that `listing-cases.ts` lacks, and a member's start. A larger size has more rules, files and alerts. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Setting, WideCase, Work } from './case.ts';
import { fillEstate, ruleOf, sizeOf } from './estate.ts';

/**
 * Shell lines, in which `$n` differs for each size. They run in a project with as many rules as the member has.
 * `shows` must match what the command prints, followed by what `after` prints.
 */
interface Command {
  readonly before?: string;
  readonly line: string;
  readonly after?: string;
  readonly shows: RegExp;
}

const define = 'kapacitor define new$n -tick tasks/file_0.tick';
const template = 'kapacitor define-template new$n -type stream -tick tasks/file_0.tick';
const query = `-query "SELECT v FROM bench.autogen.hosts$hosts"`;
const record = `kapacitor record query -type stream -recording-id new$n ${query}`;
const [tasks, replays] = ['kapacitor list tasks', 'kapacitor list replays'];

const ofBoth: Readonly<Record<string, Command>> = {
  define: { line: define, after: 'kapacitor show new$n', shows: /Status: disabled/ },
  'define-template': { line: template, after: 'kapacitor show-template new$n', shows: /Type: stream/ },
  'define-topic-handler': {
    line: 'kapacitor define-topic-handler handlers/chat.yaml',
    after: 'kapacitor list topic-handlers',
    shows: /chat +post/,
  },
  enable: { before: `kapacitor disable '*'`, line: `kapacitor enable '*'`, after: tasks, shows: /^(?!.*disabled)/s },
  disable: { before: `kapacitor enable '*'`, line: `kapacitor disable '*'`, after: tasks, shows: /^(?!.*enabled)/s },
  reload: { line: `kapacitor reload '*'`, after: tasks, shows: /^(?!.*false)/s },
  delete: { line: `kapacitor delete tasks '*'`, after: tasks, shows: /^(?!.*rule_)/s },
  'show-template': { before: template, line: 'kapacitor show-template new$n', shows: /Type: stream/ },
  'show-topic-handler': { line: 'kapacitor show-topic-handler t pager_0', shows: /Kind: post/ },
  record: { line: record, after: 'kapacitor list recordings new$n', shows: /finished/ },
  replay: {
    before: record,
    line: 'kapacitor replay -task rule_1 -recording new$n -replay-id new$n',
    after: `${replays} new$n`,
    shows: /finished/,
  },
  'replay-live': {
    line: `kapacitor replay-live query -task rule_1 -replay-id new$n ${query}`,
    after: `${replays} new$n`,
    shows: /finished/,
  },
  level: { line: 'kapacitor level error', shows: /^$/ },
  stats: { line: 'kapacitor stats ingress', shows: /bench +autogen +m0/ },
  vars: { line: 'kapacitor vars', shows: /rule_9/ },
  backup: { line: 'kapacitor backup copy.db', after: 'grep -c rule_9 copy.db', shows: /^[1-9]/m },
  'service-tests': { line: 'kapacitor service-tests slack', shows: /slack +false/ },
  version: { line: 'kapacitor version', shows: /Kapacitor/ },
};

const apply = 'kapacitor-lab apply --yes';

const ofOurs: Readonly<Record<string, Command>> = {
  silence: {
    line: 'kapacitor silence add -topic t -for 1h -reason upgrade',
    after: 'kapacitor silence list',
    shows: /upgrade/,
  },
  ack: { line: 'kapacitor ack t rule_0:h$n', shows: /^[\da-f]{12}$/m },
  clear: { line: 'kapacitor clear t rule_0:h$n', after: 'kapacitor history -id rule_0:h$n', shows: /cleared/ },
  history: { line: 'kapacitor history', shows: /CRITICAL/ },
  summary: { line: 'kapacitor summary', shows: /rule_0/ },
  'send-again': { line: 'kapacitor send-again t rule_0:h$n pager_0', shows: /Queued/ },
  'kapacitorctl member': { line: 'kapacitorctl member list', shows: /alive/ },
  'kapacitorctl key': { line: 'kapacitorctl key rotate', shows: /key/ },
  'kapacitorctl user': {
    line: 'kapacitorctl user add ada$n <<< long-enough-password',
    after: 'kapacitorctl user list',
    shows: /ada\d/,
  },
  'kapacitor-lab status': { line: 'kapacitor-lab status $KAPACITOR_URL', shows: /[aA]lerts (can )?get through/ },
  'kapacitor-lab ok-to-stop': {
    line: 'kapacitor-lab ok-to-stop ${KAPACITOR_URL#*//} $KAPACITOR_URL',
    shows: /No other member|only member/,
  },
  'kapacitor-lab intended': { line: `kapacitor-lab intended 'rule_*' $KAPACITOR_URL`, shows: /./ },
  'kapacitor-lab init': { line: 'kapacitor-lab init fresh', shows: /disk_full/ },
  'kapacitor-lab rules': { line: 'kapacitor-lab rules add cpu_busy', shows: /cpu_busy/ },
  'kapacitor-lab check': { line: 'kapacitor-lab check', shows: /files, 0 errors/ },
  'kapacitor-lab fmt': { line: 'kapacitor-lab fmt --check', shows: /^/ },
  'kapacitor-lab test': { line: 'kapacitor-lab test', shows: /0 tests, all passed/ },
  'kapacitor-lab backtest': {
    line: 'kapacitor-lab backtest . --influx $influx --last 1h --until 2023-11-14T23:00:00Z',
    shows: /t\/chat +\d+/,
  },
  'kapacitor-lab plan': { line: 'kapacitor-lab plan', shows: /\d1 to add/ },
  'kapacitor-lab apply': { line: apply, after: tasks, shows: /file_9 +stream +enabled/ },
  'kapacitor-lab export': {
    line: 'kapacitor-lab export out --from $KAPACITOR_URL',
    after: 'ls out/tasks',
    shows: /rule_9/,
  },
  'kapacitor-lab import': {
    line: 'kapacitor-lab import --from $KAPACITOR_URL --to $KAPACITOR_URL --replace --yes',
    shows: /task/,
  },
};

/** Each rule has a test. The measurements are named as the stand-in for InfluxDB wants them. */
function writeProject(folder: string, { scale, standIn }: Setting): void {
  const files: Record<string, string> = {
    'kapacitor-lab.yaml': 'version: 7\n',
    'handlers/chat.yaml': `topic: t\nid: chat\nkind: post\noptions:\n  url: ${standIn}\n`,
  };
  for (let index = 0; index < sizeOf(scale).rules; index++) {
    const id = `file_${index}`;
    files[`tasks/${id}.tick`] = `dbrp "bench"."autogen"\n\n// Version ${scale}\n${ruleOf('hosts5')}`;
    files[`tests/${id}.test.yml`] = [
      `script: ../tasks/${id}.tick`,
      'series: "every 1m\\nhosts5,host=a\\n  v: -1 for 30m, 1 for 30m"',
      `alerts: [{ time: 2026-01-01T00:30:00Z, level: CRITICAL, id: "${id}:a" }]`,
    ].join('\n');
  }

  for (const part of ['handlers', 'tasks', 'tests']) mkdirSync(join(folder, part), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
}

const fill = ({ subject, scale, seed, standIn }: Setting) => fillEstate(subject, { scale, seed, receiver: standIn });

async function prepareCommand({ before, line, after, shows }: Command, setting: Setting): Promise<Work> {
  const { subject, scale, standIn, folder } = setting;
  const n = Math.floor(scale);
  const project = join(folder, `project-${n}`);
  writeProject(project, setting);
  await fill(setting);

  const variables = `export KAPACITOR_LAB_HOME='${folder}/labs' n=${n} hosts=${sizeOf(scale).hosts} influx=${standIn}`;
  const run = (words: string) => subject.shell(`cd '${project}' && ${variables} && ${words}`);
  if (before !== undefined) await run(before);

  let printed = '';
  return {
    async perform() {
      printed = await run(line);
    },
    async result() {
      if (after !== undefined) printed += await run(after);
      if (!shows.test(printed)) throw new Error(`the output doesn't match ${shows}: ${printed.slice(0, 500)}`);
    },
  };
}

/** V8 frees what the start has left behind only after about 20 s of rest. */
const idleMs = 30_000;

/** The time is that until the first answer, and the memory is that after the rest. At the usual size, it has no rules. */
async function prepareStart(setting: Setting): Promise<Work> {
  const { subject, scale } = setting;
  if (scale > 1) await fill(setting);

  let figures = { cpuMs: 0, peakMiB: 0 };
  return {
    async perform() {
      const cpuMs = await subject.restart();
      if (scale >= 1) await delay(idleMs);
      figures = { cpuMs, peakMiB: subject.residentMiB() };
    },
    figures: () => figures,
    async result() {
      const listed = JSON.stringify(await subject.call('GET', '/tasks?fields=executing&limit=1000'));
      const running = listed.split('"executing":true').length - 1;
      if (running !== (scale > 1 ? sizeOf(scale).rules : 0)) throw new Error(`${running} tasks run after the start`);
    },
  };
}

const casesOf = (commands: Readonly<Record<string, Command>>, isOursOnly: boolean): WideCase[] =>
  Object.entries(commands).map(([name, command]) => ({
    name: `command: ${name}`,
    isOursOnly,
    isProgram: true,
    prepare: (setting) => prepareCommand(command, setting),
  }));

export const commandCases: readonly WideCase[] = [
  { name: 'command: kapacitord', isProgram: true, prepare: prepareStart },
  ...casesOf(ofBoth, false),
  ...casesOf(ofOurs, true),
];

/** Defines the commands of `kapacitor-lab`, their options, and the help text. Has no side effects. */
import { present } from '../../member/base/assert.ts';
import {
  commandHelpText,
  type CommandHelp,
  type OptionHelp,
  type ProgramHelp,
} from '../../member/base/command-help.ts';
import { completionCommand } from '../../member/base/completion.ts';
import { table } from './human.ts';

type Option = Omit<OptionHelp, 'name'>;

const option = (value: string | null, text: string): Option => ({ value, text });

/** The command-line options, keyed by name without the leading `--`. */
export const options: Readonly<Record<string, Option>> = {
  members: option('N', '1 to 20 members (3)'),
  unjoined: option(null, 'leave the members for you to join with kapacitorctl member add'),
  redundancy: option('N', 'how many members own each alert topic (2)'),
  'delay-per-member': option('DURATION', 'how long the next owner waits before it takes over (2s)'),
  data: option(
    'SOURCE',
    'generator: sample data (the default); none; spawn: its own influxd; or the URL of an InfluxDB 1.x',
  ),
  engine: option('PATH', 'run this kapacitord instead of the bundled one'),
  set: option('[MEMBER.]KEY=VALUE', 'a setting in kapacitor.conf, for one member or for all; may be repeated'),
  ui: option('browser|none', 'whether to serve the window to a browser (browser)'),
  detach: option(null, 'leave the lab running in the background'),
  'dry-run': option(null, 'only show what would happen'),
  undo: option(null, 'take back the last rollout, which came from this lab'),
  risky: option('apply|skip', 'what to do with changes that delete, disable or recreate something'),
  follow: option(null, 'wait for new lines'),
  'one-way': option(null, 'only in the direction from A to B'),
  jitter: option('DURATION', 'vary the delay by up to this much, such as 50ms'),
  for: option('MEMBER', 'the inbox fails only for this member'),
  seed: option('N', 'the same seed draws the same faults (default: a random one)'),
  after: option('DURATION', 'how long to wait before the shape begins (0s)'),
  from: option('CLUSTER', 'the cluster to copy from; it is only read'),
  to: option('CLUSTER', 'the cluster that gets the definitions (KAPACITOR_URL)'),
  replace: option(null, 'replace existing definitions with the same name'),
  skipVerify: option(null, 'do not verify certificates; also KAPACITOR_UNSAFE_SSL=true'),
  like: option('MEMBER', 'the member to copy from'),
  only: option('KIND/ID', 'one item, such as task/cpu_high or option/logging.level; may be repeated'),
  keep: option(null, 'keep the new settings'),
  pause: option('DURATION', 'how long each member must stay healthy before the next one is changed, up to 1h (60s)'),
  env: option('NAME', 'lay environments/NAME.yaml over the vars and handler options'),
  prune: option(null, 'delete what only the cluster has, if a pattern under prune in kapacitor-lab.yaml fits its ID'),
  strict: option(null, 'make every warning about the changes an error'),
  'clear-alerts': option(
    null,
    'send OK for the open alerts that no task can end after the changes, or after a rollback',
  ),
  'skip-unreachable': option(null, 'go on without the members that do not answer, and say what is left to do'),
  markdown: option(null, 'write the result as Markdown, for a pull request'),
  yes: option(null, 'ask nothing, and apply changes that have only a warning'),
  task: option('TASK', 'the task to replay the recording into'),
  compare: option('FILE', 'another version of the script: shows which alerts are gained, lost or moved'),
  project: option('DIR', 'follow this folder of scripts: a saved file goes to every member'),
  trust: option(null, "let the folder's handlers reach their real targets and run programs"),
  close: option(null, 'stop following the folder, and remove its definitions from the members'),
  connection: option('NAME', 'the name of a saved connection'),
  watch: option(null, 'run the tests again whenever a file changes'),
  coverage: option(null, 'list the rules and handlers that no test tries; the exit status is 1 if there are any'),
  update: option(null, 'write the present results into the tests that fail'),
  timeout: option('DURATION', 'how long to wait (30s)'),
  junit: option('FILE', 'also write the results as JUnit XML'),
  cluster: option(null, 'several members will run the scripts'),
  check: option(null, 'change nothing; the exit status is 1 if a file is not formatted'),
  stdio: option(null, 'talk over standard input and output (the default)'),
  influx: option('URL', 'the InfluxDB with the data, as in http://user:password@host:8086'),
  last: option('DURATION', 'how much data to read, such as 12h or 30d (7d)'),
  until: option('TIME', 'where the data ends, as in 2026-03-02T10:00:00Z (now)'),
  against: option(
    'VERSION',
    'the version to compare with: a file or a CLUSTER for a script, and a folder for a project',
  ),
  dbrp: option('DB.RP', 'the database to read, if the script names none; may be repeated'),
  browser: option(null, 'use the browser, even if a desktop window is possible'),
  'no-open': option(null, 'in the browser, only print the link'),
  lab: option('NAME', 'the lab with this name, see kapacitor-lab list (default: the lab used last)'),
  dir: option('DIR', 'a lab in any other folder'),
  json: option(null, 'print one JSON object per line'),
};

const forOriginal = {
  for: option('1.5|1.8', 'the release of the original Kapacitor that will run the scripts'),
};

const planOptions = ['to', 'env', 'influx', 'prune', 'strict', 'clear-alerts', 'skip-unreachable'];

const clusterHelp =
  'CLUSTER is the name of a saved connection, or an address such as kapacitor-1:9092, or several with commas.';

const savedClusterHelp = 'CLUSTER is a saved connection: its name, or one of its addresses.';

const loginHelp = [
  'The login comes from KAPACITOR_USERNAME and KAPACITOR_PASSWORD, or from KAPACITOR_TOKEN.',
  'KAPACITOR_CA_CERT, KAPACITOR_CLIENT_CERT and KAPACITOR_CLIENT_KEY hold PEM text, or name a file.',
];

const influxHelp = [
  "InfluxDB's address may also be in INFLUX_URL, or in the environment's file.",
  'Its login may also be in INFLUX_USERNAME and INFLUX_PASSWORD, or in INFLUX_TOKEN.',
];

interface CommandUsage extends Omit<CommandHelp, 'options'> {
  /** Keys of `options`. */
  readonly options: readonly string[];
  /** Options of earlier releases. They still work, but the help and the completion leave them out. */
  readonly formerOptions?: readonly string[];
  /** Options that mean something else in this command. */
  readonly meanings?: Readonly<Record<string, Option>>;
}

/** Syntax of `fault`: the arguments for each kind, how many are allowed, and what the fault does. */
export const faultForms: Readonly<
  Record<string, { readonly words: string; readonly counts: readonly number[]; readonly text: string }>
> = {
  crash: { words: 'MEMBER', counts: [1], text: 'kill it, as if its machine had lost power' },
  freeze: { words: 'MEMBER', counts: [1], text: 'pause its process, so that it does not respond' },
  thaw: { words: 'MEMBER', counts: [1], text: 'let a frozen member run again' },
  stop: { words: 'MEMBER', counts: [1], text: 'shut it down cleanly' },
  start: { words: 'MEMBER', counts: [1], text: 'start it again' },
  cut: { words: 'A B [--one-way]', counts: [2], text: 'drop everything between two members' },
  delay: { words: 'A B DURATION [--one-way]', counts: [3], text: 'delay everything between them' },
  loss: { words: 'A B PERCENT [--one-way]', counts: [3], text: 'drop some packets between them' },
  clock: { words: 'MEMBER ahead|behind DURATION|ok', counts: [2, 3], text: 'make its clock wrong, or right again' },
  data: { words: 'MEMBER none|ok', counts: [2], text: 'let no data reach it, or all again' },
  inbox: {
    words: 'down|503|429|slow [DURATION]|ok',
    counts: [1, 2],
    text: 'make the inbox fail or answer late (5s), or heal it',
  },
  heal: {
    words: '[MEMBER | A B [--one-way]]',
    counts: [0, 1, 2],
    text: 'end all faults, or those of a member or link',
  },
  undo: { words: '', counts: [0], text: 'undo the last fault' },
  incident: {
    words: 'HOST hot|gap|flapping|RULE|none',
    counts: [2],
    text: 'change the sample data of a host, or make a ready-made rule fire',
  },
  alert: { words: 'TOPIC MEMBER', counts: [2], text: 'send a test alert from a member' },
};

export const commands = {
  window: {
    words: '[FILM]',
    text: 'Open the window, or a saved film in it.',
    options: ['browser', 'no-open'],
    more: ['The first start downloads Electron. Without a display or a network, the window opens in your browser.'],
  },
  up: {
    words: '[NAME]',
    text: 'Start a lab. Ctrl C stops it.',
    options: [
      'members',
      'unjoined',
      'redundancy',
      'delay-per-member',
      'data',
      'engine',
      'set',
      'project',
      'trust',
      'env',
      'ui',
      'detach',
      'dry-run',
      'lab',
      'dir',
      'json',
    ],
  },
  list: { words: '', text: 'List the labs on this computer.', options: ['json'] },
  rename: { words: 'LAB NAME', text: 'Give a stopped lab another name.', options: ['json'] },
  delete: {
    words: 'LAB',
    text: "Delete a stopped lab with all its data. A project's folder stays.",
    options: ['yes', 'json'],
    meanings: { yes: option(null, 'do not ask first') },
  },
  status: {
    words: '[CLUSTER]',
    text: 'Say whether alerts are getting through, in the lab or in a cluster, and list the problems.',
    options: ['check', 'skipVerify', 'lab', 'dir', 'json'],
    meanings: { check: option(null, 'exit with 0 if all is well, 1 if something is wrong, and 3 if that is unknown') },
    more: [clusterHelp, ...loginHelp],
  },
  'ok-to-stop': {
    words: 'MEMBER CLUSTER',
    text: 'Say whether pages would still arrive without this member. It changes nothing.',
    options: ['skipVerify', 'json'],
    more: [
      'MEMBER is its host name, host:port or ID. The exit status is 0 for yes, 1 for no, and 3 if that is unknown.',
      clusterHelp,
      ...loginHelp,
    ],
  },
  down: { words: '', text: 'Stop the lab.', options: ['lab', 'dir', 'json'] },
  logs: {
    words: '[MEMBER]',
    text: 'Print the log of one member or of all members.',
    options: ['follow', 'lab', 'dir', 'json'],
  },
  fault: {
    words: 'KIND …',
    text: 'Crash a member, cut a link, or cause other faults.',
    options: ['one-way', 'jitter', 'for', 'lab', 'dir', 'json'],
    choices: Object.keys(faultForms),
    more: Object.entries(faultForms).map(([kind, { words, text }]) => `${`${kind} ${words}`.padEnd(40)}  ${text}`),
  },
  stir: {
    words: '',
    text: 'Cause random faults for a minute, heal them, and check that the alerts arrived.',
    options: ['seed', 'lab', 'dir', 'json'],
    more: [
      'Members, links and the inbox fail while three alerts of its own change their levels.',
      'The exit status is 0 if the cluster kept its promises.',
    ],
  },
  data: {
    words: 'HOST SHAPE | write FILE',
    text: 'Change the sample data of one host or of all, or write series of your own.',
    options: ['after', 'dbrp', 'lab', 'dir', 'json'],
    meanings: { dbrp: option('DB.RP', 'where write puts the points (telegraf.autogen)') },
    more: [
      'write FILE writes the series that the file describes, as in "queue length: 0 to 500 over 5m", until you run stop FILE.',
      'HOST may be all. The words pause and resume, without a host, stop and continue all data.',
      '',
      'steady    normal CPU use',
      'spike     high CPU use for a minute',
      'gap       no data for 45 seconds',
      'flapping  switches between high and normal until you choose another shape',
    ],
  },
  config: {
    words: 'MEMBER [KEY=VALUE …]',
    text: "Print a member's kapacitor.conf, or change settings in it and restart the member.",
    options: ['lab', 'dir', 'json'],
    more: [
      'KEY is written as in alert.redundancy or influxdb.0.urls. KEY without a value restores the default.',
      'Invalid values are rejected. If the member does not start with the new file, the old file is restored.',
    ],
  },
  align: {
    words: 'MEMBER --like MEMBER',
    text: 'Give a member the tasks, templates and configuration of another one.',
    options: ['like', 'only', 'lab', 'dir', 'json'],
    more: [
      'Addresses and folders stay as they are, and so do tasks that only a few members have.',
      'Changed options restart the member, so they come last.',
    ],
  },
  measure: {
    words: '[KEY=VALUE …]',
    text: 'Try settings: crash the first owner of a topic three times, and see how long everything takes.',
    options: ['keep', 'lab', 'dir', 'json'],
    more: ['All members restart with these settings. The old settings are restored at the end.'],
  },
  inbox: {
    words: 'ACTION [KEY=VALUE …]',
    choices: ['list', 'wait', 'on', 'off', 'empty', 'restore'],
    text: "List the alerts in the lab's inbox, wait for one, or choose whether alerts go there.",
    options: ['timeout', 'lab', 'dir', 'json'],
    more: [
      'list     print the deliveries with this id, level, topic or handler, as in level=CRITICAL id=cpu:*',
      'wait     print the first such delivery once it is there; the exit status is 1 if none comes',
      'on       alerts that would leave this computer go to the inbox; local programs still get theirs (the default)',
      'off      they go to the real targets',
      'empty    hide all deliveries so far',
      'restore  show them again',
    ],
  },
  mark: {
    words: 'NAME [TIME]',
    text: 'Name a moment on the timeline. Saved films keep their marks.',
    options: ['lab', 'dir', 'json'],
    more: ['TIME is written as in 2026-11-25T14:36:04Z. Without it, the current moment is marked.'],
  },
  scenario: {
    words: 'NAME|FILE',
    text: 'Play a scenario to its end. The exit status is 0 if every expectation was met.',
    options: ['lab', 'dir', 'json'],
  },
  init: {
    words: '[FOLDER]',
    text: 'Write a small project: three ready-made rules, handlers, tests, two environments and a GitHub workflow.',
    options: ['json'],
    more: ['It overwrites nothing.'],
  },
  rules: {
    words: '[add RULE … | diff [RULE …]]',
    text: "List the ready-made rules for Telegraf's inputs, or add some to a project, with their tests.",
    options: ['project', 'dbrp', 'json'],
    meanings: {
      project: option('DIR', 'the project (the current folder)'),
      dbrp: option('DB.RP', "where Telegraf writes (as in the project's other rules, or telegraf.autogen)"),
    },
    choices: ['add', 'diff'],
    more: [
      'It overwrites nothing. The files are then yours to change.',
      'The list marks those that have a newer version, and diff shows the difference.',
    ],
  },
  test: {
    words: '[FOLDER]',
    text: 'Run the tests of scripts and of whole projects. The exit status is 0 if all alerts are as expected.',
    options: ['env', 'strict', 'coverage', 'update', 'watch', 'junit', 'json'],
    meanings: { strict: option(null, 'make a test fail if it has a warning') },
    more: ['Without FOLDER, it runs the tests in the current folder and below. They need no lab.'],
  },
  check: {
    words: '[PATH …]',
    text: 'Find errors and common traps in scripts and handlers. The exit status is 0 if there are none.',
    options: ['for', 'cluster', 'json'],
    meanings: forOriginal,
    more: ['A comment such as // check-ignore: alert-id turns off one warning for its file.'],
  },
  fmt: {
    words: '[PATH …]',
    text: 'Format scripts, and print the names of those that change.',
    options: ['check'],
    more: ['The path - stands for standard input.'],
  },
  lsp: {
    words: '',
    text: 'Run a language server for TICKscript, for your own editor.',
    options: ['for', 'cluster', 'stdio'],
    meanings: forOriginal,
  },
  backtest: {
    words: 'SCRIPT|FOLDER --influx URL',
    text: 'Show how often a script, or each handler of a project, would have paged somebody. It only reads.',
    options: ['influx', 'last', 'until', 'against', 'env', 'dbrp', 'markdown', 'skipVerify', 'json'],
    more: [...influxHelp, clusterHelp],
  },
  plan: {
    words: '[FOLDER] --to CLUSTER',
    text: 'Show what would change on each member if it had the definitions in a folder. It only reads.',
    options: [...planOptions, 'markdown', 'skipVerify', 'json'],
    more: [
      'The exit status is 0 for no change, 2 for changes, and 1 for any error or a blocked change.',
      clusterHelp,
      ...loginHelp,
      ...influxHelp,
    ],
  },
  apply: {
    words: '[FOLDER] --to CLUSTER',
    text: 'Carry out the plan, one member at a time.',
    options: [...planOptions, 'yes', 'pause', 'skipVerify', 'json'],
    more: [
      'If one change is blocked, nothing is applied. The exit status is 3 if it did what it could, and something is left to do.',
      'If a member does not stay healthy, or if you press Ctrl C, all members get their old definitions back.',
      clusterHelp,
      ...loginHelp,
      ...influxHelp,
    ],
  },
  project: {
    words: '[FOLDER]',
    text: 'Make the lab follow a folder of scripts, or show the state of its files.',
    options: ['trust', 'env', 'close', 'lab', 'dir', 'json'],
    more: [
      'Until you trust the folder, all alerts go to the inbox, and no program runs.',
      "The lab keeps its environment until you choose another one. --env '' chooses none.",
    ],
  },
  export: {
    words: 'FOLDER',
    text: 'Write the tasks, templates and handlers to a folder in the layout of [load], without secrets.',
    options: ['from', 'for', 'skipVerify', 'lab', 'dir', 'json'],
    formerOptions: ['connection'],
    meanings: { ...forOriginal, from: option('CLUSTER', 'read this cluster instead of a lab') },
    more: ['With --for, tests are left out, because the original would try to load them.', clusterHelp, ...loginHelp],
  },
  replay: {
    words: 'RECORDING --task TASK',
    text: 'Show the alerts that a script raises on a recording. Nothing is sent.',
    options: ['task', 'compare', 'lab', 'dir', 'json'],
  },
  save: {
    words: 'FILE',
    text: 'Save the running lab as a profile: members, configuration, tasks, handlers, data and faults.',
    options: ['lab', 'dir', 'json'],
    more: ['The file has no secrets. Give it a name that ends in .kaplab, so that the window offers to open it.'],
  },
  open: {
    words: 'FILE',
    text: 'Create a new lab from a profile. The lab is named after the file.',
    options: ['json'],
    more: ['The lab sends all its alerts to its own inbox, whatever their handlers say.'],
  },
  copy: {
    words: '--from CLUSTER',
    text: 'Copy tasks, templates, topic handlers and alert services from a saved connection into a lab.',
    options: ['from', 'lab', 'json'],
    meanings: { lab: option('NAME', 'the lab to copy into; it is started if it is not running (default: a new lab)') },
    more: [
      savedClusterHelp,
      'From then on, the lab sends all its alerts to its own inbox, whatever their handlers say.',
    ],
  },
  rollout: {
    words: '--lab NAME --to CLUSTER',
    text: 'Roll out your changes from a copied lab to its cluster, one member at a time.',
    options: ['lab', 'to', 'pause', 'risky', 'env', 'undo', 'dry-run', 'json'],
    meanings: {
      lab: option('NAME', 'the lab with your changes'),
      to: option('CLUSTER', 'the cluster that gets them'),
    },
    more: [
      savedClusterHelp,
      'If a member does not stay healthy, or if you press Ctrl C, all members get their old definitions back.',
      'Without --risky, it asks about such changes in a terminal. With --json or in a pipe, it applies them.',
      'A project of version 2 is deployed as by apply. For an older one, --json or a pipe skips subfolders, and names them.',
      'A read-only connection refuses the changes. For a production cluster, you type its name first.',
    ],
  },
  import: {
    words: '--from CLUSTER',
    text: 'Copy tasks, templates, topic handlers and alert services from a running Kapacitor into a lab.',
    options: ['from', 'to', 'replace', 'skipVerify', 'lab', 'dir', 'json'],
    meanings: { to: option('ADDRESS', 'copy into this one member instead of a lab; its new tasks stay disabled') },
    more: [
      clusterHelp,
      'An address may have a login, as in http://user:password@host:9092.',
      'From then on, the lab sends all its alerts to its own inbox, whatever their handlers say.',
      'Lists what could not be copied and why, and then exits with status 1.',
      'Names the configuration that it leaves behind and, with --to, the secrets that you must enter again.',
      'With --to, it also carries the open alerts across, so that they do not page again.',
    ],
  },
} as const satisfies Readonly<Record<string, CommandUsage>>;

export type CommandName = keyof typeof commands;

export function isCommand(word: string): word is CommandName {
  return Object.hasOwn(commands, word);
}

export function acceptedOptions(name: CommandName): readonly string[] {
  const { options: names, formerOptions = [] }: CommandUsage = commands[name];
  return [...names, ...formerOptions];
}

function helpFor({ options: names, formerOptions: _former, meanings, ...command }: CommandUsage): CommandHelp {
  return {
    ...command,
    options: names.map((name) => ({ name, value: null, text: '', ...(meanings?.[name] ?? options[name]) })),
  };
}

export const labHelp: ProgramHelp = {
  name: 'kapacitor-lab',
  dashes: '--',
  options: [],
  commands: {
    ...Object.fromEntries(Object.entries(commands).map(([name, command]) => [name, helpFor(command)])),
    completion: {
      ...completionCommand('kapacitor-lab'),
      text: 'Print a script that makes Tab complete commands and options.',
    },
    help: { words: 'COMMAND', text: 'Explain a command and its options.' },
  },
};

/** The commands by what the user wants to do, with the usual ones first. */
const purposes: Readonly<Record<string, readonly (CommandName | 'completion' | 'help')[]>> = {
  'Run a lab': ['up', 'window', 'status', 'logs', 'down', 'list'],
  'Write and test alert rules': ['init', 'rules', 'check', 'test', 'project', 'backtest', 'replay', 'fmt', 'lsp'],
  'Deploy from git': ['export', 'plan', 'apply'],
  'Look after a cluster': ['ok-to-stop'],
  'Break a lab, and see what happens': ['scenario', 'fault', 'data', 'inbox', 'stir', 'measure', 'mark'],
  'Change, keep and share labs': ['config', 'align', 'save', 'open', 'rename', 'delete'],
  "Try a cluster's definitions in a lab": ['copy', 'rollout', 'import'],
  'Get help': ['help', 'completion'],
};

function commandList(): string {
  const rows = Object.entries(purposes).flatMap(([purpose, names]) => [
    ['', ''],
    [`${purpose}:`, ''],
    ...names.map((name) => {
      const { words, text } = present(labHelp.commands[name], `the help for ${name}`);
      return [`  ${name} ${words}`, text];
    }),
  ]);
  return table([...rows, ['  --version', 'Print the version.']]);
}

/** The help text for one command, or for all commands. */
export function helpText(name: CommandName | null): string {
  if (name !== null) {
    const command = helpFor(commands[name]);
    return commandHelpText(labHelp, name, { ...command, words: `${command.words} [options]`.trimStart() });
  }
  return [
    'Runs a cluster of Kapacitor members on this computer, and breaks it on purpose.',
    '',
    'Usage: kapacitor-lab COMMAND [options]',
    commandList(),
    '',
    clusterHelp,
    'A DURATION is a number with a unit, as in 200ms, 30s, 1h30m or 7d.',
    'Labs are kept in ~/.kapacitor-lab, or in the folder that KAPACITOR_LAB_HOME names.',
    'Commands use the lab that was used last. Choose another one with --lab NAME, or a lab in any other folder with --dir DIR.',
    '',
  ].join('\n');
}

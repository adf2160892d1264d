/**
 * Parses the command line of `kapacitor-lab`. Options may start with one or two dashes, may be written `-name value` or
 * `-name=value`, and may appear anywhere. Has no side effects.
 */
import { join } from 'node:path';
import { err, ok, type Result } from '../../member/base/result.ts';
import { nearest } from '../../member/config/nearest.ts';
import { loginHeaders } from '../connections/access.ts';
import { readSetting } from '../contract/config-command.ts';
import { KapacitorApi } from '../deploy/server/kapacitor-api.ts';
import { labHome } from '../lab/storage/lab-files.ts';
import { isLabName } from '../lab/storage/lab-folder.ts';
import { parseMemberSetting, type MemberSetting } from '../lab/provisioning/member-setting.ts';
import type { DataChoice, Engine } from '../lab/provisioning/plan.ts';
import { namedCluster, type NamedCluster } from './cluster-argument.ts';
import { dataCalls } from './data-command.ts';
import { durationMs } from './duration-argument.ts';
import { faultCalls, faultDelayMs } from './fault-command.ts';
import { inboxCall, inboxSearch, readsInbox } from './inbox-command.ts';
import { markCall } from './mark-command.ts';
import { pauseOf, planCommand, type PlanCommand } from './plan-arguments.ts';
import { acceptedOptions, commands, isCommand, options, type CommandName } from './usage.ts';
import { isScriptCommand, scriptCommand, type ScriptCommand } from './script-arguments.ts';

export interface UpCommand {
  readonly kind: 'up';
  readonly dir: string | null;
  readonly members: number | undefined;
  readonly isUnjoined: true | undefined;
  readonly redundancy: number | undefined;
  readonly delayPerMemberMs: number | undefined;
  readonly data: DataChoice | undefined;
  readonly engine: Engine | undefined;
  readonly settings: readonly MemberSetting[] | undefined;
  /** The folder of scripts to follow. */
  readonly project?: { readonly dir: string; readonly isTrusted: boolean; readonly environment?: string | undefined };
  readonly ui: 'browser' | 'none';
  readonly isJson: boolean;
  readonly isDetached: boolean;
  readonly isDryRun: boolean;
}

export interface ClientCommand {
  readonly kind:
    | 'down'
    | 'logs'
    | 'fault'
    | 'stir'
    | 'data'
    | 'inbox'
    | 'mark'
    | 'scenario'
    | 'config'
    | 'align'
    | 'measure'
    | 'save';
  readonly dir: string | null;
  readonly isJson: boolean;
  readonly words: readonly string[];
  readonly isFollowing: boolean;
  readonly isOneWay: boolean;
  readonly jitterMs: number;
  /** For `fault inbox`: the only member that it affects. */
  readonly member: string | null;
  readonly seed: number | null;
  readonly afterSeconds: number;
  /** For `align`: the member to copy from, and the items to copy. An empty list means all items. */
  readonly like: string | null;
  readonly only: readonly string[];
  /** For `measure`: whether to keep the new settings afterwards. */
  readonly isKept: boolean;
  /** For `inbox wait`. */
  readonly timeout?: string | undefined;
  /** For `data write`. */
  readonly dbrp?: string | undefined;
}

export interface StatusCommand {
  readonly kind: 'status';
  /** Null for a lab. */
  readonly cluster: NamedCluster | null;
  readonly dir: string | null;
  readonly isCheck: boolean;
  readonly skipVerify: boolean;
  readonly isJson: boolean;
}

export interface OkToStopCommand {
  readonly kind: 'ok-to-stop';
  readonly member: string;
  readonly cluster: NamedCluster;
  readonly skipVerify: boolean;
  readonly isJson: boolean;
}

export interface ImportCommand {
  readonly kind: 'import';
  readonly from: NamedCluster;
  readonly skipVerify: boolean;
  /** The member to import into. Null to import into a lab instead. */
  readonly to: KapacitorApi | null;
  readonly dir: string | null;
  readonly replaces: boolean;
  readonly isJson: boolean;
}

export interface ReplayCommand {
  readonly kind: 'replay';
  readonly recording: string;
  readonly task: string;
  /** A file with another version of the script. The alerts of both versions are compared. */
  readonly compare: string | null;
  readonly dir: string | null;
  readonly isJson: boolean;
}

export interface CopyCommand {
  readonly kind: 'copy';
  readonly cluster: NamedCluster;
  /** The lab to copy into. If null, a new lab is created. */
  readonly lab: string | null;
  readonly isJson: boolean;
}

export interface RolloutCommand {
  readonly kind: 'rollout';
  readonly lab: string;
  readonly cluster: NamedCluster;
  /** How long each member must stay healthy before the next one is changed. */
  readonly watchMs: number;
  /** What to do with changes that delete, disable or recreate something. Null if the user has not said. */
  readonly risky: 'apply' | 'skip' | null;
  /** For a lab that follows a project. */
  readonly environment?: string;
  readonly isUndo: boolean;
  readonly isDryRun: boolean;
  readonly isJson: boolean;
}

export interface ListCommand {
  readonly kind: 'list';
  readonly isJson: boolean;
}

export type Command =
  | UpCommand
  | ClientCommand
  | StatusCommand
  | OkToStopCommand
  | ImportCommand
  | CopyCommand
  | RolloutCommand
  | PlanCommand
  | ListCommand
  | ScriptCommand
  | ReplayCommand
  /** `words` are the arguments for the launcher of the window. */
  | { readonly kind: 'window'; readonly words: readonly string[] }
  | { readonly kind: 'rename'; readonly name: string; readonly to: string; readonly isJson: boolean }
  | { readonly kind: 'delete'; readonly name: string; readonly isSure: boolean; readonly isJson: boolean }
  | { readonly kind: 'open'; readonly file: string; readonly isJson: boolean }
  | { readonly kind: 'help'; readonly command: CommandName | null };

interface Flags {
  readonly values: ReadonlyMap<string, readonly string[]>;
  readonly words: readonly string[];
}

/** As in our other command-line programs, KAPACITOR_UNSAFE_SSL in `environment` has the same effect as --skipVerify. */
export function parseCommand(
  line: readonly string[],
  environment: Readonly<Record<string, string | undefined>> = {},
): Result<Command, string> {
  const flags = readFlags(line);
  if (!flags.ok) return flags;
  const { values } = flags.value;
  const [first = 'help', ...words] = flags.value.words;
  const name = first === 'help' ? words[0] : first;
  if (name !== undefined && !isCommand(name))
    return err(`there is no command ${quoted(name)}${meant(name, Object.keys(commands))}`);
  if (name === undefined || first === 'help' || values.has('help') || values.has('h'))
    return ok({ kind: 'help', command: name ?? null });
  const known = acceptedOptions(name);
  const stranger = [...values.keys()].find((option) => !known.includes(option));
  if (stranger !== undefined) return err(`${name} has no option --${stranger}; see kapacitor-lab help ${name}`);
  const lab = labNamed(name, values, words, environment);
  if (!lab.ok) return lab;
  const isUnsafe = known.includes('skipVerify') && /^(1|t|true)$/i.test(environment['KAPACITOR_UNSAFE_SSL'] ?? '');
  const own: Flags = isUnsafe ? { ...lab.value, values: new Map(lab.value.values).set('skipVerify', []) } : lab.value;
  if ((name === 'save' || name === 'open') && words.length !== 1)
    return err(`${name} needs one file, as in kapacitor-lab ${name} workshop.kaplab`);
  if (name === 'open') return ok({ kind: name, file: words[0] ?? '', isJson: values.has('json') });
  if (name === 'window') return windowCommand(own);
  if (name === 'status') return statusCommand(own);
  if (name === 'ok-to-stop') return okToStopCommand(own);
  if (name === 'list') return listCommand(own);
  if (name === 'rename' || name === 'delete') return savedLabCommand(name, own);
  if (isScriptCommand(name)) return scriptCommand(name, own, environment);
  if (name === 'copy') return copyCommand(own);
  if (name === 'rollout') return rolloutCommand(own);
  if (name === 'plan' || name === 'apply') return planCommand(name, own, environment);
  if (name === 'replay') return replayCommand(own);
  if (name === 'up') return upCommand(own);
  return name === 'import' ? importCommand(own) : clientCommand(name, own);
}

/**
 * Resolves a lab name, given as `--lab NAME` or `up NAME`, to that lab's folder in the directory that holds the user's
 * labs.
 */
function labNamed(
  command: CommandName,
  values: Flags['values'],
  words: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
): Result<Flags, string> {
  const isWord = command === 'up' && words[0] !== undefined;
  const name = isWord ? words[0] : values.get('lab')?.at(-1);
  if (name === undefined) return ok({ values, words });
  if (!isLabName(name)) return err(`${quoted(name)} is not a valid lab name; use --dir DIR for a folder`);
  const dir = join(labHome(environment), name);
  if ((values.get('dir')?.at(-1) ?? dir) !== dir) return err(`choose the lab by ${name} or by --dir, not both`);
  return ok({
    values: new Map([...values, ['dir', [dir]]]),
    words: isWord ? words.slice(1) : words,
  });
}

/** Release 0.3.0 took the connection and the lab as words, as in `copy prod-eu eu-copy`. */
function copyCommand({ values, words }: Flags): Result<Command, string> {
  const clusters = [...(values.get('from') ?? []), ...words.slice(0, 1)];
  const labs = [...(values.get('lab') ?? []), ...words.slice(1)];
  const [lab = null] = labs;
  if (clusters.length !== 1 || labs.length > 1)
    return err('copy needs one cluster and may name a lab, as in kapacitor-lab copy --from prod-eu --lab eu-copy');
  if (lab !== null && !isLabName(lab)) return err(`${quoted(lab)} is not a valid lab name`);
  const cluster = namedCluster('--from', clusters);
  return cluster.ok ? ok({ kind: 'copy', cluster: cluster.value, lab, isJson: values.has('json') }) : cluster;
}

/** Release 0.3.0 took the lab and the connection as words, as in `rollout eu-copy prod-eu`. */
function rolloutCommand({ values, words }: Flags): Result<Command, string> {
  const [lab, otherLab] = [...(values.get('lab') ?? []), ...words.slice(0, 1)];
  const clusters = [...(values.get('to') ?? []), ...words.slice(1)];
  if (lab === undefined || otherLab !== undefined || clusters.length !== 1 || !isLabName(lab))
    return err('rollout needs one lab and one cluster, as in kapacitor-lab rollout --lab eu-copy --to prod-eu');
  const cluster = namedCluster('--to', clusters);
  if (!cluster.ok) return cluster;
  const watchMs = pauseOf(values);
  if (!watchMs.ok) return watchMs;
  const risky = values.get('risky')?.at(-1) ?? null;
  if (risky !== null && risky !== 'apply' && risky !== 'skip')
    return err(`--risky must be apply or skip, not ${quoted(risky)}`);
  return ok({
    kind: 'rollout',
    lab,
    cluster: cluster.value,
    watchMs: watchMs.value,
    risky,
    ...(values.has('env') ? { environment: values.get('env')?.at(-1) ?? '' } : {}),
    isUndo: values.has('undo'),
    isDryRun: values.has('dry-run'),
    isJson: values.has('json'),
  });
}

function windowCommand({ values, words }: Flags): Result<Command, string> {
  const surplus = words.find((word, index) => index > 0 || !/\.kapfilm$/i.test(word));
  if (surplus !== undefined) return err(`window takes only one .kapfilm file, not ${quoted(surplus)}`);
  return ok({ kind: 'window', words: [...words, ...[...values.keys()].map((name) => `--${name}`)] });
}

function listCommand({ values, words }: Flags): Result<Command, string> {
  const [surplus] = words;
  if (surplus !== undefined) return err(`list does not take ${quoted(surplus)}; see kapacitor-lab help list`);
  return ok({ kind: 'list', isJson: values.has('json') });
}

function savedLabCommand(kind: 'rename' | 'delete', { values, words }: Flags): Result<Command, string> {
  const [[name = '', to = ''], isJson] = [words, values.has('json')];
  if (words.length !== (kind === 'rename' ? 2 : 1))
    return err(`write it as kapacitor-lab ${kind} ${commands[kind].words}; kapacitor-lab list shows the labs`);
  return ok(kind === 'rename' ? { kind, name, to, isJson } : { kind, name, isSure: values.has('yes'), isJson });
}

function replayCommand({ values, words }: Flags): Result<Command, string> {
  const [recording, surplus] = words;
  const task = values.get('task')?.at(-1);
  if (recording === undefined || task === undefined || surplus !== undefined)
    return err('replay needs one recording and a task, as in kapacitor-lab replay web-03 --task cpu_high');
  const compare = values.get('compare')?.at(-1) ?? null;
  return ok({
    kind: 'replay',
    recording,
    task,
    compare,
    dir: values.get('dir')?.at(-1) ?? null,
    isJson: values.has('json'),
  });
}

function readFlags(line: readonly string[]): Result<Flags, string> {
  const values = new Map<string, string[]>();
  const words: string[] = [];
  for (let i = 0; i < line.length; i++) {
    const word = line[i] ?? '';
    const match = /^--?([a-z][A-Za-z-]*)(?:=(.*))?$/s.exec(word);
    if (match === null) {
      words.push(word);
      continue;
    }
    const [, name = '', attached] = match;
    const isHelp = name === 'help' || name === 'h';
    if (!isHelp && !Object.hasOwn(options, name))
      return err(`there is no option --${name}${meant(name, Object.keys(options), '--')}`);
    const isSwitch = isHelp || options[name]?.value === null;
    const value = attached ?? (isSwitch ? 'true' : line[++i]);
    if (value === undefined) return err(`--${name} needs a value: ${options[name]?.text ?? ''}`);
    if (isSwitch && value !== 'true' && value !== 'false')
      return err(`--${name} must be true or false, not ${quoted(value)}`);
    if (!isSwitch || value === 'true') values.set(name, [...(values.get(name) ?? []), value]);
  }
  return ok({ values, words });
}

function quoted(text: string): string {
  return JSON.stringify(text);
}

function meant(word: string, known: readonly string[], dashes = ''): string {
  const near = nearest(word, known);
  return near === null ? '; see kapacitor-lab help' : `; did you mean ${dashes}${near}?`;
}

/** Returns a numeric option, or undefined if it was not given. */
function wholeNumber(flags: Flags, name: string, min: number, max: number): Result<number | undefined, string> {
  const text = flags.values.get(name)?.at(-1);
  if (text === undefined) return ok(undefined);
  const value = /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= min && value <= max) return ok(value);
  return err(`--${name} must be a whole number from ${min} to ${max}, not ${quoted(text)}`);
}

function upCommand(flags: Flags): Result<Command, string> {
  const [surplus] = flags.words;
  if (surplus !== undefined) return err(`up does not take ${quoted(surplus)}; see kapacitor-lab help up`);
  const text = (name: string): string | undefined => flags.values.get(name)?.at(-1);
  const members = wholeNumber(flags, 'members', 1, 20);
  const redundancy = wholeNumber(flags, 'redundancy', 0, 20);
  const delayText = text('delay-per-member');
  const delay =
    delayText === undefined
      ? ok(undefined)
      : durationMs('--delay-per-member', delayText, { example: '2s', least: '100ms', most: '1h', bareUnit: 'ms' });
  if (!members.ok) return members;
  if (!redundancy.ok) return redundancy;
  if (!delay.ok) return delay;
  const settings: MemberSetting[] = [];
  for (const setting of flags.values.get('set') ?? []) {
    const parsed = parseMemberSetting(setting);
    if (!parsed.ok) return parsed;
    settings.push(parsed.value);
  }
  const data = dataChoice(text('data'));
  if (!data.ok) return data;
  const ui = text('ui') ?? 'browser';
  if (ui !== 'browser' && ui !== 'none') return err(`--ui must be browser or none, not ${quoted(ui)}`);
  const [engine, project, isTrusted] = [text('engine'), text('project'), flags.values.has('trust')];
  const dependent = ['trust', 'env'].find((name) => flags.values.has(name));
  if (dependent !== undefined && project === undefined) return err(`--${dependent} needs --project DIR`);
  return ok({
    kind: 'up',
    dir: text('dir') ?? null,
    members: members.value,
    isUnjoined: flags.values.has('unjoined') || undefined,
    redundancy: redundancy.value,
    delayPerMemberMs: delay.value,
    data: data.value,
    engine:
      engine === undefined ? undefined : engine === 'bundled' ? { kind: 'bundled' } : { kind: 'path', path: engine },
    settings: settings.length > 0 ? settings : undefined,
    ...(project === undefined ? {} : { project: { dir: project, isTrusted, environment: text('env') } }),
    ui,
    isJson: flags.values.has('json'),
    isDetached: flags.values.has('detach'),
    isDryRun: flags.values.has('dry-run'),
  });
}

function dataChoice(text: string | undefined): Result<DataChoice | undefined, string> {
  if (text === undefined) return ok(undefined);
  if (text === 'generator' || text === 'none' || text === 'spawn') return ok({ kind: text });
  if (/^https?:\/\/[^/]+/.test(text)) return ok({ kind: 'url', url: text });
  return err(`--data must be generator, none, spawn or the URL of an InfluxDB 1.x, not ${quoted(text)}`);
}

function statusCommand({ values, words }: Flags): Result<Command, string> {
  const dir = values.get('dir')?.at(-1) ?? null;
  if (dir !== null && words.length > 0)
    return err('status takes either a lab or a cluster; see kapacitor-lab help status');
  const cluster = words.length === 0 ? ok(null) : namedCluster('status', words);
  if (!cluster.ok) return cluster;
  return ok({
    kind: 'status',
    cluster: cluster.value,
    dir,
    isCheck: values.has('check'),
    skipVerify: values.has('skipVerify'),
    isJson: values.has('json'),
  });
}

function okToStopCommand({ values, words: [member, ...rest] }: Flags): Result<Command, string> {
  if (member === undefined || rest.length === 0)
    return err('ok-to-stop needs a member and its cluster, as in kapacitor-lab ok-to-stop kapacitor-2 prod');
  const cluster = namedCluster('ok-to-stop', rest);
  const flags = { skipVerify: values.has('skipVerify'), isJson: values.has('json') };
  return cluster.ok ? ok({ kind: 'ok-to-stop', member, cluster: cluster.value, ...flags }) : cluster;
}

function clientCommand(kind: ClientCommand['kind'], flags: Flags): Result<Command, string> {
  const given = (name: string): string => flags.values.get(name)?.at(-1) ?? '0s';
  const jitter = faultDelayMs('--jitter', given('jitter'));
  if (!jitter.ok) return jitter;
  const after = durationMs('--after', given('after'), { example: '30s', most: '1h', bareUnit: 's' });
  if (!after.ok) return after;
  if (after.value % 1_000 !== 0) return err(`--after must be whole seconds, not ${quoted(given('after'))}`);
  const seed = wholeNumber(flags, 'seed', 0, 999_999_999);
  if (!seed.ok) return seed;
  const { words } = flags;
  const command: ClientCommand = {
    kind,
    dir: flags.values.get('dir')?.at(-1) ?? null,
    isJson: flags.values.has('json'),
    words,
    isFollowing: flags.values.has('follow'),
    isOneWay: flags.values.has('one-way'),
    jitterMs: jitter.value,
    member: flags.values.get('for')?.at(-1) ?? null,
    seed: seed.value ?? null,
    afterSeconds: after.value / 1_000,
    like: flags.values.get('like')?.at(-1) ?? null,
    only: flags.values.get('only') ?? [],
    isKept: flags.values.has('keep'),
    timeout: flags.values.get('timeout')?.at(-1),
    dbrp: flags.values.get('dbrp')?.at(-1),
  };
  if (kind === 'scenario' && words.length !== 1)
    return err('scenario needs one name or file, as in kapacitor-lab scenario failover');
  if (kind === 'config' || kind === 'measure') {
    const settings = kind === 'config' ? words.slice(1) : words;
    const wrong = settings.map(readSetting).find((setting) => !setting.ok);
    if (wrong?.ok === false) return wrong;
    return words.length === 0 && kind === 'config'
      ? err('config needs a member, as in kapacitor-lab config kapacitor-2 alert.redundancy=2')
      : ok(command);
  }
  if (kind === 'align') {
    return words.length === 1 && command.like !== null
      ? ok(command)
      : err('align needs two members, as in kapacitor-lab align kapacitor-3 --like kapacitor-1');
  }
  // Reject invalid arguments before contacting a lab. Member names can't be checked yet, because only the lab knows
  // them.
  const calls = callsOf(command);
  if (!calls.ok) return calls;
  const surplus = kind === 'logs' ? words[1] : words[0];
  if (surplus !== undefined && !['fault', 'data', 'inbox', 'mark', 'scenario', 'save'].includes(kind))
    return err(`${kind} does not take ${quoted(surplus)}; see kapacitor-lab help ${kind}`);
  return ok(command);
}

function callsOf(command: ClientCommand): Result<unknown, string> {
  switch (command.kind) {
    case 'fault':
      return faultCalls(command, { links: [], members: [], faults: [] });
    case 'data':
      return dataCalls(command, () => ok(''));
    case 'inbox':
      return readsInbox(command.words) ? inboxSearch(command.words, command.timeout) : inboxCall(command.words);
    case 'mark':
      return markCall(command.words, 0);
    default:
      return ok(undefined);
  }
}

function importCommand({ values, words }: Flags): Result<Command, string> {
  const skipVerify = values.has('skipVerify');
  const text = (name: string): string | undefined => values.get(name)?.at(-1);
  const from = text('from');
  const to = text('to');
  if (words[0] !== undefined) return err(`import does not take ${quoted(words[0])}; see kapacitor-lab help import`);
  if (from === undefined) return err('import needs a cluster, as in kapacitor-lab import --from http://localhost:9092');
  if (to !== undefined && values.has('dir'))
    return err('import takes --dir DIR (into that lab) or --to ADDRESS (into that member), not both');
  const source = namedCluster('--from', [from]);
  if (!source.ok) return source;
  const target = to === undefined ? ok(null) : importTarget(to, skipVerify);
  if (!target.ok) return target;
  return ok({
    kind: 'import',
    from: source.value,
    skipVerify,
    to: target.value,
    dir: text('dir') ?? null,
    replaces: values.has('replace'),
    isJson: values.has('json'),
  });
}

/** Members don't share their tasks, and an import fills only one, so it takes no whole cluster. */
function importTarget(text: string, skipVerify: boolean): Result<KapacitorApi, string> {
  const named = namedCluster('--to', [text]);
  if (!named.ok) return named;
  const [address, other] = 'addresses' in named.value ? named.value.addresses : [];
  if (address === undefined || other !== undefined)
    return err('import fills one member, so --to must be one address, as in http://localhost:9092');
  const { url, user, password } = address;
  const headers = loginHeaders({ login: user === null ? 'none' : 'password', user }, { password });
  return KapacitorApi.at(url, { skipVerify, headers });
}

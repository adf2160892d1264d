/** Parses the commands of `kapacitor-lab` that work on script files and project folders. Has no side effects. */
import { parsePlace, type Place } from '../../member/base/dbrp-statement.ts';
import { resolve } from 'node:path';
import { err, ok, type Result } from '../../member/base/result.ts';
import { nearest } from '../../member/config/nearest.ts';
import { givenInflux } from '../connections/influx-access.ts';
import { isRuleId, ruleId, type RuleId } from '../contract/shipped-rules.ts';
import { namedCluster, type NamedCluster } from './cluster-argument.ts';
import { durationMs } from './duration-argument.ts';

/** A command that one of the member's helper programs carries out on its own. */
export interface HelperCommand {
  readonly kind: 'helper';
  readonly program: 'scriptTests' | 'scriptFiles';
  readonly words: readonly string[];
}

export interface BacktestCommand {
  readonly kind: 'backtest';
  /** A script, or a project's folder. */
  readonly script: string;
  readonly environment?: string | undefined;
  /** Undefined if the environment's file must name it. */
  readonly influx: string | undefined;
  readonly lastMs: number;
  /** Null for now. */
  readonly untilMs: number | null;
  /** A folder, a file or a cluster. Only the disk can tell which. */
  readonly against: string | null;
  readonly dbrps: { readonly db: string; readonly rp: string }[];
  readonly skipVerify: boolean;
  readonly isMarkdown: boolean;
  readonly isJson: boolean;
}

export interface ProjectCommand {
  readonly kind: 'project' | 'export';
  /** The lab's folder. */
  readonly dir: string | null;
  readonly folder: string | null;
  readonly isTrusted: boolean;
  readonly environment?: string | undefined;
  readonly closes: boolean;
  /** For `export`: the cluster to read instead of a lab. */
  readonly from: NamedCluster | null;
  /** For `export`: the older way to name a connection. It takes no login from the environment. */
  readonly connection: string | null;
  readonly skipVerify: boolean;
  readonly isForOriginal: boolean;
  readonly isJson: boolean;
}

interface InitCommand {
  readonly kind: 'init';
  readonly folder: string;
  readonly isJson: boolean;
}

export interface RulesCommand {
  readonly kind: 'rules';
  readonly action: 'list' | 'add' | 'diff';
  readonly rules: readonly RuleId[];
  readonly place: Place | undefined;
  readonly folder: string;
  readonly isJson: boolean;
}

export type ScriptCommand = InitCommand | RulesCommand | HelperCommand | BacktestCommand | ProjectCommand;

interface Flags {
  readonly values: ReadonlyMap<string, readonly string[]>;
  readonly words: readonly string[];
}

type Environment = Readonly<Record<string, string | undefined>>;

const names = ['init', 'rules', 'test', 'check', 'fmt', 'lsp', 'backtest', 'project', 'export'] as const;
type Name = (typeof names)[number];

export const isScriptCommand = (name: string): name is Name => names.some((known) => known === name);

export function scriptCommand(name: Name, flags: Flags, environment: Environment): Result<ScriptCommand, string> {
  const { values, words } = flags;
  const original = values.get('for')?.at(-1);
  if (original !== undefined && original !== '1.5' && original !== '1.8')
    return err(`--for must be 1.5 or 1.8, not ${JSON.stringify(original)}`);
  if (words.includes('')) return err(`${name} got an empty path; write . for the current folder`);
  if (name === 'rules') return rulesCommand(flags);
  const most = name === 'lsp' ? 0 : name === 'check' || name === 'fmt' ? Infinity : 1;
  const surplus = JSON.stringify(words[most]);
  if (words.length > most)
    return err(
      name === 'test'
        ? `test takes only one folder; remove ${surplus}`
        : `${name} does not take ${surplus}; see kapacitor-lab help ${name}`,
    );
  if (values.has('update') && values.has('watch')) return err('test takes either --update or --watch');
  if (name === 'init') return ok({ kind: name, folder: words[0] ?? '.', isJson: values.has('json') });
  if (name === 'backtest') return backtestCommand(flags, environment);
  if (name === 'project' || name === 'export') return projectCommand(name, flags);
  const options = [...values].map(([option, given]) =>
    ['for', 'junit', 'env'].includes(option) ? `--${option}=${given.at(-1)}` : `--${option}`,
  );
  const paths = ['--', ...(words.length === 0 ? ['.'] : words)];
  return ok(
    name === 'test'
      ? { kind: 'helper', program: 'scriptTests', words: [...options, ...paths] }
      : { kind: 'helper', program: 'scriptFiles', words: [name, ...options, ...paths] },
  );
}

function rulesCommand({ values, words: [action, ...given] }: Flags): Result<ScriptCommand, string> {
  const isAdding = action === 'add' && given.length > 0;
  if (!isAdding && action !== undefined && action !== 'diff')
    return err('write it as kapacitor-lab rules, as kapacitor-lab rules add disk_full, or as kapacitor-lab rules diff');
  const dbrp = values.get('dbrp')?.at(-1);
  if (dbrp !== undefined && !isAdding) return err('--dbrp applies only to kapacitor-lab rules add');
  const place = dbrp === undefined ? ok(undefined) : dbrpArgument(dbrp);
  if (!place.ok) return place;
  const unknown = given.find((word) => !isRuleId(word));
  if (unknown !== undefined) {
    const near = nearest(unknown, ruleId.options);
    const help = near === null ? 'kapacitor-lab rules lists them' : `did you mean ${near}?`;
    return err(`there is no rule ${JSON.stringify(unknown)}; ${help}`);
  }
  const [rules, folder] = [[...new Set(given.filter(isRuleId))], values.get('project')?.at(-1) || '.'];
  return ok({ kind: 'rules', action: action ?? 'list', rules, place: place.value, folder, isJson: values.has('json') });
}

function projectCommand(
  kind: ProjectCommand['kind'],
  { values, words: [folder] }: Flags,
): Result<ScriptCommand, string> {
  if (kind === 'export' && folder === undefined)
    return err('export needs a folder, as in kapacitor-lab export alert-rules');
  if (values.has('from') && (values.has('connection') || values.has('dir')))
    return err('export reads one cluster or one lab; choose one');
  if (values.has('close') && (folder !== undefined || values.has('trust')))
    return err('project --close takes no folder and no --trust');
  if (values.has('close') && values.has('env')) return err('project --close takes no --env');
  const from = values.has('from') ? namedCluster('--from', values.get('from')?.slice(-1) ?? []) : ok(null);
  if (!from.ok) return from;
  return ok({
    kind,
    dir: values.get('dir')?.at(-1) ?? null,
    folder: folder === undefined ? null : resolve(folder),
    isTrusted: values.has('trust'),
    environment: values.get('env')?.at(-1),
    closes: values.has('close'),
    connection: values.get('connection')?.at(-1) ?? null,
    from: from.value,
    skipVerify: values.has('skipVerify'),
    isForOriginal: values.has('for'),
    isJson: values.has('json'),
  });
}

export function dbrpArgument(text: string): Result<BacktestCommand['dbrps'][number], string> {
  const place = parsePlace(text);
  return place === undefined
    ? err('--dbrp must be a database and a retention policy, as in telegraf.autogen')
    : ok(place);
}

function backtestCommand({ values, words: [script] }: Flags, environment: Environment): Result<ScriptCommand, string> {
  const text = (name: string): string | undefined => values.get(name)?.at(-1);
  const influx = givenInflux(text('influx'), environment);
  if (!influx.ok) return influx;
  if (script === undefined || (influx.value === undefined && !values.has('env')))
    return err(
      'backtest needs a script and InfluxDB, as in kapacitor-lab backtest cpu.tick --influx http://localhost:8086 --last 30d',
    );
  if (values.has('markdown') && values.has('json')) return err('choose --markdown or --json, not both');
  const last = durationMs('--last', text('last') ?? '7d', { example: '12h or 30d', least: '1s' });
  if (!last.ok) return last;
  const until = text('until');
  if (until !== undefined && !(/^\d{4}-\d\d-\d\d/.test(until) && Number.isFinite(Date.parse(until))))
    return err(`--until must be a time such as 2026-03-02T10:00:00Z, not ${JSON.stringify(until)}`);
  const places = (values.get('dbrp') ?? []).map(dbrpArgument);
  const wrong = places.find((place) => !place.ok);
  if (wrong?.ok === false) return wrong;
  return ok({
    kind: 'backtest',
    script,
    environment: text('env'),
    influx: influx.value,
    lastMs: last.value,
    untilMs: until === undefined ? null : Date.parse(until),
    against: text('against') ?? null,
    dbrps: places.flatMap((place) => (place.ok ? place.value : [])),
    skipVerify: values.has('skipVerify'),
    isMarkdown: values.has('markdown'),
    isJson: values.has('json'),
  });
}

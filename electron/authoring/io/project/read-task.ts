/** Reads a project's tasks and templates, and refuses what a member would refuse. */
import { withPlace } from '../../../../member/base/rules/dbrp-statement.ts';
import { isErrorOf } from '../../../../member/base/errors/error-words.ts';
import { ownOf } from '../../../../member/base/values/own-members.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { inlineTopicName } from '../../../../member/base/rules/script-topic.ts';
import { isWireObject, plainJson, type WireObject, type WireValue } from '../../../../member/base/values/wire-value.ts';
import { nearest } from '../../../../member/base/text/nearest.ts';
import type { KnownOutline } from '../../../../member/health/routes/outline.ts';
import { findProblems } from '../../check/check-script.ts';
import type { CheckOptions } from '../../../../member/pipeline/check/finding.ts';
import { offsetOf } from '../../../../member/pipeline/check/script-text.ts';
import { definePipeline } from '../../../../member/pipeline/define.ts';
import type { PipelineDefinition } from '../../../../member/pipeline/definition.ts';
import { defaultPlace, type Dbrp } from '../../../../member/pipeline/task-types.ts';
import { AlertNode } from '../../../../member/pipeline/nodes/alert/alert.ts';
import { inlineSpecs } from '../../../../member/handlers/routes/inline-specs.ts';
import { outlineOfDefinition } from '../../../../member/pipeline/outline/outline.ts';
import { FromNode } from '../../../../member/pipeline/nodes/from.ts';
import { defineWithStandIns, type Compiled } from '../../../../member/pipeline/outline/stand-ins.ts';
import { queriedPlaces } from '../../../../member/pipeline/nodes/query/queried-places.ts';
import { createTask } from '../../../../member/tasks/change-task.ts';
import { createTemplate } from '../../../../member/tasks/change-template.ts';
import { jsonVars, varCompiler } from '../../../../member/tasks/json-vars.ts';
import { taskDefinition, taskKeys } from '../../../../member/tasks/load/definition.ts';
import { hasUnsetVars } from '../../../../member/tasks/outline-task.ts';
import { readVars, wireVars } from '../../../../member/tasks/task-vars.ts';
import { memberPatterns, type Environment } from './project-settings.ts';
import { handlerRefusal } from './read-handler.ts';
import {
  broken,
  documentOf,
  fileOf,
  findingIn,
  idOf,
  isScript,
  partlyRead,
  skippedParts,
  stemOf,
  type CheckedFile,
  type FileFinding,
  type Source,
} from './source-file.ts';
import { valueTraps, varTraps } from './value-traps.ts';

const emptyMember = { tasks: new Map(), templates: new Map() };
const context = { language: { ...varCompiler, define: definePipeline }, nowNs: 0n, newId: () => '' };

/** A project's tasks and templates by their paths and IDs. */
export class Scripts {
  readonly templates: readonly Source[];
  readonly tasks: readonly Source[];
  private readonly byPath: ReadonlyMap<string, Source>;
  private readonly known = new Map<Source, Map<string, Compiled>>();

  /** Outside `templates/`, a script with unset variables is a template if a task's file names it. */
  constructor(sources: readonly Source[]) {
    const documents = sources.filter((source) => source.kind === 'task' && !isScript(source)).map(settingsIn);
    const named = new Set(documents.map((settings) => (settings.ok ? settings.value['template-id'] : undefined)));
    const all = sources.map((source): Source => {
      const isTemplate =
        source.kind === 'task' && named.has(idOf(source.path)) && isScript(source) && hasUnsetVars(source.text);
      return isTemplate ? { ...source, kind: 'template' } : source;
    });
    this.templates = all.filter(({ kind }) => kind === 'template');
    this.tasks = all.filter(({ kind }) => kind === 'task');
    this.byPath = new Map(this.tasks.map((source) => [source.path, source]));
  }

  /** As in `[load]`, `cpu.yaml` may name a template, or set the variables and databases of `cpu.tick`. */
  partsOf(source: Source): Result<TaskParts, string> {
    const beside = (ending: string): Source | undefined => this.byPath.get(`${stemOf(source.path)}.${ending}`);
    const file = isScript(source) ? (beside('yaml') ?? beside('yml') ?? beside('json')) : source;
    const settings = file === undefined ? ok<WireObject>({}) : settingsIn(file);
    if (!settings.ok) return err(file === source ? settings.error : `${file?.path ?? ''}: ${settings.error}`);
    const id = settings.value['template-id'];
    const hasTemplate = typeof id === 'string' && id !== '';
    const script = hasTemplate ? this.templateNear(id, source.path) : beside('tick');
    if (script !== undefined) return ok({ script, settings: settings.value });
    return err(`there is no ${hasTemplate ? `templates/${id}` : stemOf(source.path)}.tick`);
  }

  /** Several checks need each task's pipeline, and compiling takes most of their time. Null compiles it as a template. */
  compiled(script: Source, json: WireObject | null): Compiled {
    const own = this.known.get(script) ?? new Map<string, Compiled>();
    const key = JSON.stringify(json, (_, value: unknown) => (typeof value === 'bigint' ? [`${value}`] : value));
    const vars = json === null ? undefined : jsonVars(json);
    const compiled =
      own.get(key) ?? defineWithStandIns(script.text, vars?.ok ? { vars: vars.value } : { isTemplate: true });
    this.known.set(script, own.set(key, compiled));
    return compiled;
  }

  /** Tests and checks allow several templates with one ID. The one that shares the most folders with the task counts. */
  private templateNear(id: string, path: string): Source | undefined {
    const folders = path.split('/');
    const shared = (other: Source): number => other.path.split('/').findIndex((part, at) => part !== folders[at]);
    return this.templates.filter((one) => idOf(one.path) === id).toSorted((a, b) => shared(b) - shared(a))[0];
  }
}

interface TaskParts {
  readonly script: Source;
  readonly settings: WireObject;
}

function settingsIn(source: Source): Result<WireObject, string> {
  const document = documentOf(source);
  if (!document.ok) return document;
  const settings = taskDefinition(document.value);
  if (!settings.ok) return settings;
  const { members } = settings.value;
  const problem = members === undefined ? undefined : memberPatterns.safeParse(members).error?.issues[0]?.message;
  if (problem !== undefined) return err(`members ${problem}`);
  const entries = isWireObject(document.value) ? Object.entries(document.value) : [];
  const [, status = 'enabled'] = entries.find(([key]) => key.toLowerCase() === 'status') ?? [];
  return status === 'enabled' || status === 'disabled'
    ? ok({ ...settings.value, status })
    : err('status must be enabled or disabled');
}

export function readTemplate(source: Source, options: CheckOptions): CheckedFile {
  const { path, text: script } = source;
  if (script.trim() === '') return broken(source, 'the file is empty');
  const { defined, standIns } = defineWithStandIns(script, { isTemplate: true });
  const body = { id: idOf(path), type: defined.ok ? defined.value.type : 'stream', script };
  const made = defined.ok && standIns.length === 0 ? createTemplate(emptyMember, body, context) : ok(null);
  return fileOf(source, { name: { kind: 'template', id: body.id, topic: null }, body }, [
    ...(made.ok ? [] : [findingIn(source, made.error.message)]),
    ...findProblems(script, { ...options, isTemplate: true }),
    ...valueTraps(source),
  ]);
}

/** The variables that a task's script declares. Undefined if it has an error or a UDF. */
export function declaredBy(script: string): PipelineDefinition['declaredVars'] | undefined {
  const defined = definePipeline(script, { isTemplate: true });
  return defined.ok ? defined.value.declaredVars : undefined;
}

/** An environment may give a value without its type, which then comes from the script. */
export function environmentVars(id: string, script: string, { vars, tasks }: Environment): WireObject {
  const own = ownOf(tasks, id)?.vars ?? {};
  if (Object.keys({ ...vars, ...own }).length === 0) return {};
  const { defined } = defineWithStandIns(script, { isTemplate: true });
  const declared = defined.ok ? defined.value.declaredVars : undefined;
  const shared = Object.entries(vars).filter(([name]) => declared?.has(name) === true);
  const typed = (type: string, value: WireValue): WireValue => {
    if (isWireObject(value)) return value;
    return { type, value: Array.isArray(value) ? value.map((one) => typed('string', one)) : value };
  };
  const given = [...shared, ...Object.entries(own).filter(([name]) => declared?.has(name) === true)];
  return Object.fromEntries(given.map(([name, value]) => [name, typed(declared?.get(name)?.type ?? '', value)]));
}

export interface CompiledTask {
  readonly id: string;
  readonly definition: PipelineDefinition;
  /** See `Compiled`. */
  readonly standIns: readonly string[];
  readonly dbrps: readonly Dbrp[];
  readonly isEnabled: boolean;
  /** The patterns of the members that run it. Undefined if all do. */
  readonly members: readonly string[] | undefined;
}

/** All tasks, without checking the scripts. Undefined stands for a task that can't be read. */
export function compiledTasks(scripts: Scripts, environment: Environment): readonly (CompiledTask | undefined)[] {
  return Array.from(new Map(scripts.tasks.map((one) => [idOf(one.path), one])), ([id, source]) => {
    const parts = scripts.partsOf(source);
    if (!parts.ok) return undefined;
    const { script, settings } = parts.value;
    const { json, vars } = varsOf(id, parts.value, environment);
    if (!vars.ok) return undefined;
    const { defined, standIns } = scripts.compiled(script, json);
    if (!defined.ok) return undefined;
    return {
      id,
      definition: defined.value,
      standIns,
      dbrps: placesOf(settings, defined.value),
      isEnabled: settings['status'] !== 'disabled',
      members: membersOf(id, settings, environment),
    };
  });
}

/** Undefined if a task can't be read. */
export function outlinesOf(scripts: Scripts, environment: Environment): readonly KnownOutline[] | undefined {
  const tasks = compiledTasks(scripts, environment);
  return tasks.every((task) => task !== undefined)
    ? tasks.map(({ id, definition, standIns }) => outlineOfDefinition(id, definition, standIns))
    : undefined;
}

const givenPlaces = (settings: WireObject) => (settings['dbrps'] ?? []) as unknown as readonly Dbrp[];

function placesOf(settings: WireObject, definition: PipelineDefinition | undefined): readonly Dbrp[] {
  const places = [definition?.dbrps ?? [], givenPlaces(settings), queriedPlaces(definition?.nodes ?? [])];
  return places.find(({ length }) => length > 0) ?? [defaultPlace];
}

const membersOf = (id: string, settings: WireObject, { tasks }: Environment): string[] | undefined =>
  ownOf(tasks, id)?.members ?? memberPatterns.safeParse(settings['members']).data;

function varsOf(id: string, { script, settings }: TaskParts, environment: Environment) {
  const own = isWireObject(settings['vars']) ? settings['vars'] : {};
  const overrides = environmentVars(id, script.text, environment);
  const read = readVars({ ...own, ...overrides });
  // This is the form in which members show them.
  const json = read.ok ? wireVars(read.value) : {};
  return { own, overridden: Object.keys(overrides), json, vars: read.ok ? jsonVars(json) : read };
}

export function readTask(
  source: Source,
  scripts: Scripts,
  environment: Environment,
  options: CheckOptions,
): CheckedFile {
  const parts = scripts.partsOf(source);
  if (!parts.ok) return broken(source, parts.error);
  const { script, settings } = parts.value;
  if (script.text.trim() === '')
    return broken(source, script === source ? 'the file is empty' : `${script.path} is empty`);
  const id = idOf(source.path);
  const { own, overridden, json, vars } = varsOf(id, parts.value, environment);
  if (!vars.ok) return broken(source, vars.error);
  const compiled = scripts.compiled(script, json);
  const { defined, standIns } = compiled;
  const named = placesOf(settings, defined.ok ? defined.value : undefined);
  const guessesDatabase = named[0] === defaultPlace;
  const dbrps = guessesDatabase && defined.ok ? [guessedPlace(defined.value, environment)] : named;
  const members = membersOf(id, settings, environment);
  const isCluster = options.isCluster === true && fitsSeveral(members);
  const type = defined.ok ? defined.value.type : 'stream';
  // A query names its database itself, and a template's script is shared.
  const deployed = type === 'stream' && script.kind !== 'template' ? inPlace(script.text, dbrps, environment) : {};
  const body = {
    id,
    'template-id': settings['template-id'] ?? '',
    type,
    dbrps,
    script: script.text,
    status: settings['status'] ?? 'enabled',
    ...deployed,
  };
  const inScript = [
    ...findProblems(script.text, { ...options, isCluster, vars: vars.value, dbrps }, compiled).map(withTemplateAdvice),
    ...(defined.ok ? inlineRefusals(script.text, defined.value) : []),
  ];
  const isDeclared = defined.ok && defined.value.dbrps.length > 0;
  const sentPlaces = (isDeclared ? givenPlaces(settings) : dbrps).map(({ db, rp }) => ({ db, rp }));
  const sent = { id, script: script.text, vars: json, dbrps: sentPlaces };
  const known = { ...context, language: { ...varCompiler, define: () => defined } };
  const made = defined.ok && standIns.length === 0 ? createTask(emptyMember, sent, known, true) : ok(null);
  const findings = [
    ...(made.ok ? [] : [findingIn(source, made.error.message)]),
    ...(script === source ? inScript : inSettings(source, script, inScript, Object.keys(own), scripts)),
    ...(isScript(source) && script !== source ? [findingIn(source, unused(script), 'note', partlyRead)] : []),
    ...valueTraps(source, script === source ? [] : varTraps(own)),
  ];
  return {
    ...fileOf(source, { name: { kind: 'task', id, topic: null }, body: { ...body, vars: plainJson(json) } }, findings),
    ...(members === undefined ? {} : { members }),
    ...(overridden.length > 0 && { environmentVars: overridden }),
    guessesDatabase,
  };
}

/** Whether a task with these `members` may run on more than one. */
export const fitsSeveral = (members: readonly string[] = ['*']): boolean =>
  members.length > 1 || members.some((pattern) => /[*?[]/.test(pattern));

/** The environment's database, unless a `from()` asks for another. */
function guessedPlace({ type, nodes }: PipelineDefinition, { dbrp }: Environment): Dbrp {
  if (dbrp === undefined || type !== 'stream') return defaultPlace;
  const reads = ({ database, retentionPolicy }: FromNode): boolean =>
    [dbrp.db, ''].includes(database) && [dbrp.rp, ''].includes(retentionPolicy);
  return nodes.filter((node) => node instanceof FromNode).every(reads) ? dbrp : defaultPlace;
}

/** The script and the databases of a task, if the environment gives it another database. */
function inPlace(text: string, dbrps: readonly Dbrp[], { dbrp }: Environment) {
  const script = withPlace(text, dbrp);
  if (dbrp === undefined || script === text) return {};
  return { script, dbrps: dbrps.map((one) => (one.db === defaultPlace.db && one.rp === defaultPlace.rp ? dbrp : one)) };
}

const unused = (template: Source): string => `This script is not used, because the task's file names ${template.path}.`;

function withTemplateAdvice(finding: FileFinding): FileFinding {
  if (!isErrorOf('unset-var', finding.message)) return finding;
  return {
    ...finding,
    message: `${finding.message} Give it one. If this script is a template, move it to templates/.`,
  };
}

/** A member checks a script's own handlers when it starts the task. */
function inlineRefusals(script: string, { nodes, places }: PipelineDefinition): readonly FileFinding[] {
  return nodes.flatMap((node) => {
    const specs = node instanceof AlertNode ? inlineSpecs(node.handlers, [], inlineTopicName('task', 'node')) : [];
    const { line = 1, char = 1 } = places.get(node.name) ?? {};
    const from = offsetOf(script, line, char);
    const refusals = specs.flatMap((spec) => handlerRefusal(spec) ?? []);
    return refusals.map((message) => ({ severity: 'error', rule: 'error', from, to: from + 1, message }) as const);
  });
}

/** The findings for a task's document. A script of the same name reports its own warnings. */
function inSettings(
  source: Source,
  script: Source,
  inScript: readonly FileFinding[],
  given: readonly string[],
  scripts: Scripts,
): readonly FileFinding[] {
  const foreign = inScript
    .filter(({ severity }) => severity === 'error' || script.kind === 'template')
    .map(({ severity, rule, message, asksFor, unhandledTopic }) => {
      const text = script.kind === 'template' ? message.replace(/ If this script is a template.*/, '') : message;
      return {
        ...findingIn(source, text.replace(/ at line \d+, column \d+/, ''), severity, rule),
        message: `${script.path}: ${text}`,
        asksFor,
        unhandledTopic,
        scriptPath: script.path,
      };
    });
  const asTemplate = given.length === 0 ? undefined : scripts.compiled(script, null);
  const declared =
    asTemplate?.defined.ok && asTemplate.standIns.length === 0 ? asTemplate.defined.value.declaredVars : undefined;
  const unknown = given.filter((name) => declared?.has(name) === false);
  return [
    ...foreign,
    ...unknown.map((name) => findingIn(source, unknownVar(name, script.path, declared), 'warning', 'unknown-var')),
    ...skippedParts(source, [...taskKeys, 'status']),
  ];
}

export function unknownVar(name: string, script: string, declared: ReturnType<typeof declaredBy>): string {
  const names = [...(declared?.keys() ?? [])];
  const meant = nearest(name, names) ?? names.find((other) => name.startsWith(other) || other.startsWith(name));
  return `The var "${name}" has no effect, because ${script} has none of that name.${meant === undefined ? '' : ` Did you mean ${meant}?`}`;
}

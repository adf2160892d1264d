/**
 * Reads a project folder (projects.md). Unlike `[load]`, it doesn't stop at the first broken file: every file gets its
 * own definition or its own findings.
 */
import fs from 'node:fs';
import { posix } from 'node:path';
import type { IgnoredFile, Project, ProjectFile, ProjectRequest } from '../../../../member/api/project.ts';
import { namedTask } from '../../../../member/base/rules/rule-name.ts';
import { conflictIn } from '../../../../member/base/files/text-checks.ts';
import type { CheckOptions } from '../../../../member/pipeline/check/finding.ts';
import { isProjectTest, readProjectTest } from '../../script-tests/project-test.ts';
import { readScriptTest } from '../../script-tests/script-test.ts';
import { noEnvironment, readEnvironment, type Environment } from './project-settings.ts';
import { projectSources, type ListOptions } from './project-sources.ts';
import { readSilenceFile } from './read-silence.ts';
import { readHandler, withUnhandledTargets } from './read-handler.ts';
import { RouteTraps, withForeignSecrets } from './route-traps.ts';
import {
  compiledTasks,
  declaredBy,
  environmentVars,
  outlinesOf,
  readTask,
  readTemplate,
  Scripts,
  unknownVar,
} from './read-task.ts';
import { withSideloadTraps } from './sideload-traps.ts';
import {
  broken,
  fileOf,
  findingIn,
  idOf,
  isScript,
  skippedParts,
  stemOf,
  withFindings,
  type CheckedFile,
  type FileFinding,
  type Source,
} from './source-file.ts';
import { valueTraps, varTraps, type Trap } from './value-traps.ts';
import { writtenBackTraps } from './written-back-traps.ts';

export interface ReadOptions
  extends Pick<CheckOptions, 'isCluster' | 'sharesHandlers' | 'original'>, ProjectRequest, ListOptions {
  /** The names and types in the data of a script's tests. Null stands for all tests. */
  readonly namesOf?: (script: string | null, tests: readonly ProjectFile[]) => CheckOptions['names'];
  /** Tasks, templates and environments for which this is false are left out. With it, two scripts may have one ID. */
  readonly isWanted?: (path: string) => boolean;
  readonly onProgress?: (text: string) => void;
}

/** @throws if the folder can't be read, or lacks the environment. */
export function readProject(dir: string, options: ReadOptions = {}): Project<CheckedFile> {
  const { sources, environments, settings, others, ignored, data } = projectSources(dir, options);
  const { prune, version, 'share-script-handlers': sharesHandlers } = settings;
  const names = environments.map(({ path }) => idOf(path));
  const chosen = chosenOf(environments, options.environment);
  const overlay = chosen[0] && readEnvironment(chosen[0]);
  const environment = overlay?.ok === true ? overlay.value : noEnvironment;
  const of = (kind: ProjectFile['kind']): readonly Source[] => sources.filter((source) => source.kind === kind);
  const dataStamp = stampOf(dir, data);
  const tests = of('test').map((source) => readTest(source, (uses) => stampOf(dir, uses) + dataStamp));
  const handlers = of('handler').map((source) => readHandler(source, environment, options));
  const knowsHandlers = handlers.length > 0 && handlers.every(({ definition }) => definition !== null);
  const handled: Pick<CheckOptions, 'handledTopics'> = knowsHandlers
    ? { handledTopics: handlers.map(({ definition }) => definition?.name.topic ?? '') }
    : {};
  const checkOf = ({ path }: Source): CheckOptions => {
    const tested = options.namesOf?.(path, tests);
    return { sharesHandlers, ...options, ...handled, isFile: true, ...(tested && { names: tested }) };
  };
  const isWanted = ({ path }: Source): boolean => options.isWanted?.(path) ?? true;
  const scripts = new Scripts(sources);
  const routesWith = (overlay: Environment, read: readonly CheckedFile[]): RouteTraps =>
    new RouteTraps({
      outlines: () => outlinesOf(scripts, overlay),
      handlers: read,
      scripts: [...scripts.templates, ...scripts.tasks].map(({ text }) => text),
      tested: () => options.namesOf?.(null, tests),
    });
  const routes = routesWith(environment, handlers);
  const isOverlaid = ({ definition }: CheckedFile): boolean =>
    chosen.length === 0 &&
    environments.some(({ text }) => text.includes(`${definition?.name.topic}/${definition?.name.id}`));
  const checkHandler = (file: CheckedFile): CheckedFile =>
    routes.withHandlerTraps(withUnhandledTargets(file, handled.handledTopics), isOverlaid(file));
  const withWrittenBackTraps = writtenBackTraps(options.isCluster === true ? compiledTasks(scripts, environment) : []);
  const files = [
    ...scripts.templates.filter(isWanted).map((source) => readTemplate(source, checkOf(source))),
    ...scripts.tasks
      .filter(isWanted)
      .map((source, at, { length }) => {
        options.onProgress?.(`Checked ${at} of ${length} tasks`);
        return routes.withTaskTraps(readTask(source, scripts, environment, checkOf(source)));
      })
      .map((file) => withWrittenBackTraps(withSideloadTraps(dir, file))),
    ...handlers.map((file) => (isWanted(file) ? checkHandler(file) : file)),
    ...readWindows(of('silence').filter(isWanted), scripts),
    ...tests,
    ...(chosen.length > 0 ? chosen : environments)
      .filter(isWanted)
      .map((source) => withForeignSecrets(checkEnvironment(source, scripts, handlers), names))
      .map((file) =>
        chosen.length > 0 ? file : withFindings(file, addedTraps(file, handlers, checkHandler, routesWith)),
      ),
    ...others,
  ];
  return {
    files: withoutDuplicates(files, options.isWanted === undefined),
    ignored: ignored.map((one) =>
      one.isDisabled === true && isLive(one, scripts, handlers) ? { ...one, isDisabled: false } : one,
    ),
    prune,
    isVersion1: version === 1,
    id: settings.id,
    environments: names,
    requiresTrial: settings.trial === 'required',
    sharesHandlers,
    influx: environment.influx,
  };
}

function isLive({ defines }: IgnoredFile, scripts: Scripts, handlers: readonly CheckedFile[]): boolean {
  return defines?.isHandler === true
    ? handlers.some(({ definition }) => definition?.name.id === defines.id)
    : scripts.tasks.some(({ path }) => idOf(path) === defines?.id);
}

function chosenOf(environments: readonly Source[], name: string | undefined): readonly Source[] {
  const chosen = environments.filter(({ path }) => idOf(path) === name);
  if (name !== undefined && chosen.length !== 1) {
    const known = environments.map(({ path }) => posix.basename(path)).join(', ') || 'none';
    throw new Error(`there must be exactly one file environments/${name}.yaml; the project has ${known}`);
  }
  return chosen;
}

function stampOf(dir: string, paths: readonly string[]): string {
  const found = paths.map((path) => fs.statSync(`${dir}/${path}`, { throwIfNoEntry: false }));
  return `${found.length} ${found.reduce((sum, one) => sum + (one === undefined ? 0 : one.size + (one.ctimeMs % 1e9)), 0)};`;
}

function readTest(source: Source, stamp: (uses: readonly string[]) => string): CheckedFile {
  const conflict = conflictIn(source.text);
  if (conflict !== undefined) return broken(source, `line ${conflict.line}: ${conflict.message}`);
  const test = isProjectTest(source.text) ? readProjectTest(source.text) : readScriptTest(source.text);
  if (!test.ok) return broken(source, test.error);
  const { value } = test;
  const names =
    'script' in value ? [value.script, ...value.data] : [...value.data, ...Object.values(value.answers).flat()];
  const uses = names.map((name) => posix.join(posix.dirname(source.path), name));
  return {
    ...fileOf(source, null, []),
    uses,
    stamp: stamp(uses),
    ...('script' in value ? {} : { testsProject: true }),
  };
}

/** Finds the names in an environment that fit nothing, and the values that break a task or a handler. */
function checkEnvironment(source: Source, scripts: Scripts, handlers: readonly CheckedFile[]): CheckedFile {
  const environment = readEnvironment(source);
  if (!environment.ok) return broken(source, environment.error);
  const problems = [...taskProblems(environment.value, scripts), ...handlerProblems(environment.value, handlers)];
  const findings = problems.map((problem) => findingIn(source, problem));
  const all = [
    ...findings,
    ...skippedParts(source),
    ...valueTraps(source, environmentTraps(environment.value, scripts)),
  ];
  return fileOf(source, null, [...new Map(all.map((finding) => [finding.message, finding])).values()]);
}

/** The warnings that the handlers get only with this environment. */
function addedTraps(
  source: Source,
  handlers: readonly CheckedFile[],
  check: (file: CheckedFile) => CheckedFile,
  routesWith: (overlay: Environment, read: readonly CheckedFile[]) => RouteTraps,
): readonly FileFinding[] {
  const environment = readEnvironment(source);
  if (!environment.ok) return [];
  const read = handlers.map((file) => readHandler(file, environment.value, {}));
  const routes = routesWith(environment.value, read);
  return read.flatMap((file, at) => {
    const name = `${file.definition?.name.topic}/${file.definition?.name.id}`;
    const usual = check(handlers[at] ?? file).findings.map(({ message }) => message);
    return routes
      .withHandlerTraps(file)
      .findings.slice(file.findings.length)
      .filter(({ severity, message }) => severity === 'warning' && !usual.includes(message))
      .map(({ rule, message }) => findingIn(source, `"${name}": ${message}`, 'warning', rule));
  });
}

/** Only the scripts know the types of an environment's vars. */
function environmentTraps(environment: Environment, scripts: Scripts): readonly Trap[] {
  return scripts.tasks.flatMap((source) => {
    const parts = scripts.partsOf(source);
    return parts.ok ? varTraps(environmentVars(idOf(source.path), parts.value.script.text, environment)) : [];
  });
}

function* taskProblems(environment: Environment, scripts: Scripts): Generator<string> {
  const [unusedTasks, unusedVars] = [new Set(Object.keys(environment.tasks)), new Set(Object.keys(environment.vars))];
  const shared = [...unusedVars];
  for (const source of scripts.tasks) {
    const id = idOf(source.path);
    const own = Object.hasOwn(environment.tasks, id) ? Object.keys(environment.tasks[id]?.vars ?? {}) : [];
    unusedTasks.delete(id);
    if (own.length + shared.length === 0) continue;
    const parts = scripts.partsOf(source);
    const declared = parts.ok ? declaredBy(parts.value.script.text) : undefined;
    // A broken task has its own error, and may have any variable.
    for (const name of declared?.keys() ?? shared) unusedVars.delete(name);
    if (declared === undefined || ![...own, ...shared].some((name) => own.includes(name) || declared.has(name)))
      continue;
    for (const name of own.filter((one) => !declared.has(one))) yield unknownVar(name, `the task ${id}`, declared);
    const { error } = readTask(source, scripts, environment, {});
    if (error !== null && readTask(source, scripts, noEnvironment, {}).error === null)
      yield `the task ${id}: ${error.replace(/^line \d+: /, '')}`;
  }
  for (const id of unusedTasks) yield `the project has no task "${id}"`;
  for (const name of unusedVars) yield `no task has a var "${name}"`;
}

function* handlerProblems(environment: Environment, handlers: readonly CheckedFile[]): Generator<string> {
  const byName = new Map(handlers.map((file) => [`${file.definition?.name.topic}/${file.definition?.name.id}`, file]));
  const areAllRead = handlers.every(({ definition }) => definition !== null);
  for (const name of Object.keys(environment.handlers)) {
    const file = byName.get(name);
    if (file === undefined && areAllRead) yield `the project has no handler "${name}". Write it as topic/id`;
    const { error } = file === undefined ? {} : readHandler(file, environment, {});
    if (typeof error === 'string') yield `the handler ${name}: ${error.replace(/^line \d+: /, '')}`;
  }
}

/** A script and the document beside it describe one task together. Any other file that repeats a name is refused. */
function withoutDuplicates(files: readonly CheckedFile[], includesScripts: boolean): readonly CheckedFile[] {
  const taken = new Map<string, CheckedFile[]>();
  return files.map((file) => {
    const { kind, path, definition } = file;
    // A broken script keeps its ID, so that a typo doesn't let an old copy take its place.
    const name =
      kind === 'task' || kind === 'template' || kind === 'silence' ? { topic: null, id: idOf(path) } : definition?.name;
    if (name === undefined || (kind !== 'handler' && !includesScripts)) return file;
    const key = JSON.stringify([kind, name.topic, name.id]);
    const earlier = taken.get(key) ?? [];
    taken.set(key, [...earlier, file]);
    const rival = earlier.find((other) => stemOf(other.path) !== stemOf(path) || isScript(other) === isScript(file));
    return rival === undefined ? file : broken(file, `${rival.path} already defines the ${kind} ${name.id}`);
  });
}

function readWindows(sources: readonly Source[], { tasks }: Scripts): readonly CheckedFile[] {
  const names = tasks.map(({ path, text }) => namedTask({ id: idOf(path), script: text }));
  return sources.map((source) => readSilenceFile(source, names));
}

/**
 * Reads a folder in the layout of `[load]`, or a plain folder of scripts (projects.md). Unlike `[load]`, it doesn't stop
 * at the first broken file: every file gets its own definition or its own findings.
 */
import fs from 'node:fs';
import { posix } from 'node:path';
import type { ProjectDefinition, ProjectFile } from '../../api/project.ts';
import { errorText } from '../../base/error-text.ts';
import { projectPaths } from '../../base/project-files.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { readTextFile } from '../../base/text-file.ts';
import { plainJson, type WireObject, type WireValue } from '../../base/wire-value.ts';
import { findProblems } from '../../pipeline/check/check-script.ts';
import type { CheckOptions, Finding } from '../../pipeline/check/finding.ts';
import { handlerDifferences } from '../../pipeline/check/handler-differences.ts';
import { placeOf } from '../../pipeline/check/script-text.ts';
import { definePipeline } from '../../pipeline/define.ts';
import type { Dbrp } from '../../pipeline/definition.ts';
import { queriedPlaces } from '../../pipeline/nodes/query/queried-places.ts';
import { jsonVars } from '../../tasks/json-vars.ts';
import { handlerDefinition, taskDefinition } from '../../tasks/load/definition.ts';
import { isTestFile } from '../../tasks/load/loaded-file.ts';
import { readScriptTest } from '../../tasks/script-tests/script-test.ts';
import { readDocument } from '../load/read-document.ts';

export interface CheckedFile extends ProjectFile {
  readonly findings: readonly Finding[];
}

interface Source {
  readonly path: string;
  readonly text: string;
}

export interface ReadOptions extends Pick<CheckOptions, 'isCluster' | 'original'> {
  /** Texts to use instead of what is on disk, by path. */
  readonly drafts?: Readonly<Record<string, string>>;
  /** The names and types in the data of a script's tests. */
  readonly namesOf?: (script: string, tests: readonly ProjectFile[]) => CheckOptions['names'];
  /** Tasks and templates for which this is false are left out. */
  readonly isWanted?: (path: string) => boolean;
}

/** Where a lab's sample data goes. A script that names no database reads this one. */
const defaultPlace: Dbrp = { db: 'telegraf', rp: 'autogen' };

const idOf = (path: string): string => posix.basename(path).replace(/\.[^.]*$/, '');

/** @throws if the folder can't be read. */
export function readProject(dir: string, options: ReadOptions = {}): readonly CheckedFile[] {
  const sources: Source[] = [];
  const unreadable: CheckedFile[] = [];
  for (const path of projectPaths(fs, dir)) {
    try {
      sources.push({ path, text: options.drafts?.[path] ?? readTextFile(fs, `${dir}/${path}`).text });
    } catch (error) {
      unreadable.push(broken({ path, text: '' }, errorText(error)));
    }
  }
  const of = (kind: ProjectFile['kind']): readonly Source[] => sources.filter((source) => kindOf(source) === kind);
  const tests = of('test').map(readTest);
  const handlers = of('handler').map((source) => readHandler(source, options));
  const knowsHandlers = handlers.length > 0 && handlers.every(({ definition }) => definition !== null);
  const handled = knowsHandlers
    ? { handledTopics: handlers.map(({ definition }) => definition?.name.topic ?? '') }
    : {};
  const checkOf = (path: string): CheckOptions => {
    const names = options.namesOf?.(path, tests);
    return { ...options, ...handled, ...(names === undefined ? {} : { names }) };
  };
  const { isWanted = () => true } = options;
  const templates = of('template')
    .filter(({ path }) => isWanted(path))
    .map((source) => readTemplate(source, checkOf(source.path)));
  const tasks = of('task')
    .filter(({ path }) => isWanted(path))
    .map((source) => readTask(source, sources, checkOf(source.path)));
  return withoutDuplicates([...templates, ...tasks, ...handlers, ...tests, ...unreadable]);
}

function kindOf({ path, text }: Source): ProjectFile['kind'] {
  if (isTestFile(path, text)) return 'test';
  return path.startsWith('templates/') ? 'template' : path.startsWith('handlers/') ? 'handler' : 'task';
}

function fileOf(source: Source, definition: ProjectDefinition | null, findings: readonly Finding[]): CheckedFile {
  const error = findings.find(({ severity }) => severity === 'error');
  const line = error === undefined || error.to === 0 ? '' : `line ${placeOf(source.text, error.from).line}: `;
  return {
    ...source,
    kind: kindOf(source),
    definition: error === undefined ? definition : null,
    error: error === undefined ? null : line + error.message,
    uses: [],
    findings,
  };
}

function broken(source: Source, message: string): CheckedFile {
  return fileOf(source, null, [{ severity: 'error', rule: 'error', from: 0, to: 0, message }]);
}

function readTest(source: Source): CheckedFile {
  const test = readScriptTest(source.text);
  if (!test.ok) return broken(source, test.error);
  const uses = [test.value.script, ...test.value.data].map((name) => posix.join(posix.dirname(source.path), name));
  return { ...fileOf(source, null, []), uses };
}

function documentOf({ path, text }: Source): Result<WireValue, string> {
  return readDocument(path.endsWith('.json') ? 'json' : 'yaml', text);
}

function readHandler(source: Source, { original }: ReadOptions): CheckedFile {
  const document = documentOf(source);
  const handler = document.ok ? handlerDefinition(document.value) : document;
  if (!handler.ok) return broken(source, handler.error);
  const { topic, id } = handler.value;
  const body = plainJson({ ...handler.value.body, topic }) as Readonly<Record<'kind' | 'match', string>>;
  if (topic === '' || id === '' || body.kind === '') return broken(source, 'a handler needs a topic, an id and a kind');
  return fileOf(
    source,
    { name: { kind: 'handler', id, topic }, body },
    original === undefined ? [] : handlerDifferences(body, original),
  );
}

function readTemplate(source: Source, options: CheckOptions): CheckedFile {
  const { path, text: script } = source;
  if (script.trim() === '') return broken(source, 'the file is empty');
  const defined = definePipeline(script, { isTemplate: true });
  const body = { id: idOf(path), type: defined.ok ? defined.value.type : 'stream', script };
  return fileOf(
    source,
    { name: { kind: 'template', id: body.id, topic: null }, body },
    findProblems(script, { ...options, isTemplate: true }),
  );
}

interface TaskParts {
  readonly script: Source;
  readonly settings: WireObject;
}

/** As in `[load]`, `cpu.yaml` may name a template, or set the variables and databases of `cpu.tick`. */
function partsOfTask(source: Source, sources: readonly Source[]): Result<TaskParts, string> {
  const stem = source.path.replace(/\.[^.]*$/, '');
  const named = (...paths: readonly string[]): Source | undefined => sources.find(({ path }) => paths.includes(path));
  const file = source.path.endsWith('.tick') ? named(`${stem}.yaml`, `${stem}.yml`, `${stem}.json`) : source;
  const document = file === undefined ? ok(null) : documentOf(file);
  const settings = document.ok ? taskDefinition(document.value) : document;
  if (!settings.ok) return err(file === source ? settings.error : `${file?.path ?? ''}: ${settings.error}`);
  const template = settings.value['template-id'];
  const path = typeof template === 'string' && template !== '' ? `templates/${template}.tick` : `${stem}.tick`;
  const script = named(path);
  return script === undefined ? err(`there is no ${path}`) : ok({ script, settings: settings.value });
}

function readTask(source: Source, sources: readonly Source[], options: CheckOptions): CheckedFile {
  const parts = partsOfTask(source, sources);
  if (!parts.ok) return broken(source, parts.error);
  const { script, settings } = parts.value;
  if (script.text.trim() === '')
    return broken(source, script === source ? 'the file is empty' : `${script.path} is empty`);
  const vars = jsonVars(settings['vars']);
  if (!vars.ok) return broken(source, vars.error);
  const defined = definePipeline(script.text, { vars: vars.value });
  const given = (settings['dbrps'] ?? []) as unknown as readonly Dbrp[];
  const places = defined.ok ? [defined.value.dbrps, given, queriedPlaces(defined.value.nodes)] : [given];
  const dbrps = places.find(({ length }) => length > 0) ?? [defaultPlace];
  const id = idOf(source.path);
  const body = {
    id,
    'template-id': settings['template-id'] ?? '',
    type: defined.ok ? defined.value.type : 'stream',
    dbrps,
    script: script.text,
    status: 'enabled',
    vars: plainJson(settings['vars'] ?? {}),
  };
  const findings = findProblems(script.text, { ...options, vars: vars.value, dbrps });
  // The findings of another file's script have no place in this one. A script of the same name reports its own.
  const foreign = findings
    .filter(({ severity }) => severity === 'error' || script.path.startsWith('templates/'))
    .map(({ severity, rule, message }) => ({ severity, rule, from: 0, to: 0, message: `${script.path}: ${message}` }));
  return fileOf(source, { name: { kind: 'task', id, topic: null }, body }, script === source ? findings : foreign);
}

/** Two files may describe one task together. Any other file that repeats a name is refused. */
function withoutDuplicates(files: readonly CheckedFile[]): readonly CheckedFile[] {
  const first = new Map<string, CheckedFile>();
  return files.map((file) => {
    if (file.definition === null) return file;
    const key = JSON.stringify(file.definition.name);
    const other = first.get(key) ?? file;
    first.set(key, other);
    const isSame = JSON.stringify(other.definition) === JSON.stringify(file.definition);
    return isSame ? file : broken(file, `${other.path} already defines the ${file.kind} ${file.definition.name.id}`);
  });
}

import { expect, test } from 'vitest';
import { err, ok } from '../base/errors/result.ts';
import { definePipeline } from '../pipeline/define.ts';
import type { DefineOptions, PipelineDefinition } from '../pipeline/definition.ts';
import {
  applyChange,
  changeWrites,
  loadCatalog,
  type Catalog,
  type CatalogChange,
  type ChangeContext,
  type TaskLanguage,
} from './catalog.ts';
import { createTask, deleteTask, patchTask, recordError, replaceTask } from './change-task.ts';
import { createTemplate, deleteTemplate, patchTemplate as patchSteps } from './change-template.ts';
import type { WireObject } from '../base/values/wire-value.ts';

function patchTemplate(...request) {
  const steps = patchSteps(...request);
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}

/**
 * A fake language for these tests. A script is a list of words: `bad` is a parse error, `needs:x` requires a variable,
 * and `dbrp:DB` names a database.
 */
const language: TaskLanguage = {
  define(script: string, options: DefineOptions) {
    const words = script.split(' ');
    if (words.includes('bad')) return err({ kind: 'script' as const, message: 'parser: bad', line: 1, char: 1 });
    const missing = words.find((word) => word.startsWith('needs:') && options.vars?.has(word.slice(6)) !== true);
    if (missing !== undefined && options.isTemplate !== true) {
      return err({
        kind: 'script' as const,
        message: `missing value for var "${missing.slice(6)}".`,
        line: 0,
        char: 0,
      });
    }
    const definition: PipelineDefinition = {
      type: words.includes('batch') ? 'batch' : 'stream',
      dbrps: words.filter((word) => word.startsWith('dbrp:')).map((word) => ({ db: word.slice(5), rp: 'r' })),
      declaredVars: new Map(),
      places: new Map(),
      watched: [],
      nodeNames: [],
      nodes: [],
      measurements: [],
      planQueries: () => ok([]),
      dot: () => '',
      start: () => err('not in these tests'),
    };
    return ok(definition);
  },
  parseLambda: () => err('not in these tests'),
  regexProblem: () => undefined,
};
const context = (nowNs = 1_000n): ChangeContext => ({ language, nowNs, newId: () => 'fresh-id' });
const empty: Catalog = { tasks: new Map(), templates: new Map() };
const dbrps = [{ db: 'd', rp: 'r' }];

const changed = (catalog: Catalog, result: ReturnType<typeof createTask>): Catalog => {
  if (!result.ok) throw new Error(result.error.message);
  return applyChange(catalog, result.value);
};
const withTask = (request: WireObject, catalog = empty): Catalog =>
  changed(catalog, createTask(catalog, { id: 't', script: 'stream', dbrps, ...request }, context()));
const withTemplate = (script: string): Catalog => changed(empty, createTemplate(empty, { id: 'p', script }, context()));
const refusal = (result: ReturnType<typeof createTask>): readonly unknown[] =>
  result.ok ? [] : [result.error.status, result.error.message];

test('a new task is disabled; its type comes from the script, and its times are those of the request', () => {
  expect(withTask({ type: 'stream', script: 'batch' }).tasks.get('t')).toEqual({
    id: 't',
    templateId: '',
    members: [],
    type: 'batch',
    script: 'batch',
    dbrps,
    vars: new Map(),
    status: 'disabled',
    error: '',
    createdNs: 1_000n,
    modifiedNs: 1_000n,
    lastEnabledNs: null,
  });
});

test('a task without an ID gets a new one', () => {
  expect([...withTask({ id: '' }).tasks.keys()]).toEqual(['fresh-id']);
});

test.each<[string, WireObject, string]>([
  ['a type word there is none of', { type: 'zz' }, 'invalid JSON: unknown task type "zz", use "stream" or "batch"'],
  [
    'a status word there is none of',
    { status: 'on' },
    'invalid JSON: unknown status "on", use "enabled" or "disabled"',
  ],
  ['dbrps that are no list', { dbrps: 'x' }, 'invalid JSON: dbrps must be a list'],
  ['a bad id', { id: 'a/b' }, `task ID must contain only letters, numbers, '-', '.' and '_'. "a/b"`],
  ['a taken id', { id: 't' }, 'task t already exists'],
  ['an unknown template', { 'template-id': 'q' }, 'unknown template q: err: no template exists'],
  ['no script', { script: '' }, 'must provide TICKscript'],
  ['a script that does not parse', { script: 'bad' }, 'invalid TICKscript: parser: bad'],
  ['no dbrps', { dbrps: [] }, 'must specify dbrp'],
  ['dbrps twice', { script: 'stream dbrp:x' }, 'cannot specify dbrp in both implicitly and explicitly'],
])('creating a task with %s is a 400', (_name, request, message) => {
  const catalog = withTask({});
  expect(refusal(createTask(catalog, { id: 'n', script: 'stream', dbrps, ...request }, context()))).toEqual([
    400,
    message,
  ]);
});

test('an enabled task starts once it is stored durably', () => {
  const created = createTask(empty, { id: 't', script: 'stream', dbrps, status: 'enabled' }, context());
  expect(created.ok && created.value.runs).toEqual([{ kind: 'start', task: 't' }]);
});

const patched = (catalog: Catalog, request: WireObject, nowNs = 2_000n): CatalogChange => {
  const result = patchTask(catalog, 't', request, context(nowNs));
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
};

test('an empty PATCH only updates the modification time', () => {
  const catalog = withTask({ status: 'enabled' });
  const change = patched(catalog, { script: '', dbrps: [], vars: {} });
  expect(change.runs).toEqual([]);
  expect(change.tasks.get('t')).toEqual({ ...catalog.tasks.get('t'), modifiedNs: 2_000n });
});

test('a new script for an enabled task takes effect after disable and enable', () => {
  expect(patched(withTask({ status: 'enabled' }), { script: 'stream new' }).runs).toEqual([]);
});

test('enabling clears the error and records the time; disabling keeps both', () => {
  const failed = withTask({ status: 'enabled' });
  const noted = recordError(failed, 't', 'boom');
  const catalog = noted === undefined ? failed : applyChange(failed, noted);
  const disabled = applyChange(catalog, patched(catalog, { status: 'disabled' }));
  expect(disabled.tasks.get('t')).toMatchObject({ status: 'disabled', error: 'boom', lastEnabledNs: 1_000n });
  const enabling = patched(disabled, { status: 'enabled' }, 3_000n);
  expect(enabling.runs).toEqual([{ kind: 'start', task: 't' }]);
  expect(enabling.tasks.get('t')).toMatchObject({ status: 'enabled', error: '', lastEnabledNs: 3_000n });
});

test('renaming creates the task again under the new name and restarts it', () => {
  const change = patched(withTask({ status: 'enabled' }), { id: 'u' });
  expect([change.subject, change.tasks.get('t'), change.tasks.get('u')?.id]).toEqual(['u', null, 'u']);
  expect(
    patchTask(withTask({ status: 'enabled' }), 't', { id: 'u' }, { ...context(), nowNs: 77n }).value.tasks.get('u'),
  ).toMatchObject({ modifiedNs: 77n, lastEnabledNs: 77n });
  expect(change.runs).toEqual([
    { kind: 'stop', task: 't' },
    { kind: 'start', task: 'u' },
  ]);
});

test('an existing name gives a 500, an invalid one a 400', () => {
  const catalog = withTask({ id: 'u' }, withTask({}));
  expect(refusal(patchTask(catalog, 't', { id: 'u' }, context()))[0]).toBe(500);
  expect(refusal(patchTask(catalog, 't', { id: 'a b' }, context()))[0]).toBe(400);
});

test('a script that drops its dbrp statements must come with dbrps', () => {
  const catalog = withTask({ script: 'stream dbrp:x', dbrps: [] });
  expect(refusal(patchTask(catalog, 't', { script: 'stream' }, context()))).toEqual([400, 'must specify dbrp']);
  expect(patched(catalog, { script: 'stream', dbrps }).tasks.get('t')?.dbrps).toEqual(dbrps);
});

test('a changed template is applied to its tasks, and the enabled ones restart', () => {
  let catalog = withTemplate('stream one');
  catalog = withTask({ id: 'a', script: '', 'template-id': 'p', status: 'enabled' }, catalog);
  catalog = withTask({ id: 'b', script: '', 'template-id': 'p' }, catalog);
  const change = patchTemplate(catalog, 'p', { id: 'q', script: 'batch two' }, context());
  expect(change.ok && change.value.runs).toEqual([
    { kind: 'stop', task: 'a' },
    { kind: 'start', task: 'a' },
  ]);
  const next = changed(catalog, change);
  expect([...next.tasks.values()].map(({ id, templateId, type, script }) => [id, templateId, type, script])).toEqual([
    ['a', 'q', 'batch', 'batch two'],
    ['b', 'q', 'batch', 'batch two'],
  ]);
  expect([...next.templates.keys()]).toEqual(['q']);
});

test.each([
  ['does not compile for', 'stream', 'stream needs:x', 'missing value for var "x".'],
  ['leaves without a database', 'stream dbrp:x', 'stream', 'task does contain any dbrps'],
])(
  'a template script that %s an enabled task is stored, but the request fails and no task changes',
  (_, before, after, reason) => {
    const task = {
      id: 'a',
      script: '',
      'template-id': 'p',
      status: 'enabled',
      ...(before === 'stream' ? {} : { dbrps: [] }),
    };
    const catalog = withTask(task, withTemplate(before));
    const change = patchTemplate(catalog, 'p', { script: after }, context());
    expect(change.ok && change.value.failure).toEqual({
      status: 500,
      message: `error reloading associated task a: ${reason}`,
    });
    const next = changed(catalog, change);
    expect([next.tasks, next.templates.get('p')?.script]).toEqual([catalog.tasks, after]);
    expect(refusal(patchTemplate(catalog, 'p', { id: 'q', script: after }, context()))[0]).toBe(500);
  },
);

test('a task stays when its template is deleted, but every PATCH to it gives a 400', () => {
  const catalog = withTask({ script: '', 'template-id': 'p' }, withTemplate('stream'));
  const deletion = deleteTemplate(catalog, 'p');
  const next = deletion === undefined ? catalog : applyChange(catalog, deletion);
  expect(next.tasks.has('t')).toBe(true);
  expect(refusal(patchTask(next, 't', {}, context()))).toEqual([400, 'unknown template p: err: no template exists']);
});

test('deleting a task stops it and removes its row and snapshot; deleting an unknown one changes nothing', () => {
  const catalog = withTask({});
  const change = deleteTask(catalog, 't');
  expect(change?.runs).toEqual([{ kind: 'stop', task: 't' }]);
  expect(change === undefined ? [] : changeWrites(change)).toEqual([
    { table: 'tasks', key: 't', value: null },
    { table: 'snapshots', key: 't', value: null },
  ]);
  expect(deleteTask(catalog, 'unknown')).toBeUndefined();
});

test('the catalog can be stored and loaded unchanged', () => {
  let catalog = withTemplate('stream needs:x');
  catalog = withTask(
    { script: '', 'template-id': 'p', vars: { x: { type: 'int', value: 2n ** 60n } }, status: 'enabled' },
    catalog,
  );
  const writes = changeWrites({ subject: '', tasks: catalog.tasks, templates: catalog.templates, runs: [] });
  const rows = (table: string) =>
    writes.flatMap(({ table: of, key, value }) =>
      of === table && value !== null ? [[key, JSON.parse(JSON.stringify(value))] as const] : [],
    );
  expect(loadCatalog(rows('tasks'), rows('templates'))).toEqual({ catalog, unreadable: [] });
  expect(loadCatalog([['x', { id: 5 }]], [])).toEqual({ catalog: empty, unreadable: ['task x'] });
});

test('a template in a topic is refused in a new task, but a task that the member has can be loaded again', () => {
  const real = { ...context(), language: { ...language, define: definePipeline } };
  const body = { id: 'a', script: `dbrp "d"."r"\nstream|from()|alert().topic('{{ .Name }}')` };
  expect(createTask(empty, body, real).error).toMatchObject({
    status: 400,
    message: expect.stringContaining('a match'),
  });
  expect(replaceTask({ ...empty, tasks: new Map([['a', { createdNs: 0n }]]) }, 'a', body, real).ok).toBe(true);
});

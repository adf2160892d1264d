import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import { warningTexts } from '../../health/warnings/warning.ts';
import { definePipeline } from '../../pipeline/define.ts';
import { formatExpression } from '../../tick/syntax/printer.ts';
import { parseLambda } from '../../tick/syntax/parser.ts';
import { applyChange, type Catalog, type CatalogChange } from '../../tasks/catalog.ts';
import type { ApiError } from '../../tasks/api-error.ts';
import { deleteTask, patchTask, replaceTask } from '../../tasks/change-task.ts';
import { createTemplate, deleteTemplate, patchTemplate as patchSteps } from '../../tasks/change-template.ts';
import type { Logger } from '../../io/log/log.ts';
import { LoadService } from './load-service.ts';

function patchTemplate(...request) {
  const steps = patchSteps(...request);
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}

const tick = (measurement: string): string =>
  `dbrp "telegraf"."autogen"\nstream|from().measurement('${measurement}')|log()\n`;
const template = `var m string\nstream|from().measurement(m)|log()\n`;
const templated = `template-id: t\ndbrps:\n  - {db: telegraf, rp: autogen}\nvars:\n  m: {type: string, value: disk}\n`;
/** On Windows, the paths in a message have backslashes, and those in quotes have two. */
const withoutDir = (text: string, dir: string): string =>
  text
    .replaceAll('\\\\', '\\')
    .replaceAll(dir, 'DIR')
    .replace(/DIR[^\s":]*/g, (path) => path.replaceAll(sep, '/'));

const handler = (id: string, path = '/tmp/a'): string =>
  `topic: system\nid: ${id}\nkind: log\noptions: {path: ${path}}\n`;

/** Tasks and handlers in memory. `calls` records what was done. */
class FakeMember {
  readonly calls: string[] = [];
  readonly rows = new Map<string, JsonValue>();
  readonly specs = new Map<string, HandlerSpec>();
  /** The error with which the cluster rejects handler changes, or null. */
  refusal: string | null = null;
  /** If true, another member makes each handler change first. */
  isOvertaken = false;
  catalog: Catalog = { tasks: new Map(), templates: new Map() };

  service(dir: string, logger: Logger): LoadService {
    const context = {
      language: {
        define: definePipeline,
        parseLambda: (text: string) => {
          const parsed = parseLambda(text);
          return parsed.ok ? parsed : err(parsed.error.message);
        },
        regexProblem: () => undefined,
        lambdaText: formatExpression,
      },
      nowNs: 0n,
      newId: () => 'made-up',
    };
    const done = async (what: string, change: Result<CatalogChange | undefined, ApiError>) => {
      if (!change.ok) return change;
      this.calls.push(what);
      if (change.value !== undefined) this.catalog = applyChange(this.catalog, change.value);
      return change.value?.failure === undefined ? ok(change.value?.subject ?? '') : err(change.value.failure);
    };
    const removed = async (what: string, change: CatalogChange | undefined) => {
      await done(what, ok(change));
      return ok(undefined);
    };
    const set = async (what: string, spec: HandlerSpec) => {
      if (this.refusal !== null) return err({ status: 500, message: `${what}: ${this.refusal}` } as const);
      this.calls.push(`${what} ${spec.id}`);
      this.specs.set(`${spec.topic}/${spec.id}`, spec);
      return this.isOvertaken ? err({ status: 500, message: 'already exists' } as const) : ok(spec);
    };
    return new LoadService({
      dir,
      logger,
      retryMs: 1_000,
      onDeleted: () => undefined,
      isRunning: () => true,
      tasks: {
        catalog: () => this.catalog,
        replaceTask: (id, body) =>
          done(
            this.catalog.tasks.has(id) ? `replace ${id}` : 'create task',
            replaceTask(this.catalog, id, body, context),
          ),
        patchTask: (id, body) => done(`patch ${id}`, patchTask(this.catalog, id, body, context)),
        deleteTask: (id) => removed(`delete ${id}`, deleteTask(this.catalog, id)),
        createTemplate: (body) => done('create template', createTemplate(this.catalog, body, context)),
        patchTemplate: (id, body) => done(`patch template ${id}`, patchTemplate(this.catalog, id, body, context)),
        deleteTemplate: (id) => removed(`delete template ${id}`, deleteTemplate(this.catalog, id)),
      },
      topics: {
        handlers: {
          list: () => [],
          replacedByApi: () => [],
          get: (topic, id) => this.specs.get(`${topic}/${id}`),
          create: (spec) => set('create handler', spec),
          replace: (_topic, _id, spec) => set('replace handler', spec),
          delete: async (topic, id) => {
            this.specs.delete(`${topic}/${id}`);
            this.calls.push(`delete handler ${topic}/${id}`);
            return ok(undefined);
          },
        },
        prepareHandler: ({ kind }) =>
          kind === 'log'
            ? ok({ effect: { kind: 'send', concurrency: 1, timeoutMs: 30_000 }, matches: null })
            : err(`unsupported action kind "${kind}"`),
      },
      store: {
        row: () => undefined,
        rows: () => [...this.rows],
        commit: async ({ writes }) => {
          for (const { key, value } of writes) {
            if (value === null) this.rows.delete(key);
            else this.rows.set(key, value);
          }
          return ok(undefined);
        },
      },
    });
  }
}

describe('[load]', () => {
  let dir: string;
  let member: FakeMember;
  let service: LoadService;
  const logged: string[] = [];
  const logger: Logger = {
    debug: () => undefined,
    info: (message) => logged.push(message),
    error: (message) => logged.push(message),
    with: () => logger,
    isHeard: () => true,
  };
  const put = (files: Readonly<Record<string, string | null>>): void => {
    for (const [name, text] of Object.entries(files)) {
      const path = join(dir, name);
      mkdirSync(dirname(path), { recursive: true });
      if (text === null) rmSync(path);
      else writeFileSync(path, text);
    }
  };
  const load = async (): Promise<readonly string[] | string> => {
    const loaded = await service.load();
    return loaded.ok ? member.calls.splice(0) : withoutDir(loaded.error, dir);
  };

  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), 'load-'));
    member = new FakeMember();
    service = member.service(dir, logger);
    logged.length = 0;
  });
  afterEach(async () => {
    vi.useRealTimers();
    await service.close();
    rmSync(dir, { recursive: true, force: true });
  });

  const everything = {
    'handlers/h.yaml': handler('h'),
    'handlers/j.json': '{"topic":"cpu","id":"j","kind":"log","options":{"path":"/tmp/b"},"match":"changed() == TRUE"}',
    'tasks/a.tick': tick('a'),
    'tasks/c.yaml': templated,
    'tasks/notes.txt': 'no task',
    'tasks/below/x.tick': 'no task either',
    'templates/t.tick': template,
  };

  test('loads templates, then tasks, then handlers, and enables the tasks', async () => {
    put(everything);
    expect(await load()).toEqual([
      'create template',
      'create task',
      'create task',
      'create handler h',
      'create handler j',
    ]);
    expect([...member.catalog.tasks.values()].map(({ id, status, templateId }) => [id, status, templateId])).toEqual([
      ['a', 'enabled', ''],
      ['c', 'enabled', 't'],
    ]);
    expect(member.specs.get('cpu/j')).toEqual({
      id: 'j',
      topic: 'cpu',
      kind: 'log',
      options: { path: '/tmp/b' },
      match: 'changed() == TRUE',
    });
  });

  test('loading again changes what differs and restarts those tasks; everything else is left alone', async () => {
    put(everything);
    await load();
    put({ 'handlers/h.yaml': handler('h', '/tmp/c'), 'tasks/a.tick': tick('a2') });
    expect(await load()).toEqual(['replace a', 'replace handler h']);
    expect(member.catalog.tasks.get('a')?.script).toContain('a2');
    expect(await load()).toEqual([]);
    put({ 'templates/t.tick': `${template}// changed` });
    expect(await load()).toEqual(['patch template t', 'replace c']);
  });

  test('loaded items are removed with their file, even after a restart; items created by users stay', async () => {
    put(everything);
    await load();
    put({
      'tasks/a.tick': null,
      'handlers/h.yaml': null,
      'handlers/j.json': null,
      'tasks/c.yaml': null,
      'templates/t.tick': null,
    });
    service = member.service(dir, logger);
    expect(await load()).toEqual([
      'delete a',
      'delete c',
      'delete template t',
      'delete handler system/h',
      'delete handler cpu/j',
    ]);
    // The next load deletes nothing, because the service has forgotten the removed tasks. Kapacitor 1.5.4 would
    // remember them, and would delete any task that a user later defined with the same name.
    expect(await load()).toEqual([]);
  });

  test('a bad file is a warning until it is fixed; it keeps what it had defined, and the others load', async () => {
    put(everything);
    await load();
    put({
      'tasks/a.tick': 'stream|frm()',
      'tasks/c.yaml': null,
      'tasks/d.tick': tick('d'),
      'handlers/h.yaml': '{a: [}',
    });
    expect(await load()).toBe(
      'failed to load tasks: failed to load file DIR/tasks/a.tick: failed to create task: ' +
        'invalid TICKscript: line 1 char 8: no method or property "frm" on *pipeline.StreamNode',
    );
    expect([...member.catalog.tasks.keys(), ...member.specs.keys()]).toEqual(['a', 'd', 'system/h', 'cpu/j']);
    expect(warningTexts(service.warnings())).toEqual([
      expect.stringContaining('a.tick'),
      expect.stringContaining('h.yaml'),
    ]);
    put({ 'tasks/a.tick': tick('a'), 'handlers/h.yaml': handler('h') });
    await load();
    expect([service.errorCount, warningTexts(service.warnings())]).toEqual([1, []]);
  });

  test.for([
    [
      'a template and its task rename a variable',
      { 'templates/t.tick': template.replace(/\bm\b/g, 'k'), 'tasks/c.yaml': templated.replace('  m:', '  k:') },
    ],
    [
      'a template needs a new variable, and its task is gone',
      { 'templates/t.tick': `var x int\n${template}`, 'tasks/c.yaml': null },
    ],
    ['a task leaves its template', { 'tasks/c.yaml': null, 'tasks/c.tick': tick('c'), 'templates/t.tick': null }],
    [
      'a task drops its variables',
      { 'templates/t.tick': template.replace('m string', "m = 'x'"), 'tasks/c.yaml': templated.split('vars')[0] },
    ],
  ])('a valid folder gives what it gives on a new member: %s', async ([, changes]) => {
    put(everything);
    await load();
    put(changes);
    expect(await load()).toBeInstanceOf(Array);
    const fresh = new FakeMember();
    await fresh.service(dir, logger).load();
    expect([member.catalog, warningTexts(service.warnings())]).toEqual([fresh.catalog, []]);
  });

  test('a template that one of its tasks cannot run is a warning, and that task keeps running', async () => {
    put(everything);
    await load();
    put({ 'templates/t.tick': `var x int\n${template}` });
    for (const _ of [1, 2]) expect(await load()).toContain('c.yaml');
    expect(member.catalog.tasks.get('c')).toMatchObject({ script: template, status: 'enabled' });
  });

  test.each([
    [
      'tasks/x.tick',
      '',
      'failed to load tasks: failed to load file DIR/FILE: failed to create task: must provide TICKscript',
    ],
    [
      'tasks/.tick',
      'x',
      'failed to load tasks: failed to load file DIR/FILE: the file has no name before its extension',
    ],
    [
      'tasks/x.yaml',
      'template-id: nope',
      'failed to load tasks: failed to load file DIR/FILE: failed to create task: unknown template nope: err: no template exists',
    ],
    [
      'tasks/x.json',
      '{"a":',
      'failed to load tasks: failed to load file DIR/FILE: failed to unmarshal json task vars file "DIR/FILE": unexpected end of JSON input',
    ],
    [
      'templates/x.tick',
      'stream|frm()',
      'failed to load file DIR/FILE: failed to create template: invalid TICKscript: line 1 char 8: no method or property "frm" on *pipeline.StreamNode',
    ],
    [
      'handlers/x.yaml',
      'topic: t\nid: i\nkind: nope\n',
      'failed to load file DIR/FILE: failed to create handler: unsupported action kind "nope"',
    ],
    [
      'handlers/x.yaml',
      '{a: [}',
      'failed to load file DIR/FILE: failed to unmarshal yaml task vars file "DIR/FILE": error converting YAML to JSON: yaml: ',
    ],
  ])('%s with %j', async (file, text, error) => {
    put({ [file]: text });
    expect(String(await load()).replaceAll(file, 'FILE')).toContain(error);
  });

  test('a missing folder removes nothing', async () => {
    put(everything);
    await load();
    rmSync(dir, { recursive: true });
    expect(await load()).toEqual([]);
    expect(logged).toEqual([
      'skipping file',
      'skipping file',
      'skipping load: the folder does not exist, so everything loaded before stays',
    ]);
    mkdirSync(dir);
  });

  test('a handler that another member has just loaded from the same file is no error', async () => {
    put({ 'handlers/h.yaml': handler('h') });
    member.isOvertaken = true;
    await load();
    expect([warningTexts(service.warnings()), service.definitions().length]).toEqual([[], 1]);
  });

  test.each([
    'could not verify liveness of topic owners: status of b is failed',
    'the clock of this member is 24h0m0s ahead of the clock of member b',
  ])('D24: retries a handler that was refused with "%s" until it is accepted', async (refusal) => {
    vi.useFakeTimers();
    put({ 'handlers/h.yaml': handler('h'), 'tasks/a.tick': tick('a') });
    member.refusal = refusal;
    expect(await load()).toEqual(['create task']);
    await vi.advanceTimersByTimeAsync(1_500);
    expect(member.calls).toEqual([]);
    member.refusal = null;
    await vi.advanceTimersByTimeAsync(1_000);
    expect(member.calls).toEqual(['create handler h']);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(member.calls).toEqual(['create handler h']);
    expect(service.errorCount).toBe(0);
  });
});

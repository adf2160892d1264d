import { describe, expect, test } from 'vitest';
import { applyChange, type Catalog } from '../catalog.ts';
import type { Task, Template } from '../task.ts';
import { contentDigest, findEdit, isCatalogFileOutdated, isHandlerFileOutdated, stateWrites } from './edits.ts';

const times = { createdNs: 0n, modifiedNs: 0n };
const template: Template = { id: 'base', type: 'stream', script: 'stream|from()', ...times };
const task: Task = {
  id: 'cpu',
  templateId: '',
  type: 'stream',
  script: 'stream|from()',
  dbrps: [{ db: 'd', rp: 'r' }],
  vars: new Map(),
  members: [],
  status: 'enabled',
  error: '',
  lastEnabledNs: 0n,
  ...times,
};
const templated: Task = { ...task, templateId: 'base' };
const edited = 'stream|from()|log()';

interface Change {
  /** The fields that change. Null deletes the task or the template. */
  readonly task?: Partial<Task> | null;
  readonly template?: Partial<Template> | null;
  /** True if an earlier release makes the change, and so records nothing. */
  readonly isUnrecorded?: boolean;
}

/** A member that has loaded the task and the template from files with the digest `first`. */
function loadedMember(loaded: Task, ...changes: readonly Change[]) {
  let catalog: Catalog = { tasks: new Map([['cpu', loaded]]), templates: new Map([['base', template]]) };
  const states = new Map<string, unknown>();
  for (const wanted of changes) {
    const change = { subject: '', runs: [], tasks: new Map(), templates: new Map() };
    if (wanted.task !== undefined) change.tasks.set('cpu', wanted.task && { ...loaded, ...wanted.task });
    if (wanted.template !== undefined)
      change.templates.set('base', wanted.template && { ...template, ...wanted.template });

    for (const { key, value } of stateWrites(change, () => wanted.isUnrecorded !== true)) states.set(key, value);
    catalog = applyChange(catalog, change);
  }

  const facts = {
    catalog,
    recordedState: (key: string) => states.get(key),
    isRunning: (id: string) => catalog.tasks.get(id)?.error === '',
  };
  const taskItem = { folder: 'tasks', topic: '', id: 'cpu', file: 'first', made: contentDigest(loaded) };
  const templateItem = { folder: 'templates', topic: '', id: 'base', file: 'first', made: contentDigest(template) };
  return { facts, taskItem, templateItem };
}

describe("D52: a task's file", () => {
  test.for([
    ['changed its script', { script: edited }],
    ['changed its vars', { vars: new Map([['n', { type: 'int', value: 1n, description: '' }]]) }],
    ['changed its databases', { dbrps: [{ db: 'other', rp: 'r' }] }],
    ['changed its members', { members: ['a:9092'] }],
    ['disabled it', { status: 'disabled' }],
    ['disabled a version that has failed', { script: edited, status: 'disabled', error: 'no such folder' }],
    ['deleted it', null],
  ])('is outdated until it changes if the API has %s', ([, fields]) => {
    const { facts, taskItem } = loadedMember(task, { task: fields });
    expect(['first', 'second'].map((file) => isCatalogFileOutdated(taskItem, file, facts))).toEqual([true, false]);
  });

  test.for<[string, readonly Change[]]>([
    ['nothing was changed', []],
    ['the task was disabled and enabled', [{ task: { status: 'disabled' } }, { task: { modifiedNs: 5n } }]],
    ['the edit has failed to run', [{ task: { script: edited, error: 'no such folder' } }]],
    ['an earlier release has loaded another file', [{ task: { script: edited }, isUnrecorded: true }]],
    [
      'an earlier release has replaced an edit',
      [{ task: { script: edited } }, { task: { script: `${edited}|log()` }, isUnrecorded: true }],
    ],
  ])('wins if %s', ([, changes]) => {
    const { facts, taskItem } = loadedMember(task, ...changes);
    expect(isCatalogFileOutdated(taskItem, 'first', facts)).toBe(false);
  });

  test('wins if the member has no digest of it, as after an upgrade', () => {
    const { facts } = loadedMember(task, { task: { script: edited } });
    const items = [undefined, { folder: 'tasks', topic: '', id: 'cpu' }];
    expect(items.map((item) => isCatalogFileOutdated(item, 'first', facts))).toEqual([false, false]);
  });

  test("what a task gets from its template's new script is no edit of the task", () => {
    const script = `dbrp "other"."r"\n${edited}`;
    const change = { template: { script }, task: { script, dbrps: [{ db: 'other', rp: 'r' }] } };
    const { facts, taskItem } = loadedMember(templated, change);
    expect(findEdit(taskItem, facts.catalog)).toBeNull();
  });
});

test.for([
  ['is outdated by an edit that its task runs', { script: edited }, { script: edited }, true],
  ['is outdated by an edit while its task is disabled', { script: edited }, { status: 'disabled' }, true],
  ['wins over an edit that its task could not take', { script: edited }, {}, false],
  ['wins over an edit with which its task has failed', { script: edited }, { script: edited, error: 'no' }, false],
  ['brings the deleted template back', null, {}, false],
])("D52: a template's file %s", ([, templateFields, taskFields, isOutdated]) => {
  const { facts, templateItem } = loadedMember(templated, { template: templateFields, task: taskFields });
  expect(isCatalogFileOutdated(templateItem, 'first', facts)).toBe(isOutdated);
});

test.for([
  ['is outdated by an edit', { appliedDigest: 'file' }, true],
  ['is outdated by an edit at a reload too', { appliedDigest: 'file', isReload: true }, true],
  ["is outdated by an edit of another file's version", { appliedDigest: 'file', replaced: ['other'] }, true],
  ["repairs what another member's file has written", { appliedDigest: 'file', replaced: [] }, false],
  ['wins once it has been touched', { appliedDigest: 'earlier', appliedDefinition: 'key' }, false],
  ['wins once it has changed to an earlier edit', { appliedDigest: 'earlier', replaced: ['old', 'key'] }, false],
  ['wins with a replaced definition at a reload', { appliedDigest: 'earlier', isReload: true }, false],
  [
    'is outdated if the member has missed it, and its edit',
    { appliedDigest: 'earlier', appliedDefinition: 'old' },
    true,
  ],
  [
    'wins if it goes back after it has copied an edit',
    { appliedDigest: 'earlier', appliedDefinition: 'edit', present: 'edit' },
    false,
  ],
  [
    'wins if it goes back after it has copied an earlier edit',
    { appliedDigest: 'earlier', appliedDefinition: 'edit', replaced: ['key', 'edit'], present: 'later' },
    false,
  ],
  ['is outdated on a new member if the API has replaced its definition', {}, true],
  ['wins on a new member with any other definition', { replaced: ['other'] }, false],
  ['wins if somebody has added it and reloads', { isReload: true }, false],
])("D52: a handler's file %s", ([, facts, isOutdated]) => {
  const usual = { fileDigest: 'file', appliedDigest: undefined, definition: 'key', replaced: ['key'], isReload: false };
  expect(isHandlerFileOutdated({ ...usual, ...facts })).toBe(isOutdated);
});

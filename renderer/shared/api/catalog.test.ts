import { expect, test } from 'vitest';
import { checkedAnswer } from '../../../electron/contract/api-answers.ts';
import { compileGlob } from '../../../member/base/go/glob.ts';
import { aTask } from '../../testing/fake-tasks.ts';
import { readCatalog } from './catalog.ts';

/** Like Kapacitor 1.5.4, it refuses the field `template-id`. */
function original() {
  const lists = {
    tasks: Array.from({ length: 250 }, (_, index) =>
      aTask(`t${1000 + index}`, { script: `// ${index}`, modified: '1' }),
    ),
    templates: [{ id: 'limit', type: 'stream', script: '// 249', error: '', vars: {}, modified: '1' }],
  };
  const pages: string[] = [];
  const get = async (request) => {
    const { path } = request;
    const { pathname, searchParams } = new URL(path, 'http://member');
    const [name, fields, offset] = [
      pathname.slice(1),
      searchParams.getAll('fields'),
      Number(searchParams.get('offset')),
    ];
    if (fields.includes('template-id')) return checkedAnswer({ status: 400, body: '' }, request);
    if (fields.includes('script')) pages.push(`${name} ${offset}`);
    const items = lists[name]
      .slice(offset, offset + Number(searchParams.get('limit')))
      .map((item) => Object.fromEntries(['id', ...fields].map((field) => [field, item[field]])));
    return checkedAnswer({ status: 200, body: JSON.stringify({ [name]: items }) }, request);
  };
  const read = async (before) => {
    pages.length = 0;
    return (await readCatalog({ get, now: 0, onProgress: () => undefined }, before)).value;
  };
  return { lists, pages, read };
}

test('reads scripts in pages, and again only where one has changed', async () => {
  const { lists, pages, read } = original();
  const first = await read(null);
  expect([first.tasks.length, first.templates.length, pages.length]).toEqual([250, 1, 4]);
  expect(await read(first)).toBe(first);
  expect(pages).toEqual([]);
  lists.tasks[120] = { ...lists.tasks[120], script: '// new', modified: '2' };
  lists.tasks.shift();
  const second = await read(first);
  expect(pages).toEqual(['tasks 100']);
  expect(second.tasks.map(({ script }) => script)).toEqual(lists.tasks.map(({ script }) => script));
});

test('reads the tasks of a template again when it changes', async () => {
  const { lists, read } = original();
  const first = await read(null);
  lists.templates[0] = { ...lists.templates[0], script: '// new', modified: '2' };
  lists.tasks[249] = { ...lists.tasks[249], script: '// new' };
  expect((await read(first)).tasks.at(-1).script).toBe('// new');
});

test('names a template that an original lists without its ID, and reads the pages that it has shifted', async () => {
  const ids = ['broken', ...Array.from({ length: 100 }, (_, index) => `t${100 + index}`)];
  const get = async (request) => {
    const { pathname, searchParams } = new URL(request.path, 'http://member');
    const offset = Number(searchParams.get('offset'));
    const templates = ids
      .filter(compileGlob(searchParams.get('pattern') ?? '').value)
      .slice(offset, offset + Number(searchParams.get('limit')))
      .map((id) => (id === 'broken' ? {} : { id, type: 'stream', script: '' }));
    const body = JSON.stringify(pathname === '/tasks' ? { tasks: [] } : { templates });
    return checkedAnswer({ status: 200, body }, request);
  };
  const read = async (before) => (await readCatalog({ get, now: 0, onProgress: () => undefined }, before)).value;

  const first = await read(null);
  expect([first.templates.length, first.brokenTemplates]).toEqual([100, ['broken']]);
  expect(await read(first)).toBe(first);

  ids.shift();
  expect((await read(first)).brokenTemplates).toEqual([]);
});

/** Reads the source of the state's parts, because nothing can list a private field at run time. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const folder = new URL('.', import.meta.url);
const classes = readdirSync(folder)
  .filter((file) => !file.endsWith('.test.ts'))
  .flatMap((file) => {
    const [, body] = readFileSync(new URL(file, folder), 'utf8').split(/^export class /m);
    return body === undefined ? [] : { file, body: body.split(/^\}/m)[0] };
  });

const fieldsOf = (body) =>
  Array.from(body.matchAll(/^ {2}((?:\w+ )*)(#?\w+)\??(?::| =)/gm), ([, words, name]) => ({ words, name }));

test.for(classes)('no field in $file can be assigned from outside', ({ body }) => {
  const fields = fieldsOf(body);
  expect(fields.length).toBeGreaterThan(3);
  expect(fields.filter(({ words, name }) => !name.startsWith('#') && !words.includes('readonly'))).toEqual([]);
  expect(body).not.toMatch(/^ {2}set \w/m);
});

/** `AlertStates` keeps these of a calm group. Without those of `head-watch.ts`, it only compares itself with its topic once more. */
const keptWhileCalm = {
  'alert-state.ts': ['group', '#siblings'],
  'data-clock.ts': ['#time', '#interval', '#heardMs', '#coldUntil'],
  'head-watch.ts': ['#compareAtMs', '#stopCount'],
  'identity.ts': ['#name', '#id'],
};

// A group with `.flapping()` is never calm.
test.for(classes.filter(({ file }) => file !== 'flapping.ts'))(
  'a calm group loses no field of $file',
  ({ file, body }) => {
    const [isCalm] = body.split('get isCalm()')[1].split(/^ {2}\}/m);
    const read = new Set(isCalm.match(/#?\w+/g));

    const unread = fieldsOf(body).filter(({ name }) => !read.has(name));
    expect(unread.map(({ name }) => name)).toEqual(keptWhileCalm[file] ?? []);
  },
);

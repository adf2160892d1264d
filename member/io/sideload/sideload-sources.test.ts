import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { err, ok } from '../../base/errors/result.ts';
import type { SideloadFiles } from '../../pipeline/ports/node-ports.ts';
import type { Logger } from '../log/log.ts';
import { savedForms } from '../testing/saved-forms.ts';
import { createSideloadSources } from './sideload-sources.ts';
import { sourceFolder } from './source-folder.ts';

let folder = '';
let logged: string[] = [];
const keep = (...parts: unknown[]): void => void logged.push(parts.flat().join(' '));
const logger: Logger = { debug: keep, info: keep, error: keep, with: () => logger, isHeard: () => true };
beforeEach(() => {
  logged = [];
  folder = mkdtempSync(join(tmpdir(), 'sideload-'));
  mkdirSync(join(folder, 'host'));
  writeFileSync(join(folder, 'host/a.yml'), 'limit: 1');
  writeFileSync(join(folder, 'all.json'), '{"limit": 2}');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Quoting doubles the backslashes in a path of Windows. */
const quoted = (path = ''): string => JSON.stringify(join(folder, path));

const opened = (sources: ReturnType<typeof createSideloadSources>, url = `file://${folder}`) => {
  const source = sources.open(url);
  if (!source.ok) throw new Error(source.error);
  return source.value;
};
const plain = (files: SideloadFiles): unknown =>
  Object.fromEntries([...files].map(([path, values]) => [path, Object.fromEntries(values)]));

test('reads all files below the folder, by their relative path', () => {
  expect(plain(opened(createSideloadSources(logger, {})).files())).toEqual({
    'all.json': { limit: 2 },
    'host/a.yml': { limit: 1 },
  });
});

test("a reload reads the files' current content", async () => {
  const sources = createSideloadSources(logger, {});
  const source = opened(sources);
  const before = source.files();
  writeFileSync(join(folder, 'host/a.yml'), 'limit: 3');
  expect(source.files()).toBe(before);
  expect(await sources.reload()).toEqual(ok(undefined));
  expect(plain(source.files())).toEqual({ 'all.json': { limit: 2 }, 'host/a.yml': { limit: 3 } });
});

test('a failed reload says why and keeps the previous values', async () => {
  const sources = createSideloadSources(logger, {});
  const source = opened(sources);
  const before = source.files();
  writeFileSync(join(folder, 'host/a.yml'), '- 1');
  const problem = `failed to unmarshal yaml values ${quoted('host/a.yml')}: error unmarshaling JSON: json: cannot unmarshal array into Go value of type map[string]interface {}`;
  expect(await sources.reload()).toEqual(
    err(`failed to update source ${quoted()}: failed to update sideload cache for source ${quoted()}: ${problem}`),
  );
  expect(source.files()).toBe(before);
});

test('a task that starts reads the files as they are now, and the running ones share them', () => {
  const sources = createSideloadSources(logger, {}, () => 0);
  const first = opened(sources);
  writeFileSync(join(folder, 'host/a.yml'), 'limit: 9');

  const second = opened(sources, `file://${folder}/`);
  expect(plain(second.files())).toEqual({ 'all.json': { limit: 2 }, 'host/a.yml': { limit: 9 } });
  expect(first.files()).toBe(second.files());
});

test('a task starts with the values of the running ones if a file is broken, and is refused after they have left', () => {
  const sources = createSideloadSources(logger, {}, () => 0);
  const first = opened(sources);
  const before = first.files();
  writeFileSync(join(folder, 'host/a.yml'), 'limit: [');

  const second = opened(sources);
  expect(second.files()).toBe(before);
  first.close();
  first.close();
  opened(sources).close();
  second.close();
  expect(sources.open(`file://${folder}`).ok).toBe(false);
});

test('tasks that start together share the read of a slow folder', () => {
  let nowMs = 0;
  const sources = createSideloadSources(logger, {}, () => (nowMs += 100));
  const before = opened(sources).files();
  expect(opened(sources).files()).toBe(before);

  nowMs += 1_000;
  expect(opened(sources).files()).not.toBe(before);
});

test('refuses the task if the folder is missing', () => {
  const sources = createSideloadSources(logger, {});
  expect(sources.open(`file://${folder}/nowhere`)).toEqual(
    err(
      `failed to update sideload cache for source ${quoted('nowhere')}: lstat ${join(folder, 'nowhere')}: no such file or directory`,
    ),
  );
});

test('skips hidden files and folders', () => {
  const before = opened(createSideloadSources(logger, {})).files();
  mkdirSync(join(folder, '.git'));
  for (const name of ['.gitkeep', '.git/config', 'host/.a.yml.swp', 'host/._a.yml'])
    writeFileSync(join(folder, name), '\0[');

  expect(opened(createSideloadSources(logger, {})).files()).toEqual(before);
});

test.each([
  ['file:///a/b', ok('/a/b')],
  ['FILE:///a%20b?x#y', ok('/a b')],
  ['file://host/a', ok('/a')],
  ['file:/a', ok('/a')],
  ['/nowhere', err(`unsupported source scheme "", must be 'file', 'http', or 'https'`)],
  ['ftp://host/a', err(`unsupported source scheme "ftp", must be 'file', 'http', or 'https'`)],
  ['file://side', err('sideload source path must be absolute ""')],
  ['file:side', err('sideload source path must be absolute ""')],
  ['', err(`unsupported source scheme "", must be 'file', 'http', or 'https'`)],
  [':x', err('parse :x: missing protocol scheme')],
  ['file:///%zz', err('parse file:///%zz: invalid URL escape "%zz"')],
])('the source %j', (url, wanted) => {
  expect(sourceFolder(url, 'linux')).toEqual(wanted);
});

test.each([
  ['file:///C:/data', 'C:/data'],
  ['file://d:/Jos%C3%A9', 'd:/José'],
  ['file:///C:\\data', 'C:\\data'],
  ['file:///data', '/data'],
  ['file:////host/share', '//host/share'],
])('on Windows, the source %j is the folder %j', (url, folder) => {
  expect(sourceFolder(url, 'win32')).toEqual(ok(folder));
});

test.each(savedForms('{\n"site": "Büro"}\n'))('reads files saved with %s', (_, bytes) => {
  for (const name of ['host/a.yml', 'all.json']) writeFileSync(join(folder, name), bytes);
  const values = { site: 'Büro' };
  expect(plain(opened(createSideloadSources(logger, {})).files())).toEqual({
    'all.json': values,
    'host/a.yml': values,
  });
});

test('mentions a skipped file and a no-break space', () => {
  writeFileSync(join(folder, 'b.YML'), 'limit: 3');
  writeFileSync(join(folder, 'c.yml'), 'limit: 3\u00A0');
  opened(createSideloadSources(logger, {}));
  expect(logged).toEqual([
    expect.stringMatching(/skipping.*b\.YML.*in lower case/),
    expect.stringMatching(/c\.yml.*line 1: there is a no-break space/),
  ]);
});

test.skipIf(process.platform === 'win32')('reads a mounted ConfigMap', () => {
  const mount = join(folder, 'mount');
  mkdirSync(join(mount, '..2026_1/host'), { recursive: true });
  writeFileSync(join(mount, '..2026_1/host/a.yml'), 'limit: 5');
  symlinkSync('..2026_1', join(mount, '..data'));
  symlinkSync('..data/host', join(mount, 'host'));
  expect(plain(opened(createSideloadSources(logger, {}), `file://${mount}`).files())).toEqual({
    'host/a.yml': { limit: 5 },
  });
});

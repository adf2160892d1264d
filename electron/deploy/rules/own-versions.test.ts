import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { OwnVersions } from './own-versions.ts';

const key = 'k3Jd8sLq92mZx7Tw4vB1nR6y';
const task = (limit) => ({
  id: 'a',
  'template-id': '',
  dbrps: [],
  script: `stream|from()|alert().crit(lambda: "v" > ${limit}).pagerDuty2().routingKey('${key}')`,
  vars: { token: { type: 'string', value: key } },
});

function open() {
  const dir = mkdtempSync(join(tmpdir(), 'own-versions-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = join(dir, 'versions.json');
  const own = new OwnVersions(() => file);
  return { file, own, numbers: (id) => new OwnVersions(() => file).list(id).map(({ number }) => number) };
}

test('keeps each save, and what somebody else had saved before it, without secrets', async () => {
  const { file, own } = open();
  await Promise.all([own.record(task(1), task(2)), own.record(task(2), task(3)), own.record(task(7), task(8))]);

  const saves = own.list('a').map(({ script, time }) => [/> (\d)/.exec(script)[1], time !== ''].join());
  expect(saves).toEqual(['8,true', '7,false', '3,true', '2,true', '1,false']);
  expect(readFileSync(file, 'utf8')).not.toContain(key);
});

test('versions follow a rename, go with a deletion, and come back with its undo', async () => {
  const { file, own, numbers } = open();
  await own.record(task(1), task(2));
  await own.inherit('b', 'a');
  expect([numbers('a'), numbers('b')]).toEqual([[], [2, 1]]);

  await own.forget('b');
  expect(existsSync(file)).toBe(false);
  await own.inherit('b', 'b');
  expect(numbers('b')).toEqual([2, 1]);
});

test('leaves the file of a newer release alone', async () => {
  const { file, own } = open();
  writeFileSync(file, '{"version":2}');

  await expect(own.record(null, task(1))).rejects.toThrow('newer version');
  expect(readFileSync(file, 'utf8')).toBe('{"version":2}');
});

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { exportProject } from './export-project.ts';

test('exports a test with the file that describes its series, and no test of a whole project', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'kl-export-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, 'busy.series'), 'cpu idle: 5');
  const dbrps = [{ db: 'db', rp: 'rp' }];
  const task = {
    id: 'cpu',
    type: 'stream',
    script: 'stream|from()',
    status: 'enabled',
    'template-id': '',
    dbrps,
    vars: {},
  };
  const files = [
    { kind: 'test', path: 'cpu.test.yml', text: 'data: busy.series', uses: ['cpu.tick', 'busy.series'] },
    { kind: 'test', path: 'all.test.yml', text: 'data: cpu.lp', uses: ['cpu.lp'], testsProject: true },
  ];
  const all = { tasks: [task], templates: [], handlers: [], unreadable: [] };
  expect(await exportProject(all, join(dir, 'out'), { dir, files })).toMatchObject({ ok: true });
  expect(readFileSync(join(dir, 'out/tasks/busy.series'), 'utf8')).toBe('cpu idle: 5');
  expect(readdirSync(join(dir, 'out/tasks')).filter((name) => name.endsWith('.test.yml'))).toEqual(['cpu.test.yml']);
});

test.for([
  { source: 'server', inbox: null, written: '$${HOME} $$${X} ${{ .ID }}' },
  { source: 'lab', inbox: 'http://127.0.0.1:1', written: '${HOME} $${X} ${{ .ID }}' },
])('writes the dollars in the handler of a $source as $written', async ({ inbox, written }) => {
  const dir = mkdtempSync(join(tmpdir(), 'kl-export-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const handler = { topic: 't', id: 'h', kind: 'post', match: '', options: { body: '${HOME} $${X} ${{ .ID }}' } };
  await exportProject({ tasks: [], templates: [], handlers: [handler], unreadable: [] }, dir, null, inbox);

  expect(parse(readFileSync(join(dir, 'handlers/t-h.yaml'), 'utf8'))).toMatchObject({ options: { body: written } });
});

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { withTomlChange } from '../../member/base/config/toml-text.ts';
import { findPrograms } from '../system/programs.ts';
import { Lab } from './lab.ts';
import { labFiles } from './storage/lab-files.ts';

test('a new member gets the tasks and services that the others agree on', { timeout: 300_000 }, async () => {
  const dir = mkdtempSync(join(tmpdir(), 'kl-common-'));
  const setup = {
    programs: findPrograms(import.meta.filename),
    host: 'browser',
    scenarios: [],
    home: null,
    lockFolder: null,
  };
  const { value: lab } = await Lab.open({ ...setup, options: { name: 'common', dir, members: 2 } });
  onTestFinished(() => lab.stop().then(() => rmSync(dir, { recursive: true })));
  expect(await lab.start()).toEqual({ ok: true });
  const post = async (member, path, body) => {
    const answer = await lab.members.changeApi(member, path, { method: 'POST', body: JSON.stringify(body) }, 'curl');
    expect(answer.value.status).toBeLessThan(300);
  };
  const task = (id, measurement) => ({
    id,
    status: 'enabled',
    script: `dbrp "a"."b"\nstream|from().measurement('${measurement}')|log()`,
  });

  for (const member of ['kapacitor-1', 'kapacitor-2']) {
    await post(member, '/tasks', task('same', 'jobs'));
    await post(member, '/tasks', task('unlike', member));
    await post(member, '/config/slack', { add: { workspace: 'ops', enabled: true, url: 'http://127.0.0.1/secret' } });
    await post(member, '/config/telegram/', { set: { token: member } });
    const file = labFiles.memberConfig(dir, member);
    writeFileSync(file, withTomlChange(readFileSync(file, 'utf8'), { path: 'smtp.from', value: '"ops@example.com"' }));
  }

  const added = await lab.members.addLikeOthers();

  expect(added.value).toEqual({ name: 'kapacitor-3', differing: ['task unlike', '[telegram]'] });
  const read = async (path) => (await lab.members.readApi('kapacitor-3', path)).value;
  expect(JSON.parse((await read('/tasks/same')).body).executing).toBe(true);
  expect((await read('/tasks/unlike')).status).toBe(404);
  expect((await read('/config/smtp')).body).toContain('ops@example.com');
  const services = await lab.running.context.supervisor.askForServices('kapacitor-3');
  expect(services.value).toMatchObject([{ element: 'ops', options: { url: 'http://127.0.0.1/secret' } }]);
  expect(readFileSync(labFiles.journal(dir), 'utf8')).not.toContain('127.0.0.1/secret');
});

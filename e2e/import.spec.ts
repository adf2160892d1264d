/** Copies definitions from a Kapacitor server into a lab. The lab's alerts arrive in its own inbox and nowhere else. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { until } from '../member/io/testing/until.ts';
import { standIn } from '../member/io/autoscale/testing/stand-in.ts';
import { kapacitor, run, startLab } from './fixtures/lab-process.ts';
import { deliveries, taskRuns, write } from './fixtures/member-api.ts';
import { startMember } from './fixtures/member-process.ts';

const dbrps = [{ db: 'telegraf', rp: 'autogen' }];

test('import copies tasks, templates and handlers into a lab, whose alerts then reach only its inbox', async () => {
  const real = await standIn(() => ({ body: '' }));
  const source = await startMember();
  const lab = await startLab(['--data', 'none']);
  const define = async (path: string, body: object): Promise<void> => {
    const answer = await fetch(`${source.api}/kapacitor/v1${path}`, { method: 'POST', body: JSON.stringify(body) });
    expect(answer.status, await answer.text()).toBe(200);
  };
  try {
    const ran = join(source.dir, 'exec-ran');
    await define('/templates', {
      id: 'limit',
      type: 'stream',
      script: `var limit float
stream
    |from()
        .measurement('cpu')
    |alert()
        .id('{{ .TaskName }}')
        .crit(lambda: "used" > limit)
        .topic('cpu')
        .post('${real.url}/inline')
`,
    });
    const vars = { limit: { type: 'float', value: 90 } };
    await define('/tasks', { id: 'cpu_used', 'template-id': 'limit', dbrps, vars, status: 'enabled' });
    const handlers = '/alerts/topics/cpu/handlers';
    await define(handlers, { id: 'run', kind: 'exec', options: { prog: '/bin/touch', args: [ran] } });
    await define(handlers, { id: 'ops', kind: 'slack', options: { channel: '#ops' } });
    await define(handlers, { id: 'hook', kind: 'post', options: { url: `${real.url}/topic` } });

    const copied = await run('lab/kapacitor-lab.js', ['import', '--from', source.api, '--dir', lab.dir]);
    expect(copied).toMatchObject({ code: 0, stderr: '' });
    const apis = lab.ready.members.map(({ api }) => api);
    for (const api of apis) await taskRuns(api, 'cpu_used');
    await write(apis, `cpu,host=a used=95 ${Date.now()}000000`);

    const handlersOf = async (topic: string): Promise<readonly string[]> =>
      (await deliveries(lab, topic)).flatMap(({ by }) => by.map(({ handler }) => handler ?? '')).sort();
    await until(async () => (await handlersOf('cpu')).length >= 3, 15_000);
    expect(await handlersOf('cpu')).toEqual(['exec', 'post', 'slack']);
    await expect.poll(() => handlersOf('script:cpu_used')).toEqual(['post']);
    expect([real.asked, existsSync(ran)]).toEqual([[], false]);

    const again = await run('lab/kapacitor-lab.js', ['import', '--from', source.api, '--dir', lab.dir, '--json']);
    expect([again.code, again.stdout.includes('"copied"')]).toEqual([0, false]);
  } finally {
    await lab.stop();
    await source.stop();
    await real.close();
  }
});

test('import into a member leaves the copied tasks disabled', async () => {
  const source = await startMember();
  const target = await startMember();
  try {
    const task = { id: 'cpu', type: 'stream', dbrps, script: 'stream\n    |from()\n', status: 'enabled' };
    await fetch(`${source.api}/kapacitor/v1/tasks`, { method: 'POST', body: JSON.stringify(task) });
    const copied = await run('lab/kapacitor-lab.js', ['import', '--from', source.api, '--to', target.api]);
    expect(copied).toMatchObject({ code: 0, stderr: '' });
    expect((await kapacitor(target.api, 'list', 'tasks')).stdout).toMatch(/^cpu +stream +disabled +false/m);
    expect((await kapacitor(source.api, 'list', 'tasks')).stdout).toMatch(/^cpu +stream +enabled +true/m);
  } finally {
    await source.stop();
    await target.stop();
  }
});

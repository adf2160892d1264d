/**
 * `kapacitor-lab copy` and `rollout` support the same workflow as the app: copy a cluster, change the copy, and roll
 * the change out to the source cluster.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { aConnection } from '../electron/contract/testing/states.ts';
import { freshHome, removeHome } from './fixtures/app-host.ts';
import { run, startLab } from './fixtures/lab-process.ts';
import { membersOf } from './fixtures/running-lab.ts';

async function scriptOf(api: string): Promise<string> {
  const answer = await fetch(`${api}/kapacitor/v1/tasks/cpu_high?script-format=raw`);
  const { script }: { script: string } = await answer.json();
  return script;
}

async function send(api: string | undefined, method: string, path: string, body: object): Promise<void> {
  const answer = await fetch(`${api}/kapacitor/v1${path}`, { method, body: JSON.stringify(body) });
  expect(answer.status, await answer.text()).toBe(200);
}

test('copies a cluster into a new lab, and rolls a change out to each of its members', async () => {
  const remote = await startLab(['--data', 'none']);
  const home = freshHome();
  const lab = (args: readonly string[], input = '') =>
    run('lab/kapacitor-lab.js', args, { KAPACITOR_LAB_HOME: home }, input);
  try {
    const apis = remote.ready.members.map(({ api }) => api);
    const connection = aConnection({ name: 'prod-eu', urls: apis.slice(0, 1), isReadOnly: false, isProduction: true });
    writeFileSync(join(home, 'connections.json'), JSON.stringify({ version: 1, connections: [connection] }));
    expect(await lab(['copy', 'prod-us'])).toMatchObject({ code: 1, stderr: expect.stringContaining('prod-eu') });

    const copied = await lab(['copy', '--from', 'prod-eu', '--lab', 'eu-copy', '--share-script-handlers']);
    expect(copied.stdout, copied.stderr).toContain('All alerts from eu-copy go to its inbox');
    expect(copied.code, copied.stdout).toBe(0);
    expect(await lab(['rollout', 'eu-copy', 'prod-eu'])).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('Nothing to roll out'),
    });

    const [member] = await membersOf(home, 'eu-copy');
    expect(await (await fetch(`${member?.api}/kapacitor/v1/cluster`)).json()).toHaveProperty('shared-script-handlers');
    expect((await lab(['logs', 'kapacitor-1', '--lab', 'eu-copy'])).stdout.match(/msg=starting /g)).toHaveLength(1);
    const changed = (await scriptOf(member?.api ?? '')).replace('crit = 10.0', 'crit = 5.0');
    await send(member?.api, 'PATCH', '/tasks/cpu_high', { script: changed });
    const template = 'dbrp "telegraf"."autogen"\nstream|from()';
    await send(member?.api, 'POST', '/templates', { id: 'any', script: template });
    await send(member?.api, 'POST', '/tasks', { id: 'mem', 'template-id': 'any', status: 'enabled' });

    // Its address does not get around the question that a production cluster asks.
    const refused = await lab(['rollout', '--lab', 'eu-copy', '--to', apis[0]], 'prod-us\n');
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('type prod-eu to confirm') });
    const rolledOut = await lab(['rollout', '--lab', 'eu-copy', '--to', 'prod-eu', '--pause', '1s'], 'prod-eu\n');
    expect(rolledOut).toMatchObject({ code: 0, stdout: expect.stringContaining('prod-eu has the changes') });
    expect(rolledOut.stdout).toMatch(/The script compiles\.\s+The cluster already reads telegraf\.autogen\./);
    for (const api of apis) expect(await scriptOf(api)).toBe(changed);

    // A new process undoes the rollout, and then the lab's changes can be rolled out again.
    const undo = ['rollout', 'eu-copy', 'prod-eu', '--undo', '--pause', '0s'];
    expect(await lab(undo, 'prod-eu\n')).toMatchObject({ code: 1, stderr: expect.stringContaining('--risky apply') });
    for (const api of apis) expect(await scriptOf(api)).toBe(changed);
    const undone = await lab([...undo, '--risky', 'apply'], 'prod-eu\n');
    expect(undone.code, undone.stdout + undone.stderr).toBe(0);
    for (const api of apis) expect(await scriptOf(api)).toContain('crit = 10.0');
    expect(await lab(['rollout', 'eu-copy', 'prod-eu', '--pause', '0s'], 'prod-eu\n')).toMatchObject({ code: 0 });

    // The second rollout undoes the first edit. It also adds a template variable that the cluster's existing task does
    // not set.
    const original = changed.replace('crit = 5.0', 'crit = 10.0');
    await send(member?.api, 'PATCH', '/tasks/cpu_high', { script: original });
    await send(member?.api, 'PATCH', '/tasks/mem', { status: 'disabled' });
    await send(member?.api, 'PATCH', '/templates/any', { script: `var name string\n${template}.measurement(name)` });
    const mem = { status: 'enabled', vars: { name: { type: 'string', value: 'mem' } } };
    await send(member?.api, 'PATCH', '/tasks/mem', mem);
    const again = await lab(['rollout', 'eu-copy', 'prod-eu', '--pause', '1s'], 'prod-eu\n');
    expect(again.code, again.stdout).toBe(0);
    for (const api of apis) {
      expect(await scriptOf(api)).toBe(original);
      expect(await (await fetch(`${api}/kapacitor/v1/tasks/mem`)).json()).toMatchObject({
        ...mem,
        'template-id': 'any',
      });
    }
  } finally {
    await lab(['down', '--lab', 'eu-copy']);
    await remote.stop();
    removeHome(home);
  }
});

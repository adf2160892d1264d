/** `import --to` carries the open alerts across. What counts is what the receiver gets. */
import { expect, test } from '@playwright/test';
import { testAuthority } from '../electron/connections/testing/certificates.contract.ts';
import { standIn } from '../member/io/autoscale/testing/stand-in.ts';
import { run } from './fixtures/lab-process.ts';
import { originalKapacitord, startSecured, withoutOriginal, type SecuredMember } from './fixtures/secured-member.ts';

const authority = testAuthority('Example CA');
const login = { user: 'admin', password: 'a-long-password' };
const rule = (name: string, rest: string) => ({
  id: name,
  type: 'stream',
  status: 'enabled',
  dbrps: [{ db: 'd', rp: 'r' }],
  script: `stream|from().groupBy('host')|alert().id('{{ index .Tags "host" }}').crit(lambda: "v" > 1)${rest}`,
});
const tasks = ['once', 'repeating', 'inline'];

async function write(members: readonly SecuredMember[], values: Readonly<Record<string, number>>): Promise<void> {
  const lines = Object.entries(values).map(([host, value]) => `m,host=${host} v=${value} ${Date.now()}000000`);
  for (const member of members) await member.call('/write?db=d&rp=r', { method: 'POST', body: lines.join('\n') });
}

async function importInto(target: SecuredMember, source: SecuredMember, ...more: string[]): Promise<string> {
  const address = ({ url }: SecuredMember): string => url.replace('//', `//${login.user}:${login.password}@`);
  const words = ['import', '--from', address(source), '--to', address(target), '--skipVerify', ...more];
  const { code, stdout, stderr } = await run('lab/kapacitor-lab.js', words);
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}

const topicsOfDown = async (target) =>
  (await target.call('/alerts/firing')).alerts.filter(({ id }) => id === 'down').map(({ topic }) => topic);

async function clearDown(targets: readonly SecuredMember[]): Promise<void> {
  const clear = (target, topic) => target.call(`/alerts/topics/${topic}/events/down`, { method: 'DELETE' });
  for (const topic of ['once', 'repeating', 'script:inline']) await clear(targets[0], topic);
}

for (const [title, program, size] of [
  ['one of our members to another', undefined, 1],
  ['one of our members to a cluster', undefined, 2],
  ['an original to a cluster', originalKapacitord, 2],
] as const)
  test(`moves from ${title} without a page, and loses no OK`, async () => {
    test.skip(program === '', withoutOriginal);
    const pager = await standIn(() => ({ body: '' }));
    const source = await startSecured({ authority, ...login, ...(program === undefined ? {} : { program }) });
    const targets: SecuredMember[] = [];
    const told = (task: string): string[] =>
      pager.asked
        .filter(({ path }) => path === `/${task}`)
        .map(({ body }) => `${JSON.parse(body).id} ${JSON.parse(body).level}`)
        .toSorted();
    /** Waits until each task's receiver has exactly these new alerts. */
    const expectNews = async (news: readonly string[]): Promise<void> => {
      await expect.poll(() => tasks.map(told)).toEqual([news, news, news]);
      pager.asked.length = 0;
    };
    try {
      for (let i = 0; i < size; i++) targets.push(await startSecured({ authority, ...login }));
      for (const { rpc } of targets.slice(1))
        await targets[0]?.call('/cluster/members', { method: 'POST', json: { rpc }, timeoutMs: 15_000 });
      const define = (path: string, json: object) => source.call(path, { method: 'POST', json });
      for (const [topic, match] of [
        ['once', ''],
        ['repeating', 'changed() == TRUE'],
      ])
        await define(`/alerts/topics/${topic}/handlers`, {
          id: 'h',
          kind: 'post',
          match,
          options: { url: `${pager.url}/${topic}` },
        });
      await define('/tasks', rule('once', ".stateChangesOnly().topic('once')"));
      await define('/tasks', rule('repeating', ".topic('repeating')"));
      await define('/tasks', rule('inline', `.stateChangesOnly().post('${pager.url}/inline')`));
      await write([source], { stays: 2, ends: 2, returns: 2, down: 2 });
      await expectNews(['down CRITICAL', 'ends CRITICAL', 'returns CRITICAL', 'stays CRITICAL']);
      for (const target of targets) expect(await importInto(target, source)).toMatch(/page once[^]*Carried 12 open/);

      await write([source], { returns: 0 });
      await expectNews(['returns OK']);
      expect(await importInto(targets[0], source, '--all-members')).toContain('Carried 9 open');
      for (const target of targets)
        for (const id of tasks) await target.call(`/tasks/${id}`, { method: 'PATCH', json: { status: 'enabled' } });
      await write(targets, { stays: 2, ends: 0, returns: 2, fresh: 2 });
      await expectNews(['ends OK', 'fresh CRITICAL', 'returns CRITICAL']);
      for (const target of targets)
        await expect
          .poll(() => target.call('/alerts/topics/once/events/stays'))
          .toMatchObject({ state: { level: 'CRITICAL' } });

      // A host that has been down all the time is listed, until somebody clears its alerts.
      for (const target of targets) expect(await topicsOfDown(target)).toHaveLength(tasks.length);
      await clearDown(targets);
      await expectNews(['down OK']);
      for (const target of targets) await expect.poll(() => topicsOfDown(target)).toEqual([]);

      // A level that is carried for a running task would hide this host's first page.
      await write([source], { late: 2 });
      await expectNews(['late CRITICAL']);
      for (const target of targets) expect(await importInto(target, source)).toContain('already run on the target');
      await write(targets, { stays: 0, late: 2 });
      await expectNews(['late CRITICAL', 'stays OK']);
    } finally {
      for (const member of [source, ...targets]) await member.stop();
      await pager.close();
    }
  });

/** A read-only connection's terminal, in front of a member that would let anybody change anything. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { httpCall } from '../../electron/watch/http-call.ts';
import { call } from '../fixtures/deployment.ts';
import { startMember } from '../fixtures/member-process.ts';
import { originalKapacitord, withoutOriginal } from '../fixtures/secured-member.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { connect } from '../pages/connect-wizard.ts';
import { Terminals } from '../pages/terminals.ts';

const task = { id: 'disk', type: 'stream', dbrps: [{ db: 'd', rp: 'r' }], script: 'stream|from()' };
const toml = '[reporting]\nenabled = false\n[[influxdb]]\nenabled = false\n';

for (const [name, program] of [
  ['our member', undefined],
  ['an original', originalKapacitord],
])
  test(`no route changes ${name} through a read-only terminal`, async ({ fresh }) => {
    test.skip(program === '', withoutOriginal);
    const member = await startMember({ program, toml, http: 'log-enabled = true' });
    try {
      await call(member.api, 'POST', '/tasks', task);
      const { page, home } = await fresh();
      await connect(page, { name: 'eu', addresses: [member.api], members: 1 });
      await page.getByRole('tab', { name: 'Terminals' }).click();
      const terminals = new Terminals(page);
      await terminals.expectPrompt('127.0.0.1');
      const run = async (line) => (await terminals.type('127.0.0.1', line)).join('');
      expect(await run(`kapacitor -url ${member.api} delete tasks disk`)).toContain('eu is read-only');
      expect(await run('kapacitor -url http://127.0.0.1:1 list tasks')).toContain('is not a member of eu');
      const alias = member.api.replace('127.0.0.1', 'localhost');
      for (const words of ['align --like localhost --prune --yes', `import --from ${member.api}`])
        expect(await run(`kapacitor-lab ${words} --to ${alias}`)).toMatch(
          /eu is read-only, so nothing was changed(?!\.)/,
        );

      await run(`printenv KAPACITOR_URL > ${member.dir}/relay`);
      const relay = readFileSync(join(member.dir, 'relay'), 'utf8').trim();
      const paths = Object.keys(JSON.parse((await httpCall(`${relay}/kapacitor/v1/:routes`)).value.body));
      expect(paths.length).toBeGreaterThan(25);
      for (const path of paths)
        for (const method of ['POST', 'PUT', 'PATCH', 'DELETE']) {
          const answer = await httpCall(relay + path.replace(/\/$/, '/disk'), { method, body: JSON.stringify(task) });
          expect([method, path, answer.value.status]).toEqual([method, path, 403]);
        }
      expect(await run('kapacitor list tasks')).toContain('disk');
      expect(member.output().match(/msg="http request".* method=(?!GET)/g)).toHaveLength(1);
      expect(existsSync(join(home, 'changes.jsonl'))).toBe(false);

      await page.keyboard.type('exit\n');
      await expect(page.getByText('The shell exited')).toBeVisible();
      expect((await httpCall(relay)).ok).toBe(false);
    } finally {
      await member.stop();
    }
  });

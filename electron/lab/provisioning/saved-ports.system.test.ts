import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createTask } from '../../../member/api/routes/tasks.ts';
import { createHandler } from '../../../member/api/routes/topics.ts';
import { portNews } from '../../contract/busy-ports.ts';
import { findPrograms } from '../../system/programs.ts';
import { endpointOf } from '../lab-context.ts';
import { Lab } from '../lab.ts';
import { portsOf } from './plan.ts';
import { makeValidPlan } from './valid-plan.ts';

test("other labs leave a stopped lab's ports alone, and its handlers follow an inbox that has to move", async () => {
  const home = mkdtempSync(join(tmpdir(), 'kl-ports-'));
  vi.stubEnv('KAPACITOR_LAB_HOME', home);
  const named = (name) => ({ name, dir: join(home, name), members: 1, data: { kind: 'none' } });
  const { value: unsaved } = await makeValidPlan(named('other'), null);
  const { value: lab } = await Lab.open({
    options: named('mine'),
    programs: findPrograms(import.meta.filename),
    host: 'browser',
    scenarios: [],
    home: null,
    lockFolder: null,
  });
  onTestFinished(() => lab.stop().then(() => rmSync(home, { recursive: true })));
  expect(await lab.start()).toEqual({ ok: true });
  const { plan } = lab;
  const [endpoint, url] = [endpointOf(plan, plan.members[0]), `http://127.0.0.1:${plan.inboxPort}/t`];
  const script = `stream|from().measurement('m')|alert().crit(lambda: TRUE).topic('own').post('${url}/inline')`;
  await endpoint.api.send(createTask({ id: 'own', script, status: 'enabled', dbrps: [{ db: 'd', rp: 'r' }] }));
  await endpoint.api.send(createHandler('own', { id: 'h', kind: 'post', options: { url: `${url}/own` } }));
  await lab.stop();

  for (const earlier of [null, unsaved]) {
    const { value: other } = await makeValidPlan(named('other'), earlier);
    expect(new Set([...portsOf(plan), ...portsOf(other)].map(({ port }) => port)).size).toBe(8);
  }

  const stranger = createServer().listen(plan.inboxPort, '127.0.0.1');
  onTestFinished(() => void stranger.close());
  await once(stranger, 'listening');
  expect(await lab.start()).toEqual({ ok: true });
  expect(portNews(lab.store.state.lab.plan)).toContain(`The inbox moves from port ${plan.inboxPort}`);
  await endpoint.write('d', 'r', 'm v=1');
  await expect
    .poll(() =>
      lab.running
        .inboxAfter(0)
        .deliveries.map(({ topic }) => topic)
        .sort(),
    )
    .toEqual(['inline', 'own']);
});

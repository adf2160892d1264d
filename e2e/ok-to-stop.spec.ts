/** Five of the simulator's drawn clusters, with real members: asks the command, kills the member, and looks at the receiver. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { expect } from '@playwright/test';
import { call, test } from './fixtures/deployment.ts';
import { drawCluster, judgeFailover, pages, scriptOf } from './window-judge/failover-judge.ts';

const patience = { timeout: 90_000, intervals: [1_000] };
/** Which members own the topic depends on their random IDs, so all do. */
const seeds = Array.from({ length: 40 }, (_, index) => index + 1)
  .filter((seed) => drawCluster(seed).redundancy === drawCluster(seed).members.length)
  .slice(0, 5);

for (const seed of seeds)
  test(`real members give the simulator's answer for cluster ${seed}, and it is true`, async ({ deployment }) => {
    test.setTimeout(300_000);
    const drawn = drawCluster(seed);
    const got = new Set<string>();
    const receiver = createServer(
      (request, response) => void json(request).then(({ id }) => response.end(String(got.add(id).size))),
    );
    await once(receiver.listen(0, '127.0.0.1'), 'listening');
    const endpoint = `[[httppost]]\nendpoint = "rx"\nurl = "http://127.0.0.1:${receiver.address().port}"`;
    const members = await Promise.all(
      drawn.members.map(async (own) => {
        const toml = `[[influxdb]]\nenabled = false\n[alert]\ndelay-per-member = "1s"\n${own.hasHandler ? endpoint : ''}`;
        const [member] = await deployment.members(1, false, { toml });
        return { ...own, ...member };
      }),
    );
    const target = members[drawn.target];
    for (const { rpc } of members.filter((one) => one !== target))
      await call(target.api, 'POST', '/cluster/members', { rpc });
    await call(target.api, 'POST', '/alerts/topics/alerts/handlers', {
      id: 'post',
      kind: 'post',
      options: { endpoint: 'rx' },
    });
    const task = { type: 'stream', status: 'enabled', dbrps: [{ db: 'd', rp: 'r' }] };
    for (const { api, tasks } of members)
      for (const { id, limit } of tasks)
        await call(api, 'POST', '/tasks', { ...task, id, script: scriptOf(id, limit) });
    for (const one of members) if (one.isDown) await one.stop('SIGKILL');
    let value = 0;
    const writer = setInterval(() => {
      const time = `${Date.now()}000000`;
      // Writes to a member that was killed fail.
      void Promise.allSettled(
        members.map(({ api, hosts }) =>
          fetch(`${api}/write?db=d&rp=r`, {
            method: 'POST',
            body: hosts.map((host) => `m,h=${host} v=${value} ${time}`).join('\n'),
          }),
        ),
      );
    }, 500);
    try {
      const { answer, losses } = (await judgeFailover(seed)).outlook;
      const ask = async () => {
        const { code, text } = await deployment.run(['ok-to-stop', new URL(target.api).host, target.api, '--json']);
        return { code, ...JSON.parse(text) };
      };
      await expect
        .poll(ask, patience)
        .toMatchObject({ code: { safe: 0, unsafe: 1, unknown: 3 }[answer], answer, losses });
      const status = async () => (await deployment.run(['status', target.api, '--check'])).code;
      if (drawn.isHealthy) await expect.poll(status, patience).toBe(0);
      await target.stop('SIGKILL');
      value = 1;
      if (answer === 'safe') await expect.poll(() => [...got].sort(), patience).toEqual(pages);
      expect(await status()).toBe(3);
    } finally {
      clearInterval(writer);
      receiver.close();
    }
  });

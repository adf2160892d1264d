/** Somebody is paged at night, and has only a phone. Two real members serve the page, behind a proxy with HTTPS. */
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { request } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, test, type Browser, type Page } from '@playwright/test';
import { standIn } from '../member/io/autoscale/testing/stand-in.ts';
import { selfSigned } from '../member/io/testing/self-signed.ts';
import { launchChromium } from './fixtures/app-host.ts';
import { violationsOn } from './fixtures/axe.ts';
import { startMember, type MemberProcess } from './fixtures/member-process.ts';
import { logIn, look, phone } from './fixtures/phone.ts';
import { addUser } from './fixtures/secured-member.ts';
import { tempFolder } from './fixtures/temp-folder.ts';

const script = `stream|from().measurement('ping').groupBy('host', 'rack')
  |alert().id('{{ index .Tags "host" }}').message('{{ .ID }} loses {{ index .Fields "loss" }}% of its pings')
    .crit(lambda: "loss" > 50).stateChangesOnly().topic('hosts')`;

const cleanUps: (() => unknown)[] = [];
test.afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

/** Passes on only the page's path, below a prefix, to the first member that is running. `strays` lists the rest. */
async function startProxy(members: readonly MemberProcess[]): Promise<{ url: string; strays: string[] }> {
  const folder = tempFolder('kapacitor-proxy-');
  const files = selfSigned(folder);
  const strays: string[] = [];
  const server = createServer({ cert: readFileSync(files.cert), key: readFileSync(files.key) }, (asked, answer) => {
    const { url = '', method } = asked;
    if (!url.startsWith('/east/on-call/')) {
      strays.push(url);
      return void answer.writeHead(404).end();
    }
    const member = members.find(({ process }) => process.signalCode === null);
    const headers = { ...asked.headers, host: 'kapacitor', 'x-forwarded-for': asked.socket.remoteAddress };
    const passed = request(`${member?.api}${url.slice('/east'.length)}`, { method, headers, agent: false }, (reply) =>
      reply.pipe(answer.writeHead(reply.statusCode ?? 502, reply.headers)),
    );
    asked.pipe(passed).on('error', (error) => answer.writeHead(502).end(error.message));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  cleanUps.push(() => {
    server.close().closeAllConnections();
    rmSync(folder, { recursive: true });
  });
  return { url: `https://localhost:${(server.address() as AddressInfo).port}/east`, strays };
}

async function call(member: MemberProcess, path: string, body?: object | string): Promise<string> {
  const response = await fetch(`${member.api}/kapacitor/v1/${path}`, {
    headers: { Authorization: 'Token root:pw' },
    ...(body !== undefined && { method: 'POST', body: typeof body === 'string' ? body : JSON.stringify(body) }),
  });
  const text = await response.text();
  expect(response.ok, `${path}: ${text}`).toBe(true);
  return text;
}

/** Each member has its own users, so Ada's password has another hash on each. */
async function startCluster(members: MemberProcess[], pageUrl: string, pagerUrl: string): Promise<void> {
  const toml = `[auth]\nbcrypt-cost = 4\n[pagerduty2]\nenabled = true\nurl = "${pagerUrl}"\nrouting-key = "key"\n[[influxdb]]\nenabled = false\n`;
  for (let count = 0; count < 2; count++) {
    const member = await startMember({
      http: `auth-enabled = true\npage-url = "${pageUrl}"`,
      toml,
      environment: { KAPACITOR_RPC_JOIN_SECRET: 'sesame' },
    });
    cleanUps.push(() => member.stop('SIGKILL'));
    members.push(member);
    await addUser(join(member.dir, 'kapacitor.conf'), 'root', 'pw');
    await call(member, 'users', { name: 'ada', password: 'at night', permissions: ['silence'] });
  }
  const [first, second] = members as [MemberProcess, MemberProcess];
  await call(first, 'cluster/members', { rpc: second.rpc });
  for (const member of members)
    await call(member, 'tasks', { id: 'ping', script, dbrps: [{ db: 'd', rp: 'r' }], status: 'enabled' });
  const options = { by: ['rack'], topic: 'racks', wait: '1s', interval: '1s' };
  await expect(() => call(first, 'alerts/topics/hosts/handlers', { id: 'by-rack', kind: 'group', options })).toPass();
  await call(first, 'alerts/topics/racks/handlers', { id: 'pager', kind: 'pagerduty2' });
  for (const member of members)
    await expect.poll(() => call(member, 'alerts/topics/racks/handlers').catch(String)).toContain('pagerduty2');
}

async function setUp() {
  const members: MemberProcess[] = [];
  const proxy = await startProxy(members);
  const pages = () => pager.asked.filter(({ method }) => method === 'POST').map(({ body }) => JSON.parse(body));
  const pager = await standIn(({ method }) =>
    method === 'POST'
      ? { status: 202, body: '{"status":"success"}' }
      : { body: `<!doctype html><a href="${pages()[0].links[0].href}">${pages()[0].links[0].text}</a>` },
  );
  cleanUps.push(() => pager.close());
  await startCluster(members, proxy.url, pager.url);
  const [first, second] = members as [MemberProcess, MemberProcess];
  const write = async (to: readonly MemberProcess[], loss: number, ...hosts: string[]) => {
    const lines = hosts.map((host) => `ping,host=${host},rack=r1 loss=${loss} ${Date.now()}000000`).join('\n');
    await Promise.all(to.map((member) => call(member, 'write?db=d&rp=r', lines)));
  };
  const summaries = () =>
    pages()
      .map(({ payload }) => payload.summary)
      .join('\n');
  return { members, first, second, proxy, pager, pages, summaries, write };
}

/** The checker is itself a script, so it gets a page that may run them. */
async function expectAccessible(browser: Browser, page: Page): Promise<void> {
  const checked = await (
    await browser.newContext({ ...phone, storageState: await page.context().storageState() })
  ).newPage();
  await checked.goto(page.url());
  await checked.getByText('Silence…').click();
  for (const colorScheme of ['light', 'dark'] as const) {
    await checked.emulateMedia({ colorScheme });
    expect(await violationsOn(checked)).toEqual([]);
  }
}

test('follow a page on a phone, log in, silence the rack, and undo it on another member', async () => {
  const { members, first, second, proxy, pager, pages, summaries, write } = await setUp();
  await write(members, 100, 'web-01', 'web-02', 'db-01');
  await expect.poll(summaries).toContain('3 alerts');
  for (const member of members) await expect.poll(() => call(member, 'alerts/firing')).toContain('3 alerts');

  const browser = await launchChromium();
  cleanUps.push(() => browser.close());
  const context = await browser.newContext({ ...phone, javaScriptEnabled: false });
  const page = await context.newPage();
  const followLink = async () => {
    await page.goto(pager.url);
    await page.getByRole('link', { name: 'Open the alert' }).click();
  };
  await followLink();
  await logIn(page, 'at noon');
  await expect(page.getByRole('alert')).toHaveText('The name or the password is wrong.');
  await look(page, 'login');
  await logIn(page, 'at night');
  const headline = page.getByRole('heading', { level: 1 });
  await expect(headline).toContainText('rack=r1 is CRITICAL: 3 alerts');
  await expect(page.getByRole('link', { name: /loses 100% of its pings/ })).toHaveCount(3);
  await expect(page.getByRole('button', { name: 'Acknowledge' })).toBeInViewport();
  expect(await context.cookies()).toMatchObject([
    { path: '/east/on-call/', httpOnly: true, secure: true, sameSite: 'Lax' },
  ]);

  await page.getByText('Silence…').click();
  await page.getByLabel('All with rack=r1').check();
  await page.getByRole('combobox', { name: 'How long', exact: true }).selectOption('4 hours');
  await page.getByLabel('Reason').fill('The switch is <b>dead</b>');
  await look(page, 'group');
  await page.getByRole('button', { name: 'Silence', exact: true }).click();
  const silenced = page.getByRole('region', { name: 'Silenced' });
  await expect(silenced).toContainText(/rack=r1\s+The switch is <b>dead<\/b>\s+By ada/);
  await look(page, 'silenced');

  await expect.poll(() => call(second, 'alerts/silences')).toContain('The switch is');
  await first.stop('SIGKILL');
  await write([second], 100, 'db-02');
  await expect.poll(() => call(second, 'alerts/history?id=db-02')).toContain('"outcome":"held"');
  expect(summaries()).not.toContain('db-02');

  // The link comes from another site again, and the other member accepts the login.
  await followLink();
  await expect(page.getByRole('contentinfo')).toContainText(`from the member ${new URL(second.api).host}`);
  await page.getByRole('link', { name: 'All alerts' }).click();
  await expect(headline).toHaveText('2 problems');
  await look(page, 'firing');
  await page.getByRole('button', { name: 'End the silence' }).click();
  await expect(page.getByText('There are no silences.')).toBeVisible();
  await expect.poll(summaries, { timeout: 120_000 }).toContain('db-02');

  await write([second], 0, 'web-01', 'web-02', 'db-01', 'db-02');
  await expect.poll(() => pages().at(-1).event_action, { timeout: 120_000 }).toBe('resolve');
  await expect.poll(() => call(second, 'alerts/firing')).toBe('{"alerts":[]}\n');
  await followLink();
  await expect(page.getByRole('main')).toContainText(/OK\s+Recovered/);
  await look(page, 'recovered');

  await expectAccessible(browser, page);
  await page.getByRole('button', { name: 'Log out' }).click();
  await expect(headline).toHaveText('Log in to see alerts');
  expect(await context.cookies()).toEqual([]);
  expect(proxy.strays).toEqual([]);
});

/** A night on a phone, behind a real nginx with the manual's own text. What the page says is compared with the pager's log. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { testAuthority } from '../electron/connections/testing/certificates.contract.ts';
import { standIn } from '../member/io/autoscale/testing/stand-in.ts';
import { freePorts } from '../member/io/testing/free-ports.ts';
import { launchChromium } from './fixtures/app-host.ts';
import { readGuide } from './fixtures/guide-page.ts';
import { hasOauth2Proxy, startOauth2Proxy } from './fixtures/oauth2-proxy.ts';
import { logIn, look, phone } from './fixtures/phone.ts';
import { startSecured, type SecuredMember } from './fixtures/secured-member.ts';
import { tempFolder } from './fixtures/temp-folder.ts';

const nginx = '/usr/sbin/nginx';
test.skip(!existsSync(nginx), 'needs nginx (Debian: nginx-light)');

const authority = testAuthority('members');
const runbook = 'https://wiki.example.com/runbooks/disk?path=data&step=1';
const [disk, group] = ['disk:db-01://data', 'hosts:by-rack:rack=r1'];
const hosts = Array.from({ length: 12 }, (_, index) => `web-${String(index + 1).padStart(2, '0')}`);
const scripts = {
  ping: `stream|from().measurement('ping').groupBy('host', 'rack')|alert().id('{{ index .Tags "host" }}')
    .message('{{ .ID }} loses {{ index .Fields "v" }}% of its pings').crit(lambda: "v" > 50).stateChangesOnly().topic('hosts')`,
  disk: `stream|from().measurement('disk').groupBy('host')|alert().id('${disk}').message('db-01 is {{ index .Fields "v" }}% full')
    .details('<p>Delete old dumps first.</p><a href="${runbook}">Runbook:</a>').crit(lambda: "v" > 90).stateChangesOnly().topic('pages')`,
};

const cleanUps: (() => unknown)[] = [];
test.afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

/** Only addresses and paths are changed. The header is one that hardened servers add to all their sites. */
function startNginx(
  port: number,
  members: readonly SecuredMember[],
  trusted: string,
  edit = (recipe: string) => recipe,
): void {
  const dir = tempFolder('kapacitor-nginx-');
  const { cert, key } = authority.sign('localhost');
  const recipe = /```nginx\n([^]*?)```/.exec(readGuide('on-call.md#the-on-call-page'))?.[1] ?? '';
  const server = edit(recipe)
    .replace('listen 443', `listen 127.0.0.1:${port}`)
    .replaceAll('/etc/ssl', dir)
    .replaceAll(/kapacitor-(\d):9092/g, (_all, number) => new URL(members[(number - 1) % members.length].url).host);
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${dir};`);
  const config = `daemon off; master_process off; pid ${dir}/pid; events {}
    http { access_log off; ${temporary.join(' ')} add_header Referrer-Policy no-referrer always; ${server} }`;
  const files = { 'alerts.pem': cert, 'alerts.key': key, 'kapacitor-ca.pem': trusted, 'nginx.conf': config };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);
  const child = spawn(nginx, ['-e', join(dir, 'error.log'), '-c', join(dir, 'nginx.conf')], { stdio: 'inherit' });
  const ended = once(child, 'exit');
  cleanUps.push(async () => {
    child.kill();
    await ended;
    rmSync(dir, { recursive: true });
  });
}

const post = (member: SecuredMember, path: string, json: object) => member.call(path, { method: 'POST', json });
const read = async (member: SecuredMember, path: string) => JSON.stringify(await member.call(path));

async function startMember(pageUrl: string, options = ''): Promise<SecuredMember> {
  const toml = '[auth]\nbcrypt-cost = 4\n[alert]\nredundancy = 3\ndelay-per-member = "2s"\n';
  const member = await startSecured({
    authority,
    user: 'root',
    password: 'pw',
    http: `page-url = "${pageUrl}"\n${options}`,
    toml,
  });
  cleanUps.push(() => member.stop());
  await post(member, '/users', { name: 'ada', password: 'at night', permissions: ['silence'] });
  return member;
}

async function openPhone(): Promise<Page> {
  const browser = await launchChromium();
  cleanUps.push(() => browser.close());
  return (await browser.newContext({ ...phone, javaScriptEnabled: false })).newPage();
}

async function setUp() {
  const [port] = await freePorts(1);
  const site = `https://localhost:${port}`;
  const members = await Promise.all([0, 1, 2].map(() => startMember(site)));
  const [first, ...others] = members;
  const pager = { isRefusing: false, accepted: [], refused: [] };
  const receiver = await standIn(({ body }) => {
    (pager.isRefusing ? pager.refused : pager.accepted).push(JSON.parse(body));
    return { status: pager.isRefusing ? 400 : 200, body: '{}' };
  });
  cleanUps.push(() => receiver.close());
  for (const { rpc } of others) await expect(() => post(first, '/cluster/members', { rpc })).toPass();
  const options = { by: ['rack'], topic: 'pages', wait: '2s', interval: '2s', remind: '5s' };
  await expect(() => post(first, '/alerts/topics/hosts/handlers', { id: 'by-rack', kind: 'group', options })).toPass();
  await post(first, '/alerts/topics/pages/handlers', { id: 'pager', kind: 'post', options: { url: receiver.url } });
  for (const member of members) {
    await expect.poll(() => read(member, '/alerts/topics/pages/handlers')).toContain('pager');
    for (const [id, script] of Object.entries(scripts))
      await post(member, '/tasks', { id, script, dbrps: [{ db: 'd', rp: 'r' }], status: 'enabled' });
  }
  startNginx(port, members, authority.ca);
  const write = async (to: readonly SecuredMember[], value: number, ...series: string[]) => {
    const body = series.map((one) => `${one} v=${value} ${Date.now()}000000`).join('\n');
    await Promise.all(to.map((member) => member.call('/write?db=d&rp=r', { method: 'POST', body })));
  };
  const accepted = (id: string) => pager.accepted.filter((event) => event.id === id);
  return { site, members, pager, accepted, write };
}

/** The page doesn't reload by itself. */
async function shows(page: Page, text: string | RegExp): Promise<void> {
  await expect(async () => {
    await page.reload();
    await expect(page.getByRole('main')).toContainText(text, { timeout: 100 });
  }).toPass();
}

test('a rack dies, a disk fills, the pager refuses a recovery, and a member dies', async () => {
  const { site, members, pager, accepted, write } = await setUp();
  const [first, ...others] = members;
  const page = await openPhone();
  const [headline, main] = [page.getByRole('heading', { level: 1 }), page.getByRole('main')];
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const rack = hosts.map((host) => `ping,host=${host},rack=r1`);
  await page
    .context()
    .addCookies([1, 2, 3, 4, 5].map((n) => ({ name: `sso${n}`, value: 'x'.repeat(4_000), url: site })));

  await write(members, 100, ...rack);
  await write(members, 97, 'disk,host=db-01');
  await expect
    .poll(() => [accepted(disk).length, accepted(group).at(-1)?.message])
    .toEqual([1, expect.stringContaining('12 alerts')]);
  await page.goto(accepted(disk)[0].link);
  await logIn(page, 'at night');
  await shows(page, /db-01 is 97% full.*Delivered.*Delete old dumps first.*pager.*accepted/s);
  await expect(page.getByRole('link', { name: runbook })).toHaveAttribute('href', runbook);
  await look(page, 'disk');

  await page.getByRole('link', { name: 'All alerts' }).click();
  await expect(headline).toHaveText('2 problems');
  await expect(page.getByRole('link', { name: /loses 100%/ })).toHaveCount(0);
  await look(page, 'problems');
  await page.getByText('12 alerts in this group').click();
  await look(page, 'unfolded');
  await page.getByRole('link', { name: 'web-01 loses' }).click();
  await press('Acknowledge');
  await expect(main).toContainText(`The group ${group} goes on reminding every 5 s, for 11 alerts that are not`);
  const reminded = accepted(group).length;
  await look(page, 'acknowledged');
  await expect.poll(() => accepted(group).slice(reminded).at(-1)?.message).toMatch(/^Reminder/);
  await press('Acknowledge the group');
  await expect(main).toContainText(`The group ${group} is acknowledged too.`);
  await expect.poll(() => read(first, `/alerts/history?id=${group}`)).toContain('"outcome":"held"');
  const told = accepted(group).length;

  pager.isRefusing = true;
  await write(members, 40, 'disk,host=db-01');
  await expect.poll(() => pager.refused).toMatchObject([{ id: disk, level: 'OK' }]);
  pager.isRefusing = false;
  await post(first, '/alerts/silences', { match: { id: disk }, for: '1h', reason: 'It flaps', author: 'bob' });
  for (const member of others) await expect.poll(() => read(member, '/alerts/silences')).toContain('It flaps');
  for (const value of [95, 41]) await write(members, value, 'disk,host=db-01');
  await page.goto(`${site}/on-call/`);
  await shows(page, `The handler pager of pages has failed to send the recovery of ${disk}.`);
  await look(page, 'refused');

  process.kill(first.pid, 'SIGKILL');
  await page.getByRole('link', { name: disk, exact: true }).click();
  await shows(page, /no contact with 1 of 3.*41% full.*pager has failed to send this OK.*refused: status 400/s);
  await expect(page.getByRole('contentinfo')).toContainText(`from the member ${new URL(others[0].url).host}`);
  expect(accepted(disk).map(({ level }) => level)).toEqual(['CRITICAL']);
  await look(page, 'behind');
  await press('Send again');
  await shows(page, /What the handlers did\s*pager[^:]*accepted/);
  await expect(main).not.toContainText('has failed');
  expect(accepted(disk).map(({ level }) => level)).toEqual(['CRITICAL', 'OK']);
  await look(page, 'repaired');

  expect(accepted(group)).toHaveLength(told);
  await write(others, 0, ...rack);
  await expect.poll(() => accepted(group).at(-1).level, { timeout: 120_000 }).toBe('OK');
  await page.goto(`${site}/on-call/`);
  await shows(page, 'This member knows of no firing alert');
  await look(page, 'morning');
});

test('nginx passes on nothing but the page, and no password to a member whose certificate it can not verify', async () => {
  const [trusting, doubting] = await freePorts(2);
  const member = await startMember(`https://localhost:${trusting}`);
  startNginx(trusting, [member], authority.ca);
  startNginx(doubting, [member], testAuthority('others').ca);
  const { request } = await openPhone();
  const status = (port: number, path: string) =>
    request.get(`https://127.0.0.1:${port}${path}`).then((answer) => answer.status(), String);
  await expect.poll(() => status(trusting, '/on-call/')).toBe(200);
  await expect.poll(() => status(doubting, '/on-call/')).toBe(502);
  for (const path of ['/kapacitor/v1/ping', '/on-call/..%2Fkapacitor/v1/ping'])
    expect(await status(trusting, path)).toBe(404);
});

test("the manual's single sign-on leads to the linked alert, and names the visitor truly", async () => {
  test.skip(!hasOauth2Proxy(), 'needs oauth2-proxy (conda-forge)');
  const guide = readGuide('on-call.md#the-on-call-page').split('## Single sign-on')[1];
  const [options, added, errorPage] = [
    /```toml\n\[http\]\n([^]*?)```/,
    /```nginx\n([^]*?)```/,
    /`(error_page 401.*?)`/,
  ].map((block) => block.exec(guide)[1]);
  const [port, closedPort] = await freePorts(2);
  const site = `https://localhost:${port}`;
  const member = await startMember(site, options);
  const signOn = await startOauth2Proxy(site, 'grace@example.com');
  cleanUps.push(() => signOn.stop());
  startNginx(port, [member], authority.ca, (recipe) =>
    recipe
      .replace('location /on-call/ {', (start) => `${added}\n${start} ${errorPage}`)
      .replaceAll('127.0.0.1:4180', `127.0.0.1:${signOn.port}`)
      // The first member is down.
      .replace('kapacitor-1:9092', `127.0.0.1:${closedPort}`),
  );
  await post(member, '/alerts/silences', {
    match: { topic: 'hosts' },
    for: '1h',
    reason: 'moving racks',
    author: 'root',
  });

  const page = await openPhone();
  await page.setExtraHTTPHeaders({ 'X-Forwarded-User': 'root' });
  await post(member, '/tasks', { id: 'disk', script: scripts.disk, dbrps: [{ db: 'd', rp: 'r' }], status: 'enabled' });
  await member.call('/write?db=d&rp=r', { method: 'POST', body: 'disk,host=db-01 v=97' });
  await expect
    .poll(() => page.request.get(`${site}/oauth2/sign_in`).then((answer) => answer.status(), String))
    .toBe(200);
  const link = `${site}/on-call/alert?${new URLSearchParams({ id: disk, topic: 'pages' }).toString()}`;
  await page.goto(link);
  expect(page.url()).toBe(link);
  await shows(page, 'db-01 is 97% full');
  expect((await page.context().cookies()).length).toBeGreaterThan(1);
  await page.goto(`${site}/on-call/`);
  await expect(page.locator('footer')).toContainText('Logged in as grace@example.com');
  await look(page, 'single-sign-on');
  await page.getByRole('button', { name: 'End the silence' }).click();
  await expect.poll(() => read(member, '/alerts/history')).toContain('grace@example.com');
  expect((await page.goto(`${site}/kapacitor/v1/tasks`)).status()).toBe(404);
});

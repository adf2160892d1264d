/** Users and the page's logins on several real members (rules D27 and D44). */
import { chmodSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { startMetaStandIn } from '../../services/users/meta-stand-in.ts';
import { adminLogin, allAlive, guardedMember, joinAll, runProgram } from '../testing/guarded-member.ts';
import { bundleMember } from '../testing/member-process.ts';
import { bundleRelease, isInHistory } from '../testing/released-member.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const [first, second] = ['the first password', 'the second password'];
const longMs = 400_000;
let kapacitorctl = '';

beforeAll(async () => {
  const bundle = await bundleMember('member/cli/kapacitorctl.ts');
  kapacitorctl = bundle.program;
  return () => bundle.dispose();
});

const ctl = ({ address }, line: string, password = '') =>
  runProgram(kapacitorctl, ['user', ...line.split(' '), '-url', `http://${adminLogin}@${address}`], password);
const onEach = (all, ask) => Promise.all(all.map(ask));
const statuses = (all, login: string) =>
  onEach(all, async (one) => (await one.api('GET', '/alerts/firing', undefined, login)).status);
const opened = (all, cookie: string) => onEach(all, (one) => one.opens(cookie));
const dataOf = ({ folder }, ...names: string[]) => join(folder.dir, 'data', ...names);
const compared = (one, result: string) =>
  until(one.view, ({ comparison }) => comparison.result === result && comparison.unknown.length === 0, 60_000);

async function cluster(size: number) {
  const all = await onEach(Array.from({ length: size }), () => guardedMember(members));
  await onEach(all, (one) => one.start());
  await joinAll(all);
  // A cookie opens only the members that have reported their users, and a member that has just joined has not.
  await onEach(all, (one) => compared(one, 'same'));
  return all;
}

/** Returns a function that puts back the member's whole data folder, with its users file. */
async function backUp(one) {
  const copy = join(one.folder.dir, 'backup');
  const headers = { authorization: `Token ${adminLogin}` };
  const store = await (await fetch(`${one.folder.api.url}/storage/backup`, { headers })).arrayBuffer();
  cpSync(dataOf(one, 'users.json'), join(copy, 'users.json'));
  writeFileSync(join(copy, 'kapacitor.db'), Buffer.from(store));
  return () => {
    rmSync(dataOf(one), { recursive: true });
    cpSync(copy, dataOf(one), { recursive: true });
  };
}

test(
  'a leaver stays out of a member that was down, and of one that is restored from an older backup',
  { timeout: longMs },
  async () => {
    const all = await cluster(3);
    const [a, restored, away] = all;
    expect(await ctl(a, 'add bob -permissions KapacitorSilence', first)).toMatchObject({ status: 0, stderr: '' });
    await compared(a, 'same');
    const oldCookie = await a.logIn('bob', first);
    expect(await opened(all, oldCookie)).toEqual([true, true, true]);
    const restore = await backUp(restored);
    expect((await ctl(a, 'password bob', second)).status).toBe(0);
    const cookie = await restored.logIn('bob', second);
    expect(await opened(all, cookie)).toEqual([true, true, true]);

    await away.stop();
    const removal = await ctl(a, 'remove bob');
    const confirmed: string[] = [a.address, restored.address];
    expect(removal.stdout).toBe(`Removed bob on ${confirmed.sort().join(', ')}.\n`);
    expect([removal.status, removal.stderr]).toEqual([1, expect.stringContaining(`not confirmed: ${away.address} (`)]);
    await restored.stop();
    restore();
    await restored.start();
    await until(
      () => statuses([restored], `bob:${first}`),
      ([status]) => status === 401,
    );
    // The member that was down hears of it only from the restored one.
    await a.stop();
    await away.start();
    await until(
      () => statuses([away], `bob:${second}`),
      ([status]) => status === 401,
    );
    await a.start();
    await allAlive(all);

    for (const password of [first, second]) expect(await statuses(all, `bob:${password}`)).toEqual([401, 401, 401]);
    for (const copy of [oldCookie, cookie]) expect(await opened(all, copy)).toEqual([false, false, false]);
    expect(await onEach(all, (one) => one.logIn('bob', second))).toEqual(['', '', '']);
    await compared(a, 'same');

    for (const one of all) {
      expect((await one.user('', 'remove', 'bob')).status).toBe(0);
      expect((await one.user(first, 'add', 'bob', '-permissions', 'KapacitorRead')).status).toBe(0);
    }
    expect(await opened(all, await away.logIn('bob', first))).toEqual([true, true, true]);
    expect(await statuses(all, `bob:${first}`)).toEqual([200, 200, 200]);
    expect(await opened(all, oldCookie)).toEqual([false, false, false]);
  },
);

test('Log out and a changed password end a login on all members, for good', { timeout: longMs }, async () => {
  const all = await cluster(2);
  const [a, b] = all;
  for (const one of all) await one.user(first, 'add', 'ada', '-permissions', 'KapacitorSilence');
  const [phone, laptop] = [await a.logIn('ada', first), await a.logIn('ada', first)];
  await b.page({ cookie: laptop }, { do: 'logout' });
  await until(
    () => a.opens(laptop),
    (opens) => !opens,
  );
  expect([await opened(all, phone), await opened(all, laptop)]).toEqual([
    [true, true],
    [false, false],
  ]);

  const file = readFileSync(dataOf(b, 'users.json'));
  await b.user(second, 'password', 'ada');
  await until(
    () => a.opens(phone),
    (opens) => !opens,
  );
  expect(await opened(all, await a.logIn('ada', first))).toEqual([true, false]);
  await onEach(all, (one) => one.stop());
  writeFileSync(dataOf(b, 'users.json'), file);
  await b.start();
  expect([await b.opens(phone), await b.opens(laptop)]).toEqual([false, false]);
  await a.start();
  await allAlive(all);

  const lost = await a.logIn('ada', first);
  expect(await opened(all, lost)).toEqual([true, true]);
  expect((await ctl(b, 'logout ada')).status).toBe(0);
  expect([await opened(all, lost), await statuses(all, `ada:${first}`)]).toEqual([
    [false, false],
    [200, 200],
  ]);
});

test('members warn of users that differ, and the command makes them the same', { timeout: longMs }, async () => {
  const all = await cluster(2);
  const [a, b] = all;
  const added = await a.user('short', 'add', 'bob');
  expect(added.stderr).toMatch(/^warning: bob may do everything.*\nwarning: the password has fewer than 12 characters/);
  expect((await compared(b, 'different')).warnings.join()).toContain(`some members only: bob (on ${a.address})`);
  expect((await ctl(b, 'add bob -permissions WriteData:db,KapacitorRead', first)).stdout).toContain('Replaced the');
  await compared(b, 'same');
  expect(await onEach(all, async (one) => (await one.user('', 'list')).stdout.split('\n')[1])).toEqual(
    Array(2).fill('bob  WriteData:db,KapacitorRead'),
  );
  expect((await ctl(b, 'add bob', first)).stderr).toContain('already exists on all members');
  expect((await ctl(b, 'remove bbo')).stderr).toContain('no member has a user bbo');
  expect((await ctl(b, 'remove bbo')).stdout).toContain('Found no user bbo');
  for (const line of ['logout bbo', 'password bbo'])
    expect((await ctl(b, line, first)).stderr).toContain('no member has a user bbo');
  expect((await ctl(b, 'list')).stdout).toMatch(/\nbbo +\(removed\) +all *\nbob +KapacitorRead,WriteData:db +all/);

  await b.stop();
  expect((await ctl(a, 'password bob', second)).stderr).toContain(`not confirmed: ${b.address}`);
  expect((await ctl(a, 'permissions bob -permissions KapacitorSilence')).status).toBe(1);
  await b.start();
  const { warnings } = await compared(b, 'different');
  expect(warnings.join()).toMatch(/permissions that differ between members: bob.*a password that was not set on all/);

  // A read-only file is never written, but a removal still counts.
  chmodSync(dataOf(b, 'users.json'), 0o400);
  const file = readFileSync(dataOf(b, 'users.json'), 'utf8');
  expect((await ctl(a, 'remove bob')).status).toBe(0);
  expect([await statuses([b], `bob:${first}`), readFileSync(dataOf(b, 'users.json'), 'utf8')]).toEqual([[401], file]);
  expect((await b.view()).warnings.join()).toContain("users who were removed, and can't log in: bob");
  chmodSync(dataOf(b, 'users.json'), 0o600);
  writeFileSync(dataOf(b, 'users.json'), file.replaceAll(/"added": "\d+/g, '"added": "2999'));
  expect(await statuses([b], `bob:${first}`)).toEqual([200]);
  // An entry from a clock that is ahead can be removed too, and its name added again.
  expect((await ctl(a, 'remove bob')).status).toBe(0);
  expect(await statuses([b], `bob:${first}`)).toEqual([401]);
  await b.user(first, 'add', 'bob');
  expect(await statuses([b], `bob:${first}`)).toEqual([200]);
  expect(await ctl(a, 'remove admin')).toMatchObject({ status: 0, stderr: '' });
});

async function emptyMember() {
  const one = await guardedMember(members);
  rmSync(dataOf(one, 'users.json'));
  return one;
}

const readiness = async ({ address }) => (await fetch(`http://${address}/ready`)).text();
const isReady = async (one) => JSON.parse(await readiness(one)).status === 'pass';
/** A member refuses to change the cluster while the last change is still settling. */
const manage = ({ address }, ...words: string[]) =>
  until(
    () => runProgram(kapacitorctl, [...words, '-url', `http://${adminLogin}@${address}`]),
    ({ status }) => status === 0,
    120_000,
  );
const addTo = (member, { folder }) => manage(member, 'member', 'add', `127.0.0.1:${folder.ports.rpc}`);

test(
  'each login opens what it did before, once all three machines have been replaced',
  { timeout: 2 * longMs },
  async () => {
    const all = await cluster(3);
    const granted = { ada: 'KapacitorSilence', ci: 'KapacitorPlan', telegraf: 'WriteData:db', bob: 'KapacitorAPI' };
    for (const [name, permissions] of Object.entries(granted))
      await ctl(all[0], `add ${name} -permissions ${permissions}`, first);
    await ctl(all[0], 'password ada', second);
    await ctl(all[0], 'remove bob');
    const logins = [adminLogin, `ada:${second}`, ...Object.keys(granted).map((name) => `${name}:${first}`)];
    const requests = [
      'GET /tasks',
      'POST /alerts/silences',
      'POST /tasks',
      'GET /users',
      'POST /write?db=db',
      'POST /write?db=other',
    ];
    const opensNow = async (one) => {
      const rows = [];
      for (const login of logins) {
        const row = [await one.opens(await one.logIn(...login.split(':')))];
        for (const line of requests) row.push((await one.api(...line.split(' '), undefined, login)).status);
        rows.push(row);
      }
      return rows;
    };
    const before = await opensNow(all[0]);
    expect(before.map((row) => row[1] === 401)).toEqual([false, false, true, false, false, true]);

    for (const old of all.slice()) {
      const id = (await old.view())['member-id'];
      await all.shift().stop();
      await manage(all[0], 'member', 'remove', id);
      await manage(all[0], 'key', 'rotate');
      const fresh = await emptyMember();
      await fresh.start();
      expect((await fresh.page({}, { do: 'login', name: 'ada', password: second })).status).toBe(502);
      await addTo(all[0], fresh);
      await until(() => isReady(fresh), Boolean, 120_000);
      expect(await statuses([fresh], `ada:${second}`)).toEqual([200]);
      all.push(fresh);
    }
    expect(await onEach(all, opensNow)).toEqual([before, before, before]);
    await compared(all[0], 'same');
    const written = (await all[2].api('GET', '/storage/backup')).text + all[2].log();
    for (const { hash } of JSON.parse(readFileSync(dataOf(all[2], 'users.json'), 'utf8')).users)
      expect(written.includes(hash.slice(-31))).toBe(false);
  },
);

test(
  'a newcomer names the users that differ, copies only once, and leaves a managed file alone',
  { timeout: longMs },
  async () => {
    const [a] = await cluster(2);
    await a.user(first, 'add', 'bob');
    const [fresh, managed] = await onEach([0, 1], emptyMember);
    writeFileSync(dataOf(managed, 'users.json'), '{}', { mode: 0o400 });
    for (const one of [managed, fresh]) {
      await one.start();
      await addTo(a, one);
    }
    await until(fresh.view, ({ warnings = [] }) => warnings.join().includes('differ between the others: bob'), 60_000);
    expect(await statuses([fresh], `bob:${first}`)).toEqual([401]);
    await fresh.stop();
    rmSync(dataOf(fresh, 'users.json'));
    await fresh.start();
    for (const one of [fresh, managed]) {
      await until(async () => (await readiness(one)).includes("lacks the cluster's users"), Boolean, 60_000);
      expect([(await one.page({})).status, (await one.user('', 'list')).stdout]).toEqual([502, '']);
    }
    await fresh.user(first, 'add', 'bob');
    await until(() => isReady(fresh), Boolean, 60_000);
  },
);

test("what a newcomer has removed on its own doesn't count in the cluster", async () => {
  const all = await onEach([0, 1], () => guardedMember(members));
  for (const one of all) await one.user(first, 'add', 'bob');
  await onEach(all, (one) => one.start());
  expect((await ctl(all[1], 'remove bob')).status).toBe(0);
  await joinAll(all);
  await compared(all[0], 'different');
  expect(await statuses(all, `bob:${first}`)).toEqual([200, 401]);
});

test.skipIf(!isInHistory('fefd653a'))(
  'after an upgrade from 0.4.0, each password opens exactly what it opened before',
  { timeout: 2 * longMs },
  async () => {
    const old = await bundleRelease('fefd653a');
    onTestFinished(() => old.dispose());
    const all = await onEach([0, 1, 2], () => guardedMember(members, { program: old.program }));
    const entries = [
      { ada: [first, 'KapacitorSilence'], bob: [first, 'KapacitorAPI'], eve: [first, 'KapacitorRead'] },
      { ada: [first, 'KapacitorSilence'], bob: [second, 'KapacitorAPI,KapacitorConfigAPI,WriteData'] },
      { ada: [first, 'KapacitorRead'], bob: [first, 'WriteData:db'] },
    ];
    for (const [index, one] of all.entries())
      for (const [name, [password, permissions]] of Object.entries(entries[index]))
        await one.user(password, 'add', name, '-permissions', permissions);
    await onEach(all, (one) => one.start());
    await joinAll(all);

    const logins = [
      ['ada', first, 0],
      ['bob', first, 0],
      ['bob', second, 1],
      ['eve', first, 0],
    ];
    const logInAll = () => onEach(logins, ([name, password, at]) => all[at].logIn(name, password));
    const requests = [
      'GET /alerts/firing',
      'POST /alerts/silences',
      'POST /tasks',
      'GET /config',
      'GET /users',
      'POST /write?db=db',
    ];
    const opensNow = (cookies: string[]) =>
      onEach(logins, ([name, password], index) =>
        onEach(all, async (one) => ({
          api: await onEach(
            requests,
            async (line) => (await one.api(...line.split(' '), undefined, `${name}:${password}`)).status,
          ),
          page: await one.opens(cookies[index]),
          silence: (await one.page({ cookie: cookies[index] }, { do: 'end-silence', id: 'none' })).status,
        })),
      );
    const oldCookies = await logInAll();
    const before = await opensNow(oldCookies);
    expect(before.map((row) => row.map(({ page }) => page))).toEqual([
      [true, true, true],
      [true, false, false],
      [false, true, false],
      [true, false, false],
    ]);

    const files = () => all.map((one) => readFileSync(dataOf(one, 'users.json'), 'utf8'));
    const filesBefore = files();
    await onEach(all, (one) => one.stop());
    for (const one of all) one.program = members.program;
    await onEach(all, (one) => one.start());
    await allAlive(all);

    // The cookies of that release hold the password.
    expect(await opened(all, oldCookies[0])).toEqual([false, false, false]);
    expect(await opensNow(await logInAll())).toEqual(before);
    expect(files()).toEqual(filesBefore);
    expect((await compared(all[0], 'different')).warnings.join()).toContain('some members only: eve');
  },
);

test('with a meta service, a new password, a removal and user logout end a login', async () => {
  const { value: meta } = await startMetaStandIn({ port: 0, bcryptCost: 4 });
  onTestFinished(() => meta.close());
  const change = (action: string, user: object) =>
    fetch(`http://${meta.address}/user`, { method: 'POST', body: JSON.stringify({ action, user }) });
  for (const [name, password] of [adminLogin.split(':'), ['ada', first]]) {
    await change('create', { name, password });
    await change('add-permissions', { name, permissions: { '': ['KapacitorAPI', 'KapacitorConfigAPI', 'WriteData'] } });
  }
  const one = await guardedMember(members, { extra: `meta-addr = "${meta.address}"\ncache-expiration = "1ms"` });
  await one.start();
  const ends = async (password: string, act: () => Promise<unknown>) => {
    const cookie = await one.logIn('ada', password);
    expect(await one.opens(cookie)).toBe(true);
    await act();
    await until(async () => !(await one.opens(cookie)));
  };
  await ends(first, () => ctl(one, 'logout ada'));
  await ends(first, () => change('change-password', { name: 'ada', password: second }));
  expect((await ctl(one, 'remove ada')).stderr).toContain('the users come from the meta service');
  await ends(second, () => change('delete', { name: 'ada' }));
});

test('a proxy with the secret names the visitor, who gets at most KapacitorSilence and nothing of the API', async () => {
  const secret = '0123456789abcdef0123456789abcdef';
  const one = await guardedMember(members, {
    http: `page-proxy-header = "X-Forwarded-User"\npage-proxy-secret = "${secret}"`,
  });
  await one.user(first, 'add', 'reader', '-permissions', 'KapacitorRead');
  await one.user(first, 'add', 'bob');
  await one.start();
  await ctl(one, 'remove bob');
  const as = (name: string, proof = secret) => ({ 'x-forwarded-user': name, 'x-kapacitor-proxy-secret': proof });
  const { html, cookie } = await one.page(as('ada@example.com'));
  expect([html.includes('Logged in as ada@example.com'), html.includes('Log out'), cookie]).toEqual([true, false, '']);
  for (const headers of [
    as('ada', ''),
    as('ada', secret.slice(1)),
    as(''),
    as('admin, ada'),
    { 'x-forwarded-user': 'ada' },
  ])
    expect((await one.page(headers)).html).toContain('Log in to see alerts');
  const ending = async (headers) => (await one.page(headers, { do: 'end-silence', id: 'none' })).status;
  expect(await onEach([as('ada@example.com'), as('reader'), as('bob')], ending)).toEqual([404, 403, 403]);
  expect(await ending({ ...as('ada'), origin: 'https://evil.example' })).toBe(403);
  expect((await fetch(`${one.folder.api.url}/alerts/firing`, { headers: as('admin') })).status).toBe(401);
  await until(() => /user=ada@example.com .* action="page login" result=done .* by=proxy/.test(one.log()));
  expect(one.log()).not.toContain(secret);

  expect(await ctl(one, 'logout ada@example.com')).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining('single sign-on goes on'),
  });
  expect(await ctl(one, 'remove ada@example.com')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('is now refused, also from the single sign-on'),
  });
  expect(await ending(as('ada@example.com'))).toBe(403);
});

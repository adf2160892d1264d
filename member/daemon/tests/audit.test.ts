/** The record of changes of a real member that logs only errors, and no requests (rule D27). */
import { expect, test } from 'vitest';
import { writePaths } from '../../io/network/write-target.ts';
import { until } from '../../io/testing/until.ts';
import { adminLogin, guardedMember } from '../testing/guarded-member.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const secret = 'planted-s3cr3t';

async function audited() {
  const one = await guardedMember(members);
  await one.user(secret, 'add', 'carol', '-permissions', 'KapacitorAPI');
  await one.start('-log-level', 'error');
  let [read, marks] = [0, 0];
  /** The records since the last call. A request of its own marks where they end. */
  const news = async (): Promise<string[]> => {
    const mark = `/tasks/mark-${++marks}`;
    await one.api('DELETE', mark);
    const all = await until(
      () => one.log().match(/msg=audit .*(?=\n)/g) ?? [],
      (lines) => lines.at(-1)?.includes(mark),
    );
    const lines = all.slice(read, -1);
    read = all.length;
    return lines;
  };
  return { one, news };
}

test('every route that changes something writes one record, and no planted secret is in the log', async () => {
  const { one, news } = await audited();
  const listed: Record<string, string[]> = JSON.parse((await one.api('GET', '/:routes')).text);
  // These two are listed as in 1.5.4, but have no handler.
  const routes = Object.entries(listed).filter(([pattern]) => !['/', '/kapacitor/v1preview/'].includes(pattern));
  const changing = routes.flatMap(([pattern, methods]) =>
    methods.filter((method) => !['GET', 'HEAD', 'OPTIONS'].includes(method)).map((method) => [method, pattern]),
  );
  expect(changing.length).toBeGreaterThan(35);
  const texts = Object.fromEntries(['password', 'script', 'query', 'token', 'url'].map((name) => [name, secret]));
  const body = JSON.stringify({ ...texts, options: texts, vars: texts, set: texts });
  const wrong: string[] = [];
  for (const [method, pattern] of [...changing, ['GET', '/kapacitor/v1/storage/backup']]) {
    const path = pattern.endsWith('/') ? `${pattern}x` : pattern;
    const request = { method, headers: { authorization: `Token ${adminLogin}` }, ...(method !== 'GET' && { body }) };
    const response = await fetch(`http://${one.address}${path}?db=d&bucket=d&p=${secret}`, request);
    await response.arrayBuffer();
    const lines = await news();
    const expected = RegExp(
      `user=admin from=127.0.0.1 action="${method} ${path}" result=\\w+ status=${response.status}`,
    );
    const isRight = writePaths.has(pattern) ? lines.length === 0 : lines.length === 1 && expected.test(lines[0]);
    if (!isRight) wrong.push(`${method} ${path}: ${lines.join('\n')}`);
  }
  expect(wrong).toEqual([]);
  expect(one.log()).not.toMatch(/s3cr3t|password-of-admin/);
});

test('the record says who changed what, also on the page, and holds no secret of a change that succeeds', async () => {
  const { one, news } = await audited();
  const carol = `carol:${secret}`;
  const url = `http://127.0.0.1:1/${secret}`;
  const script = `stream|from()|alert().crit(lambda: TRUE).post('${url}')`;
  await one.api('POST', '/alerts/topics/t/handlers', { id: 'pager', kind: 'post', options: { url } }, carol);
  await one.api('DELETE', '/alerts/topics/t/handlers/pager', undefined, carol);
  await one.api('POST', '/tasks', { id: 'cpu', script, dbrps: [{ db: 'd', rp: 'r' }] }, carol);
  await one.api('PATCH', '/tasks/cpu', { status: 'enabled' }, carol);
  await one.api('POST', '/config/smtp/', { set: { password: secret } }, carol);
  await one.api('POST', '/config/smtp/', { set: { password: secret } });
  await one.api('POST', '/users', { name: 'bob', password: secret, permissions: ['read'] });
  await one.api('DELETE', '/tasks/cpu', undefined, `${secret}:carol`);
  await one.api('GET', '/tasks');
  const made = await one.api(
    'POST',
    '/alerts/silences',
    { match: { topic: 't' }, for: '1h', reason: 'work', author: 'Carol' },
    carol,
  );
  const { id } = JSON.parse(made.text);
  await one.page({ 'x-forwarded-for': '192.0.2.7:50001' }, { do: 'login', name: secret, password: 'carol' });
  const cookie = await one.logIn('carol', secret);
  await one.opens(cookie);
  await one.page({ cookie }, { do: 'end-silence', id });
  await one.page({ cookie }, { do: 'logout' });
  const lines = await news();
  expect(lines.map((line) => line.replaceAll(/msg=audit |from=127.0.0.1 |\/kapacitor\/v1/g, ''))).toEqual([
    'user=carol action="POST /alerts/topics/t/handlers" result=done status=200 id=pager kind=post fields=id,kind,options',
    'user=carol action="DELETE /alerts/topics/t/handlers/pager" result=done status=204',
    'user=carol action="POST /tasks" result=done status=200 id=cpu fields=id,script,dbrps',
    'user=carol action="PATCH /tasks/cpu" result=done status=200 new-status=enabled fields=status id=cpu',
    'user=carol action="POST /config/smtp/" result=refused status=403',
    'user=admin action="POST /config/smtp/" result=done status=204 fields=password',
    'user=admin action="POST /users" result=done status=200 name=bob permissions=read fields=name,password,permissions',
    'user=- action="DELETE /tasks/cpu" result=refused status=401',
    `user=carol action="POST /alerts/silences" result=done status=${made.status} author=Carol fields=match,for,reason,author id=${id}`,
    'user=- action="page login" result=refused status=401 forwarded-for=192.0.2.7',
    'user=carol action="page login" result=done status=303',
    `user=carol action="page end-silence" result=done status=303 silence=${id}`,
    'user=carol action="page logout" result=done status=303',
  ]);
  const changesFor = async (login: string) =>
    JSON.parse((await one.api('GET', '/cluster/events', undefined, login)).text).changes.map(
      ({ time: _time, ...change }) => Object.values(change).join(' '),
    );
  expect(await changesFor(carol)).toEqual([
    'admin task deleted mark-1',
    `carol silence created ${id}`,
    'admin user created bob',
    'admin configuration changed smtp password',
    'carol task enabled cpu',
    'carol task created cpu',
    'carol handler deleted pager t',
    'carol handler created pager t',
  ]);
  const ofReader = await changesFor(`bob:${secret}`);
  expect([ofReader.length, ofReader.join()]).toEqual([8, expect.not.stringMatching(/carol|admin|bob/)]);
  expect(JSON.parse((await one.api('GET', '/config/effective')).text).overrides).toEqual([
    { section: 'smtp', name: '', options: ['password'] },
  ]);
  expect(one.log()).not.toContain('s3cr3t');
  expect(one.log()).not.toContain(cookie.split('=')[1]);
});

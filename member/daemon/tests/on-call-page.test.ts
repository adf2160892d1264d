/** The on-call page of a real member, and each of its safety rules (rule D44). */
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { alertPlace } from '../../base/alerts/page-link.ts';
import { standIn } from '../../io/autoscale/testing/stand-in.ts';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const origin = 'https://alerts.example.com';
const secret = 's3cr3t-k3y';
/** It would leave a text, an attribute in either kind of quotes, and a title. */
const markup = `"'></title></code><evil onx=1>&lt;`;

/** Unlike `fetch`, this sends any `Host` and `Sec-Fetch-Site`, and the path as it is. */
async function ask(port: number, path: string, headers = {}, form?: Record<string, string>, method?: string) {
  const sent = request({ host: '127.0.0.1', port, path, headers, method: method ?? (form ? 'POST' : 'GET') });
  const [answer] = await once(sent.end(form && new URLSearchParams(form).toString()), 'response');
  const html = await text(answer);
  const words = html
    .replace(/<head>.*<\/head>/s, '')
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll(/ +/g, ' ')
    .replaceAll(/&#(\d+);/g, (_all, code) => String.fromCharCode(Number(code)));
  return { status: answer.statusCode, headers: answer.headers, html, words };
}

describe('with logins', () => {
  let [port, receiver, member, ada] = [0, undefined, undefined, ''];
  const root = { Authorization: 'Token root:pw' };
  const api = async (method: string, path: string, body?: unknown) => {
    const payload = typeof body === 'object' ? JSON.stringify(body) : body;
    const response = await fetch(`http://127.0.0.1:${port}/kapacitor/v1/${path}`, {
      method,
      headers: root,
      body: payload,
    });
    const answer = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${answer}`);
    return answer === '' ? undefined : JSON.parse(answer);
  };
  const get = (place: string, cookie = ada, headers = {}) => ask(port, `/on-call/${place}`, { cookie, ...headers });
  const post = (place: string, form, cookie = ada, headers: object = { origin }) =>
    ask(port, `/on-call/${place}`, { cookie, ...headers }, form);
  const tryLogin = (name: string, password: string, address = 'phone') =>
    post('', { do: 'login', name, password }, '', { origin, 'x-forwarded-for': `claimed, ${address}` });
  const logIn = async (name: string) => (await tryLogin(name, 'pw')).headers['set-cookie'][0].split(';')[0];
  const addUser = (name: string, permission: string) =>
    api('POST', 'users', { name, password: 'pw', permissions: [permission] });
  const shows = (place: string, words: string, cookie = ada) =>
    until(
      () => get(place, cookie),
      (page) => page.words.includes(words),
    );
  const escaped = (tag: string) => tag.replaceAll(/[ ,=]/g, '\\$&');
  const line = (id: string, value: number, tags = '') => `m,id=${escaped(id)}${tags} v=${value}`;
  const write = (...lines: string[]) => api('POST', 'write?db=d&rp=r', lines.join('\n'));
  const fire = async (id: string, tags = '') => {
    await write(line(id, 2, tags));
    await shows(alertPlace('t', id), 'pager');
    return alertPlace('t', id);
  };
  const scopes = (html: string) => Array.from(html.matchAll(/name="scope" value="(\w+)"/g), ([, key]) => key);
  const silences = async () => (await api('GET', 'alerts/silences')).silences.filter((one) => one.status !== 'ended');
  const firing = async (id: string) => (await api('GET', 'alerts/firing')).alerts.find((one) => one.id === id);
  const define = (id: string, script: string) =>
    api('POST', 'tasks', { id, script, dbrps: [{ db: 'd', rp: 'r' }], status: 'enabled' });

  beforeAll(async () => {
    receiver = await standIn(({ path }) =>
      path === '/ok' ? { body: '{}' } : { status: 400, body: `no ${secret} ${markup}` },
    );
    const folder = await members.folder('[auth]\nbcrypt-cost = 4\n');
    port = folder.ports.api;
    spawnSync(process.execPath, [members.program, 'user', 'add', 'root', '-config', folder.config], { input: 'pw' });
    member = await members.start(folder, [], {
      KAPACITOR_HTTP_AUTH_ENABLED: 'true',
      KAPACITOR_HTTP_PAGE_URL: `${origin}/east`,
    });
    await addUser('ada', 'silence');
    ada = await logIn('ada');
    for (const [id, path] of [
      ['pager', '/ok'],
      ['broken', `/${secret}`],
    ])
      await api('POST', 'alerts/topics/t/handlers', { id, kind: 'post', options: { url: receiver.url + path } });
    const levels = '.warn(lambda: "v" > 0).crit(lambda: "v" > 1).stateChangesOnly()';
    const texts = `.id('{{ index .Tags "id" }}').message('{{ .ID }} is {{ .Level }}').details('<script>x</script>')`;
    await define('k', `stream|from().measurement('m').groupBy(*)|alert()${texts}${levels}.topic('t')`);
  });
  afterAll(() => receiver.close());

  test('a link gives no rights, and tells a preview nothing', async () => {
    const place = await fire('web-01');
    const { link } = await until(() =>
      receiver.asked.map(({ body }) => JSON.parse(body)).find(({ id }) => id === 'web-01'),
    );
    expect(link).toBe(`${origin}/east/on-call/${place}`);
    const pages = await Promise.all(
      [place, alertPlace('t', 'none'), '', `${place}&u=root&p=pw`].map((one) => get(one, '')),
    );
    expect(pages[0].words).toContain('Log in');
    expect(new Set(pages.map(({ html }) => html)).size).toBe(1);
    const refused = await post(place, { do: 'acknowledge', level: 'CRITICAL' }, '');
    expect([refused.status, refused.words]).toEqual([401, expect.stringContaining('Nothing was changed')]);
    expect(await firing('web-01')).not.toHaveProperty('acknowledgement');
  });

  test('the cookie is HttpOnly, Secure under HTTPS, and only for the page', async () => {
    const { status, headers } = await post(
      'alert?id=a&topic=//evil.example',
      { do: 'login', name: 'ada', password: 'pw' },
      '',
    );
    expect([status, headers.location]).toEqual([303, 'alert?id=a&topic=%2F%2Fevil.example']);
    expect(headers['set-cookie'][0]).toMatch(
      /; Path=\/east\/on-call\/; Max-Age=604800; HttpOnly; SameSite=Lax; Secure$/,
    );
    const direct = await post('', { do: 'login', name: 'ada', password: 'pw' }, '', {
      origin: `http://127.0.0.1:${port}`,
    });
    expect(direct.headers['set-cookie'][0]).toMatch(/; Path=\/on-call\/; Max-Age=604800; HttpOnly; SameSite=Lax$/);
    const left = await post('', { do: 'logout' }, await logIn('ada'));
    expect(left.headers['set-cookie'][0]).toMatch(/^kapacitor-on-call=; .*Max-Age=0;/);
  });

  test("the cookie opens nothing of the API, and no path below the page's leads there", async () => {
    const cookie = await logIn('root');
    for (const path of ['/kapacitor/v1/alerts/firing', '/kapacitor/v1/tasks', '/metrics'])
      expect((await ask(port, path, { cookie })).status).toBe(401);
    for (const path of ['../kapacitor/v1/tasks', '%2e%2e/kapacitor/v1/tasks', '..%2Fkapacitor/v1/tasks'])
      expect((await get(path, cookie, root)).status).toBe(301);
    expect((await get('kapacitor/v1/tasks', cookie, root)).status).toBe(404);
    expect((await ask(port, '/on-call')).headers.location).toBe('on-call/');
  });

  test('a GET changes nothing, and opens from another site', async () => {
    const place = await fire('web-02');
    const [scope] = scopes((await get(place)).html);
    for (const query of ['do=acknowledge&level=CRITICAL', `do=silence&scope=${scope}&for=1h&reason=r`, 'do=logout']) {
      const page = await get(`${place}&${query}`, ada, { 'sec-fetch-site': 'cross-site', host: 'upstream' });
      expect([page.status, page.headers['set-cookie']]).toEqual([200, undefined]);
      expect(page.words).toContain('web-02 is CRITICAL');
    }
    expect(Object.keys(await firing('web-02'))).not.toEqual(
      expect.arrayContaining([expect.stringMatching(/^(ack|silence)/)]),
    );
  });

  test.each([
    [{}],
    [{ origin: 'null' }],
    [{ origin: 'null', 'sec-fetch-site': 'cross-site' }],
    [{ origin: 'null', 'sec-fetch-site': 'same-site' }],
    [{ origin: 'https://evil.example' }],
    [{ origin: 'http://alerts.example.com' }],
    [{ origin: 'https://alerts.example.com:8443', 'sec-fetch-site': 'same-site' }],
    [{ origin, 'sec-fetch-site': 'cross-site' }],
    [{ origin: 'http://rebound.example', host: 'rebound.example', 'sec-fetch-site': 'same-origin' }],
  ])('a form with %j is refused, although allowed-origins allows everything', async (headers) => {
    const place = await fire('web-03');
    for (const form of [
      { do: 'acknowledge', level: 'CRITICAL' },
      { do: 'login', name: 'ada', password: 'pw' },
      { do: 'logout' },
    ]) {
      const { status, headers: answered } = await post(place, form, ada, headers);
      expect([status, answered['set-cookie'], answered['access-control-allow-origin']]).toEqual([
        403,
        undefined,
        undefined,
      ]);
    }
    expect(await firing('web-03')).not.toHaveProperty('acknowledgement');
  });

  test('works behind a proxy that forbids referrers and keeps the prefix, and beside large cookies', async () => {
    const place = `/east/on-call/${await fire('web-10')}`;
    const headers = { origin: 'null', 'sec-fetch-site': 'same-origin', host: 'upstream' };
    const login = await ask(port, place, headers, { do: 'login', name: 'ada', password: 'pw' });
    expect(login.headers['set-cookie'][0]).toMatch(/; Path=\/east\/on-call\/; .*; Secure$/);
    const cookie = `sso=${'x'.repeat(100_000)}; ${login.headers['set-cookie'][0].split(';')[0]}`;
    await ask(port, place, { ...headers, cookie }, { do: 'acknowledge', level: 'CRITICAL' });
    expect((await ask(port, place, { cookie })).words).toMatch(/web-10 is CRITICAL.*Acknowledged/);
    expect((await ask(port, '/east/on-call')).headers.location).toBe('on-call/');
    expect((await ask(port, '/east/kapacitor/v1/tasks', root)).status).toBe(404);
  });

  test('shows details as text, with links only for http and https, and not the default JSON', async () => {
    const details = `<b>See</b> <a href="https://w/a?b=1&amp;c=2">this</a>, (http://w/b_(c)). <a href="javascript:x">no</a> {{ .Tags.x }}`;
    const alert = (id: string) =>
      `stream|from().measurement('d').groupBy(*)|alert().id('${id}').crit(lambda: TRUE).topic('d')`;
    await define('own', `${alert('own')}.details('${details}')`);
    await define('plain', alert('plain'));
    await write(`d,x=${escaped(`https://w/"onx=1 ${markup}`)} v=1`);
    const { html, words } = await shows(alertPlace('d', 'own'), 'Details');
    const links = Array.from(html.matchAll(/<a href="([^"]*)" rel="noreferrer">/g), ([, href]) => href);
    expect(links).toEqual(['https://w/a?b=1&#38;c=2', 'http://w/b_(c)', 'https://w/']);
    expect(words).toContain(`"onx=1 ${markup}`);
    expect(html).not.toMatch(/<evil|href="javascript/);
    expect((await shows(alertPlace('d', 'plain'), 'plain is CRITICAL')).words).not.toMatch(/Details|TaskName/);
  });

  test('Send again reaches only the handler that is behind, and is not offered while the level is held back', async () => {
    const place = await fire('web-11');
    const tries = () => receiver.asked.filter(({ body }) => JSON.parse(body).id === 'web-11').map(({ path }) => path);
    expect((await shows(place, 'Send again')).words).toContain('broken has failed to send this CRITICAL');
    const before = tries().length;
    expect((await post(place, { do: 'send-again', handler: 'pager' })).status).toBe(409);
    expect((await post(place, { do: 'send-again', handler: 'broken' })).status).toBe(303);
    expect((await until(tries, ({ length }) => length > before)).slice(before)).toEqual([`/${secret}`]);
    const made = await api('POST', 'alerts/silences', { match: { id: 'web-11' }, for: '1h', reason: 'r', author: 'a' });
    await write(line('web-11', 0));
    await shows(place, 'broken has failed to send this OK. Its receiver may still show the alert as open. Send again');
    expect((await get('')).words).toContain('broken of t has failed to send the recovery of web-11');
    const sent = tries().length;
    expect((await post('', { do: 'send-refused', topic: 't', handler: 'broken' })).status).toBe(303);
    await until(() => tries().length > sent);
    await write(line('web-11', 2));
    expect((await shows(place, "can't be sent again now: this level is silenced")).html).not.toContain('"send-again"');
    await api('DELETE', `alerts/silences/${made.id}`);
  });

  test('no other site can frame the page, nothing runs in it, and no cache keeps it', async () => {
    const { headers } = await get('');
    expect(headers['content-security-policy']).toMatch(
      /^default-src 'none';.*form-action 'self'; frame-ancestors 'none'/,
    );
    expect(headers).toMatchObject({ 'cache-control': 'no-store', 'x-content-type-options': 'nosniff' });
    expect((await ask(port, '/on-call/', { cookie: ada, origin }, undefined, 'DELETE')).status).toBe(405);
  });

  test('even an admin sees no secret', async () => {
    const place = await fire('web-04');
    await shows(place, 'refused');
    expect(JSON.stringify(await api('GET', 'alerts/history?id=web-04'))).toContain('<evil');
    const cookie = await logIn('root');
    for (const one of [place, '']) expect((await get(one, cookie)).words).not.toMatch(/s3cr3t|evil/);
    expect((await shows(place, 'refused', cookie)).words).toMatch(
      /broken: refused until corrected.* broken post .* refused: status 400/,
    );
  });

  test("the permissions are the API's, and a change of them counts at once", async () => {
    const place = await fire('web-05');
    await Promise.all([addUser('reader', 'read'), addUser('writer', 'write_points')]);
    const denied = await tryLogin('writer', 'pw', 'writer');
    expect([denied.status, denied.headers['set-cookie']]).toEqual([403, undefined]);
    const cookie = await logIn('reader');
    const { words, html } = await get(place, cookie);
    expect(words).toMatch(/web-05 is CRITICAL.*may only read/);
    expect(html).not.toMatch(/value="(acknowledge|silence)"/);
    for (const action of ['acknowledge', 'silence', 'end-silence', 'end-acknowledgement', 'send-again', 'send-refused'])
      expect((await post(place, { do: action, level: 'CRITICAL' }, cookie)).status).toBe(403);
    expect(await firing('web-05')).not.toHaveProperty('acknowledgement');
    await api('PATCH', 'users/reader', { permissions: ['silence'] });
    expect((await post(place, { do: 'acknowledge', level: 'CRITICAL' }, cookie)).status).toBe(303);
  });

  test.each([
    ['PATCH', { password: 'new' }],
    ['DELETE', undefined],
  ])("a %s of the user ends the user's login", async (method, body) => {
    await addUser(method, 'silence');
    const cookie = await logIn(method);
    expect((await get('', cookie)).words).toContain(`Logged in as ${method}`);
    await api(method, `users/${method}`, body);
    const { status, words, headers } = await get('', cookie);
    expect([status, words]).toEqual([401, expect.stringContaining('Your login has ended')]);
    expect(headers['set-cookie'][0]).toContain('Max-Age=0');
  });

  test('a flood of wrong passwords is turned away, while the real user logs in', async () => {
    const flood = Array.from({ length: 40 }, (_, i) => tryLogin('ada', `guess-${i}`, 'guesser'));
    expect((await tryLogin('ada', 'pw')).status).toBe(303);
    expect(new Set((await Promise.all(flood)).map(({ status }) => status))).toEqual(new Set([401, 429]));
    expect((await tryLogin('nobody', 'x', 'a')).words).toBe((await tryLogin('ada', 'x', 'b')).words);
    await until(() => /user=ada .* action="page login" result=refused .* forwarded-for=guesser/.test(member.log()));
    expect(member.log()).not.toContain('guess-');
  });

  test('acknowledges only the level that was shown, for the chosen time, and takes it back', async () => {
    const place = await fire('web-06');
    const late = await post(place, { do: 'acknowledge', level: 'WARNING' });
    expect([late.status, late.words]).toEqual([409, expect.stringContaining('has become CRITICAL')]);
    await post(place, { do: 'acknowledge', level: 'CRITICAL', for: '4h' });
    const { id, author, time, until: end } = (await firing('web-06')).acknowledgement;
    expect([author, Math.round((Date.parse(end) - Date.parse(time)) / 60_000)]).toEqual(['ada', 240]);
    expect((await get(place)).words).toMatch(/Acknowledged .* By ada.* left, until/);
    await post(place, { do: 'end-acknowledgement', id });
    expect(await firing('web-06')).not.toHaveProperty('acknowledgement');
  });

  test('silences once for two taps, refuses what is incomplete, and undoes it from the list', async () => {
    const place = await fire('web-07', ',rack=r7');
    const form = { do: 'silence', scope: scopes((await get(place)).html).at(-1), for: '2h', reason: 'new switch' };
    for (const [wrong, status] of [
      [{ reason: ' ' }, 400],
      [{ for: '-1h' }, 400],
      [{ scope: 'other' }, 409],
      [{ do: 'x' }, 400],
    ])
      expect((await post(place, { ...form, ...wrong })).status).toBe(status);
    expect((await post(place, { ...form, for: '' })).html).toMatch(/<details open>.*value="new switch"/);
    expect(await silences()).toEqual([]);
    await Promise.all([post(place, form), post(place, form)]);
    const [made, ...others] = await silences();
    expect(others).toEqual([]);
    expect(made).toMatchObject({
      match: { topic: '', id: '', tags: { rack: 'r7' } },
      reason: 'new switch',
      login: 'ada',
    });
    expect(Date.parse(made.end) - Date.parse(made.start)).toBe(7_200_000);
    expect((await get('')).words).toMatch(/Silences rack=r7 new switch By ada/);
    expect((await post('', { do: 'end-silence', id: made.id })).headers.location).toBe('./');
    expect(await silences()).toEqual([]);
    expect((await shows(place, 'ada ended the silence')).words).toMatch(/ada made the silence \w+: new switch/);
  });

  test('the link works after the recovery, and shows no other alert that its ID would match', async () => {
    await fire('disk-1');
    const place = await fire('disk-*', ',rack=r8');
    await write(line('disk-*', 0, ',rack=r8'));
    const { words } = await until(
      () => get(place),
      (page) => /Recovered.*History OK disk-\* is OK/.test(page.words),
    );
    expect(words).toMatch(/rack r8 .* CRITICAL disk-\* is CRITICAL/);
    expect(words).not.toMatch(/disk-1|Acknowledge/);
    expect((await get(alertPlace('t', 'never'))).status).toBe(404);
  });

  test("a script's templates have the link, also for a handler in the script", async () => {
    const alert = `alert().id('a').message('see {{ .Link }}').crit(lambda: TRUE).post('${receiver.url}/ok')`;
    await define('inline', `stream|from().measurement('i')|${alert}`);
    await write('i v=1');
    const sent = await until(() => receiver.asked.map(({ body }) => JSON.parse(body)).find(({ id }) => id === 'a'));
    expect(sent.message).toBe(`see ${sent.link}`);
    expect(sent.details).not.toContain('Link');
    await shows(sent.link.split('/on-call/')[1], 'accepted');
  });

  test("a host's page says that its group's page was refused, and leads to the group", async () => {
    const handler = (topic: string, id: string, kind: string, options: object) =>
      api('POST', `alerts/topics/${topic}/handlers`, { id, kind, options });
    await handler('rows', 'siren', 'post', { url: `${receiver.url}/${secret}` });
    await handler('t', 'rows', 'group', { by: ['row'], topic: 'rows', wait: '0s', message: 'see {{ .Link }}' });
    const place = await fire('web-09', ',row=9');
    const { html } = await shows(place, 'siren: refused: status 400');
    await api('DELETE', 'alerts/topics/t/handlers/rows');
    const group = alertPlace('rows', 't:rows:row=9');
    expect(html).toContain('class="tone CRITICAL">passed on to the group');
    expect(html).toContain(`<a href="${group.replace('&', '&#38;')}">Open the group</a>`);
    expect(html).not.toMatch(/s3cr3t|evil/);
    expect((await get(group)).words).toContain(`see ${origin}/east/on-call/${group}`);
  });

  test('markup in any text of an alert, a group, a silence or a form stays text', async () => {
    const options = { by: [markup], topic: 'g', wait: '0s', message: '{{ .Group }} {{ .Summary }}' };
    await api('POST', 'alerts/topics/t/handlers', { id: 'by', kind: 'group', options });
    const id = `x${markup}\u202E\u001B`;
    const place = await fire(id, `,${escaped(markup)}=${escaped(markup)}`);
    const group = await until(async () =>
      (await api('GET', 'alerts/firing')).alerts.find((one) => one.topic === 'g' && one.tags[markup] === markup),
    );
    await api('DELETE', 'alerts/topics/t/handlers/by');
    await api('POST', 'alerts/acknowledgements', { alerts: [{ topic: 't', id }], author: markup });
    const named = {
      topic: markup,
      id: markup,
      task: markup,
      'tags-in': { [markup]: [markup] },
      'tags-not-in': { b: [markup] },
    };
    for (const match of [{ id }, named])
      await api('POST', 'alerts/silences', { match, for: '1h', reason: markup, author: markup });
    const pages = [
      await get(place),
      await get(''),
      await get(alertPlace('g', group.id)),
      await post(place, { do: 'silence', scope: markup, for: markup, reason: markup }),
      await post(place, { do: 'end-silence', id: `<evil>` }),
    ];
    for (const { words } of pages) expect(words).toContain(markup);
    expect(pages[0].words).toContain(`By root (${markup})`);
    expect(pages[2].words).toContain('1 alert in this group');
    pages.push(
      await tryLogin(markup, markup, 'c'),
      await get(`alert?key=${encodeURIComponent(markup)}&topic=${encodeURIComponent(markup)}`),
    );
    for (const { html } of pages) expect(html).not.toMatch(/<evil|"'|&lt;|<script|\p{Cc}|\u202E/u);
  });

  test('each page stays under 50 kB, whatever the alerts hold', async () => {
    const long = (seed: number | string, length: number) => `${seed}${'<😀&'.repeat(length / 4)}`;
    const tags = (i: number) =>
      `,rack=big${Array.from({ length: 20 }, (_, tag) => `,${long(tag, 100)}=${long(i, 200)}`).join('')}`;
    await api('POST', 'alerts/topics/t/handlers', {
      id: 'racks',
      kind: 'group',
      options: { by: ['rack'], topic: 'g', wait: '0s', interval: '1s' },
    });
    const id = long('big', 8_000);
    for (let i = 0; i < 16; i++) await write(line(id, 1 + (i % 2), tags(0)));
    await write(...Array.from({ length: 60 }, (_, i) => line(long(i, 200), 2, ',rack=big')));
    const group = alertPlace('g', 't:racks:rack=big');
    await shows(group, '61 alerts in this group');
    for (let i = 0; i < 15; i++)
      await api('POST', 'alerts/silences', {
        match: { tags: { rack: 'big' } },
        for: '1h',
        reason: long(i, 3_000),
        author: long(i, 160),
      });
    const refused = await post(alertPlace('t', id), { do: 'silence', reason: long('', 1_000) });
    for (const { html, words } of [await get(''), await get(group), await get(alertPlace('t', id)), refused]) {
      expect(Buffer.byteLength(html)).toBeLessThan(50_000);
      expect(words).toMatch(/And \d+ more/);
    }
  });
});

test.each([
  ['', {}, 'set [http] auth-enabled = true'],
  ['', { KAPACITOR_HTTP_OWNER_SECRET: 's' }, 'set [http] auth-enabled = true'],
  ['[auth]\naccept-any-user = true\n', { KAPACITOR_HTTP_AUTH_ENABLED: 'true' }, 'turn off [auth] accept-any-user'],
])('without real logins (%j, %j) the page stays off, and the member says why', async (toml, variables, remedy) => {
  const folder = await members.folder(toml);
  await members.start(folder, [], { KAPACITOR_HTTP_PAGE_URL: origin, ...variables });
  const login = { authorization: `Basic ${btoa('lab:s')}` };
  expect((await ask(folder.ports.api, '/on-call/', login)).status).toBe(404);
  expect((await ask(folder.ports.api, '/kapacitor/v1/cluster', login)).html).toContain(`needs real logins: ${remedy}`);
});

test("in a lab the owner needs no login, but no other site and no proxy gets the owner's rights", async () => {
  const folder = await members.folder();
  const { api: port } = folder.ports;
  const own = `http://127.0.0.1:${port}`;
  const variables = {
    KAPACITOR_HTTP_PAGE_URL: own,
    KAPACITOR_HTTP_OWNER_SECRET: 's',
    KAPACITOR_HTTP_ALLOWED_ORIGINS: 'https://tool.example',
  };
  await members.start(folder, [], variables);
  const owner = process.platform === 'linux' ? {} : { authorization: `Basic ${btoa('lab:s')}` };
  const { words } = await ask(port, '/on-call/', owner);
  expect(words).toMatch(/Nothing is firing.*There are no silences/);
  expect(words).not.toContain('Log out');
  for (const headers of [{ host: 'rebound.example' }, { 'x-forwarded-for': '127.0.0.1' }])
    expect((await ask(port, '/on-call/', { ...owner, ...headers })).status).toBe(403);
  const undo = (from: string) => ask(port, '/on-call/', { ...owner, origin: from }, { do: 'end-silence', id: 'none' });
  const statuses = await Promise.all(['http://127.0.0.1:1', 'https://tool.example', own].map(undo));
  expect(statuses.map(({ status }) => status)).toEqual([403, 403, 404]);
  // Rule D26 holds for the API, also for the page's own origin.
  expect((await ask(port, '/kapacitor/v1/tasks', { ...owner, origin: own })).status).toBe(403);
});

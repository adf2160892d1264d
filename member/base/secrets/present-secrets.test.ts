import { expect, test } from 'vitest';
import { hasMask, withMaskedSecrets, withPresentSecrets } from './present-secrets.ts';

const rule = (limit, sending, vars = {}) => ({
  script: `stream\n    |from()\n    |alert()\n        .crit(lambda: "v" > ${limit})\n        ${sending}\n`,
  vars,
});
const keys = { old: 'k3Jd8sLq92mZx7Tw4vB1nR6y', now: 'p9Xc2vN7bM4qW8eR5tY1uI3o', other: 'z5Hg7fD3sA9lK2jP6mN8bV4c' };

const places = {
  property: (key) => `.pagerDuty2().routingKey('${key}')`,
  header: (key) => `.post('https://hooks.example/a').header('Authorization', 'Bearer ${key}')`,
  path: (key) => `.post('https://hooks.example/services/${key}')`,
  parameter: (key) => `.post('https://hooks.example/a?token=${key}&b=1')`,
  login: (key) => `.post('https://bot:${key}@hooks.example/a')`,
};

test.for(Object.keys(places))('keeps the present secret in a %s, also if the old one was not kept', (name) => {
  const [old, present] = [rule(1, places[name](keys.old)), rule(2, places[name](keys.now))];
  const masked = withMaskedSecrets(old);

  expect(masked.script).not.toContain(keys.old);
  expect([hasMask(old), hasMask(masked)]).toEqual([false, true]);
  for (const version of [old, masked])
    expect(withPresentSecrets(version, present).value).toEqual(rule(1, places[name](keys.now)));
});

test('keeps the present value of a secret var, and restores the other vars', () => {
  const vars = (token, limit) => ({ token: { type: 'string', value: token }, limit: { type: 'float', value: limit } });
  const restored = withPresentSecrets(rule(1, '', vars(keys.old, 1)), rule(1, '', vars(keys.now, 2)));

  expect(restored.value.vars).toEqual(vars(keys.now, 1));
});

test('leaves secrets that have only changed places', () => {
  const both = (first, second) => `${places.path(first)}${places.path(second)}`;
  const old = rule(1, both(keys.old, keys.other));

  expect(withPresentSecrets(old, rule(2, both(keys.other, keys.old))).value).toEqual(old);
});

test('pairs no keys if the handlers have changed places', () => {
  const to = (host, key) => places.header(key).replace('hooks', host);
  const old = rule(1, to('a', keys.old) + to('b', keys.old));
  const present = rule(2, to('b', keys.other) + to('a', keys.now));

  expect(withPresentSecrets(old, present).ok).toBe(false);
});

test('pairs several new keys for one server only if their nodes have kept their order', () => {
  const node = (level, key) => `|alert().${level}(lambda: "v" > 1)${places.path(key)}`;
  const old = rule(1, node('warn', keys.old) + node('info', keys.old));
  const inOrder = node('warn', keys.now) + node('info', keys.other);

  expect(withPresentSecrets(old, rule(2, inOrder)).value).toEqual(rule(1, inOrder));
  expect(withPresentSecrets(old, rule(1, node('info', keys.other) + node('warn', keys.now))).error).toContain(
    'no secret for line 5',
  );
});

test.for([
  ['has no such handler', ".log('/tmp/a')"],
  ['sends to another server', places.header(keys.now).replace('hooks.example', 'new.example')],
  ['has two candidates', places.header(keys.now) + places.header(keys.other)],
])('names the line if the present version %s', ([, sending]) => {
  expect(withPresentSecrets(rule(1, places.header(keys.old)), rule(2, sending)).error).toContain(
    'no secret for line 5',
  );
});

test('names a secret var that the present version lacks', () => {
  const old = rule(1, '', { token: { type: 'string', value: keys.old } });
  expect(withPresentSecrets(old, rule(1, '')).error).toContain('no secret for the var token');
});

test.for([(key) => `var token = '${key}'`, (key) => `stream|alert()\n${places.path(key)}`])(
  'takes no key from a comment, and keeps the old comments (%#)',
  (line) => {
    const texts = (script) => ({ script, vars: {} });
    const present = texts(`// ${line(keys.old).replace('\n', '')}\n${line(keys.now)}`);

    expect(withPresentSecrets(texts(`${line(keys.old)} // Ours`), present).value).toEqual(
      texts(`${line(keys.now)} // Ours`),
    );
  },
);

test.for([
  { kind: 'header', present: rule(2, places.header(keys.now)), place: 'line 5' },
  { kind: 'parameter', present: rule(2, places.parameter(keys.now)), place: 'line 5' },
  {
    kind: 'var',
    present: rule(2, ".post('https://hooks.example/a')", { token: { type: 'string', value: keys.now } }),
    place: 'the var token',
  },
])('refuses to drop a $kind that a receiver has got since', ({ present, place }) => {
  const { error } = withPresentSecrets(rule(1, ".post('https://hooks.example/a')"), present);
  expect(error).toBe(`this version would drop the secret that the rule now has in ${place}`);
});

test('drops a key together with its receiver', () => {
  const old = rule(1, ".log('/tmp/a')");
  expect(withPresentSecrets(old, rule(2, places.header(keys.now))).value).toEqual(old);
});

test("gives another path of the server no new key, but keeps one that hasn't changed", () => {
  const old = rule(1, places.header(keys.old));
  const moved = (key) => rule(2, places.header(key).replace('/a', '/b'));

  expect(withPresentSecrets(old, moved(keys.now)).ok).toBe(false);
  expect(withPresentSecrets(old, moved(keys.old)).value).toEqual(old);
});

const keyed = (key) => `.header('X-Api-Key', '${key}')`;

test.for([
  (to, key) => `stream|alert().post().endpoint('${to}')${keyed(key)}`,
  (to, key) => `var staging = 'https://a'\nvar prod = 'https://b'\nstream|alert().post(${to})${keyed(key)}`,
  (to, key) => `var host = '${to}'\nstream|alert().post('https://' + host + '/h')${keyed(key)}`,
  (to, key) => `stream|alert().exec('/bin/notify', '--token', '${key}', '--host', '${to}')`,
  (to, key) => `stream|alert().post('${to === 'prod' ? 'https' : 'http'}://a')${keyed(key)}`,
])('gives the present key to no other destination (%#)', (script) => {
  const version = (to, key) => ({ script: script(to, key), vars: {} });

  expect(withPresentSecrets(version('staging', keys.old), version('prod', keys.now)).ok).toBe(false);
  expect(withPresentSecrets(version('prod', keys.old), version('prod', keys.now)).value).toEqual(
    version('prod', keys.now),
  );
});

test("a task's var may name the destination, and a link in a message doesn't", () => {
  const version = (to, key, more = '') =>
    rule(1, `.post(url)${keyed(key)}${more}`, { url: { type: 'string', value: to } });

  expect(withPresentSecrets(version('https://a', keys.old), version('https://b', keys.now)).ok).toBe(false);
  const linking = version('https://a', keys.old, ".details('https://wiki/disk')");
  expect(withPresentSecrets(linking, version('https://a', keys.now)).value.script).toContain(keys.now);
});

test.for([
  [".post(url1).header('X-Auth', token).post(url2)", ".post(url1).post(url2).header('X-Auth', token)"],
  [
    `.post(url1)${keyed(keys.old)}.post(url2)${keyed(keys.old)}`,
    `.post(url2)${keyed(keys.now)}.post(url1)${keyed(keys.other)}`,
  ],
])('gives no key to a server that it has not belonged to (%#)', ([before, after]) => {
  const urls = "var url1 = 'https://a'\nvar url2 = 'https://b'";
  const version = (token, calls) => ({ script: `${urls}\nvar token = '${token}'\nstream|alert()${calls}`, vars: {} });

  expect(withPresentSecrets(version(keys.old, before), version(keys.now, after)).ok).toBe(false);
});

import { expect, test } from 'vitest';
import {
  maskedText,
  objectWithoutSecrets,
  scriptWithoutSecrets,
  textWithoutSecrets,
  valueWithoutSecrets,
  variableCleaner,
} from './find-secrets.ts';

test.for([
  'http://db:8086/write?db=a&u=me&p=hush&rp=week',
  'http://db:8086?p=hush&u=me',
  'uri=/write?db=a&p=hush status=204',
  String.raw`{"url":"http://db/write?u=me\u0026p=hush\u0026db=a"}`,
])('masks the password in %s', (text) => {
  expect(maskedText(text)).toBe(text.replace('hush', '[REDACTED]'));
});

test('a definition loses the parameter p only beside a user', () => {
  expect(textWithoutSecrets('http://db/write?u=me&p=hush http://wiki/?p=12')).toBe(
    'http://db/write?u=me&p=removed http://wiki/?p=12',
  );
});

test.for([
  ['http://me:hush@host:8086/path', 'http://me:*@host:8086/path'],
  ['https://:hush@host', 'https://:*@host'],
  ['http://me:p%40ss:word@host', 'http://me:*@host'],
  ['udp://me:p@ss@host/', 'udp://me:*@host/'],
  ["ANY 'http://~subscriber:abc_-9@[::1]:9092', 'http://b'", "ANY 'http://~subscriber:*@[::1]:9092', 'http://b'"],
  [
    `POST http://me:hush@db/query?${new URLSearchParams({ q: "ANY 'http://~subscriber:abc@host:9092'" }).toString()}`,
    'POST http://me:*@db/query?q=ANY+%27http%3A%2F%2F%7Esubscriber%3A*%40host%3A9092%27',
  ],
  ['https://teams/invoke?api-version=1&sv=1.0&sig=a%2Fb', 'https://teams/invoke?api-version=1&sv=1.0&sig=*'],
  ['https://azure/api/page?code=k3Jd8s==&team=db', 'https://azure/api/page?code=*&team=db'],
  ['https://pager/hook/k3Jd8s?team=db', 'https://pager/hook/*?team=db'],
  ['https://pager/{{ .ID }}?key=hush', 'https://pager/{{ .ID }}?key=*'],
  ['url=https://pager?next=https://b?token=hush', 'url=https://pager?next=https://b?token=*'],
  [String.raw`err="{\"token\": \"hush\"}" password="hush"`, String.raw`err="{\"token\": \"*\"}" password="*"`],
  ["curl -H 'X-JWT: hush' -H 'X-Team: db'", "curl -H 'X-JWT: *' -H 'X-Team: db'"],
])('masks the secrets in %s', ([text, shown]) => {
  expect(maskedText(text, '*')).toBe(shown);
});

test.for([
  'http://host:8086/a@b',
  'user@host:80',
  'http://[::1]:80/',
  'http://host?a=b:c@d',
  'https://grafana/d/Qw3rtYuIo?var-host=web-01',
  'https://pager/api/v2/alertnotifications?code=500&token={{ .ID }}',
  'file:///etc/sideload/27658c3a-2e02-4e4f-be20-39d5d5a30d70',
  'member=27658c3a-2e02-4e4f-be20-39d5d5a30d70 key=host status=pass',
  '',
])('leaves %j unchanged', (text) => {
  expect(maskedText(text)).toBe(text);
});

const post = "stream|from()|alert().message('Grüße').post('http://pager')";

test.for([
  `${post}.header('X-Auth', 'hush')`,
  `${post}.header('''X-Auth''', '''hush''')`,
  `${post}.header('X-Auth', // of the night shift\n 'hush')`,
  `// Bob's\nvar odd = lambda: "it's" =~ /'/\n${post}.header('X-Auth', 'hush')`,
  `var pager = 'hush'\n${post}.header('Authorization', pager)`,
  `var part = 'hush'\nvar pager = (part)\n${post}.header('X-Auth', pager)`,
  `var name = 'X-Auth'\n${post}.header(name, 'hush')`,
  `var pager = 'hush'\n${post}.pagerDuty2().routingKey(pager)`,
  `var pager = 'hush'\n${post}.post('https://pager/?key=' + pager)`,
  `${post}.exec('/bin/notify', '--token', 'hush', '--key', '-v')`,
  `// .token('hush')\n${post}`,
])('removes only the key from %j', (start) => {
  const script = `${start}.header('X-Team', 'night')`;
  expect(scriptWithoutSecrets(script)).toBe(script.replace('hush', 'removed'));
});

test("removes a task's value for the variable of a secret header", () => {
  const clean = variableCleaner(
    `var pager string\nvar team string\n${post}.header('X-Auth', pager).header('X-Team', team)`,
  );
  expect([clean('pager', 'hush'), clean('team', 'night')]).toEqual(['removed', 'night']);
});

test("judges each of a handler's headers by itself", () => {
  const headers = { 'X-JWT': 'hush', 'X-Team': 'db', 'X-Pager': '9f86d081884c7d659a2feaa0c55ad015' };
  expect(valueWithoutSecrets('headers', headers)).toEqual({ 'X-JWT': 'removed', 'X-Team': 'db', 'X-Pager': 'removed' });
});

test.for([
  '|eval(lambda: "a", lambda: "b").as(\'pass\', \'fail\')',
  "|last('Http5xxResponsesPer5Min').as('ifHCInUcastPktsPerSec')",
  ".groupBy('cookie', 'host')",
  "|default().tag('jwt', 'none')",
  "|query('SELECT v FROM d.r.m WHERE pass=false')",
  `.where(lambda: ("server" == 'https://shop/status?session=new'))`,
  "|alert().message('See https://wiki/x/AbC3dE and https://grafana/d/a?b=c&var-key=cpu')",
  "|alert().exec('/bin/notify', '--keyfile', '/etc/k.pem', '--auth-mode', 'none')",
  '|last(pass)|mean(field)',
])('leaves what a rule computes or says alone: %s', (call) => {
  const variables = call.includes('(pass)') ? "var pass = 'tests_passed'\nvar field = 'Http5xxResponsesPer5Min'\n" : '';
  const script = `${variables}stream|from()${call}|alert().post('http://pager').header('X-Auth', 'hush')`;
  expect(scriptWithoutSecrets(script)).toBe(script.replace('hush', 'removed'));
});

test.for([
  `stream|from().where(lambda: "server" == 'https://shop/?token=hush')`,
  `var token = 'hush'\n${post}.message('http://ack/?token=' + token)`,
  "stream|from()|default().tag('routing_key', 'hush')",
  `var pass = 'hush'\n${post}.message(pass).header('X-Team', pass)`,
  `stream|from().where(lambda: ("a" > 1|alert().pagerDuty2().routingKey('hush')`,
  `${post}.exec('curl', '-H', 'Api-Key: hush')`,
  `${post}.exec('curl', '-H', 'PRIVATE-TOKEN: hush', '-H', 'Content-Type: text/plain')`,
  `${post}.exec('sh', '-c', 'notify --token hush --level high')`,
  `${post}.exec('sh', '-c', 'notify --token "hush" --level "high"')`,
  `${post}.exec('sh', '-c', 'curl -u bob:hush http://pager')`,
  `var pager = 'a'\n${post}.exec('sh', '-c', 'notify --level ' + pager + ' --token hush')`,
])('still removes the key from %j', (script) => {
  expect(scriptWithoutSecrets(script)).toBe(script.replace('hush', 'removed'));
});

test('removes a short key that a variable adds to the path of an address', () => {
  const script = `var hook = 'k3Jd8sQ2'\n${post}.post('https://pager/hook/' + hook)`;
  expect(scriptWithoutSecrets(script)).toBe(script.replace('k3Jd8sQ2', 'removed'));
});

test("removes a login and all cookies from a program's arguments", () => {
  const args = ['-u', 'bob:hush', '-H', 'Cookie: a=b; sid=hush', '-u', 'root'];
  expect(valueWithoutSecrets('args', args)).toEqual(['-u', 'removed', '-H', 'Cookie: removed', '-u', 'root']);
});

test.for([
  ['--password=', '?hush', ''],
  ['--password=', '=hush', ''],
  ['--password=', 'ab&hush', ''],
  ['https://pager/?token=', '?hush', '&a=b'],
  ["notify --password '", 'hush hush', "' -v"],
  ['notify --password="', 'hush', '" -v'],
])('removes an odd password from %s', ([before, password, after]) => {
  expect(valueWithoutSecrets('args', [before + password + after])).toEqual([`${before}removed${after}`]);
});

test('removes a password that looks like a flag', () => {
  const args = ['--password', '-Summer2024', '--token', '--quiet'];
  expect(valueWithoutSecrets('args', args)).toEqual(['--password', 'removed', '--token', '--quiet']);
});

test("keeps a task's value for a variable that only names a field", () => {
  const clean = variableCleaner('var pass string\nvar field string\nstream|from()|last(pass).as(field)');
  expect([clean('pass', 'passed'), clean('field', 'Http5xxResponsesPer5Min')]).toEqual([
    'passed',
    'Http5xxResponsesPer5Min',
  ]);
});

const key = '9f86d081884c7d659a2feaa0c55ad015';

test.for([
  `var base = 'http://pager'\n${post}.post(base + '/hooks/${key}')`,
  `var base string\n${post}.post(base + '/hooks/${key}')`,
  `var host = 'pager'\n${post}.post('http://' + host + '/hooks/${key}')`,
  `var path = '/services/T024BE7LD/B024BE7LD/${key}'\n${post}.post('http://pager' + path)`,
  `var a = '/hooks/${key}'\nvar b = 'pager' + a\nvar c = 'https://' + b\n${post}.post(c)`,
  `var pw = '${key}'\n${post}.post('http://bob:' + pw + '@pager/h')`,
  `var who = 'bob'\n${post}.post('http://' + who + ':${key}@pager/h')`,
  `var loop = loop + loop\n${post}.post('http://pager' + '/hooks/${key}?a=' + loop)`,
])('removes only the key from the joined address in %j', (script) => {
  expect(scriptWithoutSecrets(script)).toBe(script.replace(key, 'removed'));
});

test("removes the key from a task's value for a part of an address", () => {
  const clean = variableCleaner(`${post}.post('http://bob:' + pw + '@' + host + path)`);
  const values = [clean('pw', 'hush'), clean('host', 'pager:8080'), clean('path', `/hooks/${key}`)];
  expect(values).toEqual(['removed', 'pager:8080', '/hooks/removed']);
});

test.for(['args', 'words'])('removes the value of a secret flag from the unused list %s', (name) => {
  const list = (...values: string[]) => values.map((value) => ({ type: 'string', value }));
  const cleaned = variableCleaner(`var ${name} list\n${post}`)(name, list('--token', key, '--team', 'db'));
  expect(cleaned).toEqual(list('--token', 'removed', '--team', 'db'));
});

test("keeps a topic's name that is also sent in a header, unless the header is a key's", () => {
  const script = (header: string) => `var env = 'prod'\n${post}.header('${header}', env).topic(env)`;
  expect(scriptWithoutSecrets(script('X-Session-Name'))).toBe(script('X-Session-Name'));
  expect(scriptWithoutSecrets(script('X-Api-Key'))).toBe(script('X-Api-Key').replace('prod', 'removed'));
});

test.for([
  ['Zq8vK3mXw7Lp2RtY9bNc4HdF', 'removed'],
  ['production-database-alerts', 'production-database-alerts'],
])("the topic %s in a request's body becomes %s", ([topic, shown]) => {
  const body = (name) => `{"topic": "${name}", "title": {{ .ID | json }}}`;
  expect(objectWithoutSecrets({ topic, body: body(topic) })).toEqual({ topic, body: body(shown) });
});

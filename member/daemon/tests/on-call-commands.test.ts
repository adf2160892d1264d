/** The commands `silence`, `ack`, `clear`, `firing`, `history` and `summary` on real members. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { standIn } from '../../io/autoscale/testing/stand-in.ts';
import { until } from '../../io/testing/until.ts';
import { runCommand as run } from '../../cli/testing/run-command.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const alerting = `stream|from().groupBy('host')|alert().id('disk:{{ index .Tags "host" }}:/').crit(lambda: "v" > 0)`;
const points = (...hosts: string[]): string => hosts.map((host) => `m,host=${host} v=1`).join('\n');

const firing = async (api) => (await api.get('/alerts/firing')).alerts.toSorted((a, b) => a.id.localeCompare(b.id));
const fires = (api, count: number) =>
  until(
    () => firing(api),
    (alerts) => alerts.length === count,
  );

async function startLogging() {
  const { api, folder, member } = await members.startNew();
  const path = join(folder.dir, 'alerts.log');
  await api.post('/alerts/topics/t/handlers', { id: 'h', kind: 'log', options: { path } });
  await api.define({ id: 'disk', script: `${alerting}.topic('t')` });
  const told = async (count: number): Promise<string[]> => {
    const read = async () => (existsSync(path) ? readFileSync(path, 'utf8').split('\n').slice(0, -1) : []);
    const lines = await until(read, (all) => all.length >= count);
    return lines
      .map((line) => JSON.parse(line))
      .map(({ id, level }) => `${id} ${level}`)
      .sort();
  };
  return { api, folder, member, told };
}

test('repeated and excluded tags hold back what was typed, also after a restart', async () => {
  const { api, folder, member, told } = await startLogging();
  await run(api, 'silence add -tag host=a -tag host=b -weekly mon-sun_00:00-24:00 -zone UTC -reason x');
  await run(api, 'silence add -tag host=db* -tag host!=db1 -for 2d -reason x');
  await member.end('SIGTERM');
  await members.start(folder);
  await api.write(points('a', 'b', 'db2', 'c', 'db1'));
  const silenced = (await fires(api, 5)).filter(({ silence }) => silence !== undefined);
  expect(silenced.map(({ tags }) => tags.host)).toEqual(['a', 'b', 'db2']);
  expect(await told(2)).toEqual(['disk:c:/ CRITICAL', 'disk:db1:/ CRITICAL']);
  expect(await run(api, 'silence list')).toMatch(/host=a host=b +mon,.*,sun 00:00-24:00 UTC.*\n.*host=db\* host!=db1/);
});

test.for([
  ['silence add -id a -id b -for 1h -reason x', '-id is given more than once'],
  ['silence add -topic t -id= -for 1h -reason x', '-id is empty'],
  ['silence add -id a -for 1h -zone UTC -reason x', '-zone applies only to -weekly'],
  ['silence add -tag !=a -for 1h -reason x', 'invalid -tag'],
  ['silence ack t a -end 2027-01-31T22:00:00Z', 'ack takes no -end'],
  ['ack t a -for 1h -undo', 'either -for or -undo'],
  ['send-again -refused t a h', 'give a topic and the ID of a handler'],
  ['clear t', 'give a topic and the ID'],
  ['clear t a', 'too old'],
  ['history web-01', 'takes only flags'],
  ['history -id=', '-id is empty'],
  ['history', 'keeps no history'],
  ['firing', 'too old'],
  ['firing -level OK', 'must be one of CRITICAL'],
  ['summary', "can't sum up"],
  ['summary -json -csv', 'either -json or -csv'],
  ['send-again t a', 'the ID of a handler'],
])('refuses %s without changing anything', async ([line, words]) => {
  const methods: string[] = [];
  const old = await standIn(({ method }) => (methods.push(method), { status: 404, body: '{}' }));
  onTestFinished(() => old.close());
  await expect(run(old, line)).rejects.toThrow(words);
  expect(methods.filter((method) => method !== 'GET')).toEqual([]);
});

test('ack stops the repeats until it is undone, and clear sends OK for the named alerts only', async () => {
  const { api, told } = await startLogging();
  await api.write(points('a', 'b'));
  await told(2);
  await expect(run(api, 'clear t disk:a:/ typo')).rejects.toThrow('no alert "typo" is firing');
  const id = (await run(api, 'ack t disk:a:/ -author ada')).trim();
  expect((await firing(api)).map((one) => one.acknowledgement)).toMatchObject([{ id, author: 'ada' }, undefined]);
  await api.write(points('a', 'b'));
  expect(await told(3)).toEqual(['disk:a:/ CRITICAL', 'disk:b:/ CRITICAL', 'disk:b:/ CRITICAL']);
  await run(api, 'ack -undo t disk:a:/');
  expect((await firing(api))[0].acknowledgement).toBeUndefined();
  await run(api, 'clear t disk:a:/');
  expect(await told(4)).toContain('disk:a:/ OK');
  expect(await firing(api)).toMatchObject([{ id: 'disk:b:/' }]);
  const { entries } = await api.get('/alerts/history?tag=host=a');
  expect(entries.map(({ kind }) => kind).filter((kind) => kind !== 'change')).toEqual([
    'cleared',
    'acknowledgement-ended',
    'acknowledged',
  ]);
});

test('history refuses a filter that it would ignore', async () => {
  const { api, told } = await startLogging();
  expect(await run(api, 'history')).toBe('The history is empty.\n');
  await api.write(points('a'));
  await told(1);
  await expect
    .poll(() => run(api, 'history -id disk:* -since 1h'))
    .toMatch(/CRITICAL +t +disk:a:\/ .*\n {4}h {2}accepted/);
  expect(await run(api, 'history -until 1h')).toMatch(/^Nothing matches. The history begins on/);
  for (const [query, words] of [
    ['host=a', 'unknown parameter "host"'],
    ['topic=a&topic=b', 'topic is given more than once'],
    ['tag=host', 'invalid tag'],
    ['outcome=lost', 'it must be one of refused'],
    ['since=yesterday', 'invalid since'],
    ['since=1h&until=2h', 'since must be earlier'],
    ['before=x', 'invalid before'],
  ])
    await expect(api.get(`/alerts/history?${query}`)).rejects.toThrow(words.replaceAll('"', '\\"'));
});

test("clear ends an inline handler's alert on every member, and names one that it can't reach", async () => {
  const both = [await members.startNew(), await members.startNew()];
  const [first, second] = both;
  await first.api.post('/cluster/members', { rpc: second.member.listening.rpc });
  for (const { api, folder } of both) {
    await api.define({ id: 'disk', script: `${alerting}.log('${join(folder.dir, 'alerts.log')}')` });
    await api.write(points('a', 'b'));
    await fires(api, 2);
  }
  await run(first.api, 'clear main:disk:alert2 disk:a:/');
  for (const { api } of both) expect(await fires(api, 1)).toMatchObject([{ id: 'disk:b:/' }]);
  await second.member.end('SIGTERM');
  await expect(run(first.api, 'clear main:disk:alert2 disk:b:/')).rejects.toThrow(
    /cleared here, but not on .*cannot reach/,
  );
  await fires(first.api, 0);
});

test('firing lists what any member has, with the state that the window shows, and names a member that it misses', async () => {
  const [first, second] = [await startLogging(), await members.startNew()];
  expect(await run(first.api, 'firing')).toBe('Nothing is firing.\n');
  await first.api.post('/cluster/members', { rpc: second.member.listening.rpc });
  const refusing = await standIn(() => ({ status: 400, body: 'no such key' }));
  onTestFinished(() => refusing.close());
  await second.api.define({ id: 'own', script: `${alerting}.message('two\nlines').post('${refusing.url}')` });
  await first.api.write(points('a', 'b'));
  await first.told(2);
  await run(first.api, 'ack -author ada t disk:a:/');
  await second.api.write(points('c'));
  const cells = async (line: string) => (await run(first.api, line)).split('\n').map((row) => row.split(/ {2,}/));
  const [age, any] = [expect.stringMatching(/^\d+ s$/), expect.any(String)];
  await expect
    .poll(() => cells('firing'))
    .toEqual([
      [expect.stringMatching(/^Level/), 'For', 'Topic', 'ID', 'State', 'Message'],
      ['CRITICAL', age, 'script:own', 'disk:c:/', expect.stringMatching(/: refused until corrected$/), 'two lines'],
      ['CRITICAL', age, 't', 'disk:b:/', 'Delivered', any],
      ['CRITICAL', age, 't', 'disk:a:/', expect.stringMatching(/^Acknowledged by ada at /), any],
      [''],
      [expect.stringMatching(/ of topic script:own: .*400/)],
      [''],
    ]);
  const idsOf = async (flags: string) =>
    JSON.parse(await run(first.api, `firing -json ${flags}`)).alerts.map(({ id }) => id);
  expect([await idsOf('host=b'), await idsOf('-state failing'), await idsOf('-level warning')]).toEqual([
    ['disk:b:/'],
    ['disk:c:/'],
    [],
  ]);
  await second.member.end('SIGKILL');
  expect(JSON.parse(await run(first.api, 'firing -json'))['not-asked']).toEqual([
    { member: new URL(second.api.url).host, reason: expect.stringContaining('cannot reach') },
  ]);
});

test('summary prints a table, JSON and CSV, and history says how long an incident lasted', async () => {
  const { api, told } = await startLogging();
  expect(await run(api, 'summary')).toMatch(/^The history has no changes from /);
  await api.define({
    id: 'sum',
    script: `${alerting.replace('disk:', '=')}.topic('t')`.replace('from()', `from().measurement('n')`),
  });
  await api.delete('/tasks/disk');
  const lines = [0, 1, 2, 3].flatMap((n) => [
    `n,host=a v=1 ${600 * n + 1}`,
    `n,host=a v=0 ${600 * n + 1 + 60 * (n + 1)}`,
  ]);
  await api.write(lines.map((line) => `${line}000000000`).join('\n'));
  await told(8);
  await expect
    .poll(() => run(api, 'summary'))
    .toMatch(/\nsum +4 +4 +8 +2 min 30 s +4 min +0 +1\n[^]*sum {2}=a:\/ {2}4 incidents/);
  expect(await run(api, 'summary -csv')).toContain(`\n"sum",,4,0,4,8,150,240,0,,1,"'=a:/",`);
  expect(await run(api, 'summary -handler h -by host')).toMatch(
    /only what the handler h has sent\n\nTag .*\nhost=a +4 +4 +8 /,
  );
  expect(await run(api, 'summary -by host -csv')).toMatch(/^tag,value,incidents,.*\n"host","a",4,/);
  expect(JSON.parse(await run(api, 'summary -json -task other')).rules).toEqual([]);
  expect(await run(api, 'history')).toMatch(/^.* OK .*\(after 4 min\)\n/);
  await expect(api.get('/alerts/history/summary?outcome=held')).rejects.toThrow('unknown parameter');
});

test('ack -for makes an acknowledgement that expires', async () => {
  const { api } = await startLogging();
  await api.write(points('a'));
  await fires(api, 1);
  for (const bad of ['0s', '-1h', '2', '400d'])
    await expect(run(api, `ack t disk:a:/ -for=${bad}`)).rejects.toThrow('from a second to a year');
  await run(api, 'ack t disk:a:/ -for 90m -author ada');
  const [{ acknowledgement }] = await firing(api);
  expect(Math.round((Date.parse(acknowledgement.until) - Date.parse(acknowledgement.time)) / 1000)).toBe(90 * 60);
  expect(await run(api, 'history')).toContain('ada acknowledged the alert for 1 h 30 min: t  disk:a:/');
  await run(api, 'silence ack t disk:a:/ -for 1s');
  await until(
    () => firing(api),
    ([alert]) => alert.acknowledgement === undefined,
  );
});

test('send-again -refused lists what it has queued', async () => {
  const receiver = await standIn(() => ({ status: 400, body: '' }));
  onTestFinished(() => receiver.close());
  const { api } = await startLogging();
  await api.post('/alerts/topics/t/handlers', { id: 'pager', kind: 'post', options: { url: receiver.url } });
  await api.write(points('a'));
  await until(
    () => firing(api),
    ([alert]) => alert?.failure?.['given-up'] === true,
  );
  expect(await run(api, 'send-again -refused t h')).toMatch(/^Nothing to send/);
  expect(await run(api, 'send-again -refused t pager')).toMatch(/^CRITICAL +disk:a:\/\nQueued 1\./);
  await expect(run(api, 'send-again -refused t nope')).rejects.toThrow('has no handler "nope"');
});

test('ack warns that the group goes on reminding, and gives the command that stops it', async () => {
  const { api } = await startLogging();
  const options = { topic: 'racks', wait: '0s', interval: '1s', remind: '1h' };
  await api.post('/alerts/topics/t/handlers', { id: 'g', kind: 'group', options });
  await api.write(points('a', 'b'));
  await api.shows('/alerts/firing', /2 alerts/);
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => stderr.mockRestore());
  for (const line of ['ack t disk:a:/', 'ack racks t:g', 'ack t disk:a:/']) await run(api, line);
  expect(stderr.mock.calls.map(([text]) => text)).toEqual([
    'warning: The group t:g goes on reminding every 1 h, for 1 alert that is not acknowledged. To stop that, run: kapacitor ack racks t:g\n',
  ]);
});

test('firing names a recovery that a handler has failed to send', async () => {
  const { api } = await startLogging();
  const pager = await standIn(({ body }) => ({ status: JSON.parse(body).level === 'OK' ? 400 : 200, body: '{}' }));
  onTestFinished(() => pager.close());
  await api.post('/alerts/topics/t/handlers', { id: 'pager', kind: 'post', options: { url: pager.url } });
  await api.write('m,host=a v=1 1\nm,host=a v=0 2');
  await api.shows('/alerts/firing', /refused-recoveries/);
  expect(await run(api, 'firing')).toMatch(
    /^Nothing is firing.\n\nThe handler pager of t has failed to send the recovery of disk:a:\//,
  );
  expect(JSON.parse(await run(api, 'firing -json'))['refused-recoveries']).toMatchObject([
    { count: 1, ids: ['disk:a:/'] },
  ]);
});

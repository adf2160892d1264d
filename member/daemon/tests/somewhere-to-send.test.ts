/** What a real member reports of handlers that have nowhere to send, and of services that fail. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const mail = '[smtp]\nenabled = true\nhost = "127.0.0.1"\nfrom = "k@example.com"\n';

const rule = (id: string, handlers: string) => ({
  id,
  script: `stream|from().measurement('${id}')|alert().crit(lambda: "v" > 0)${handlers}`,
});

async function warningsWith(code: string, api) {
  const { report } = await api.get('/cluster');
  return report.warnings.filter((warning) => warning.code === code);
}

async function startSlack() {
  const slack = { isRefusing: true, url: '' };
  const server = createServer((request, response) => {
    request.resume();
    if (slack.isRefusing) response.writeHead(404).end('channel_not_found for s3cr3t');
    else response.end('ok');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());

  slack.url = `http://127.0.0.1:${server.address().port}`;
  return slack;
}

test('mail without a recipient counts in the verdict, raises no alert, and explains a lost one', async () => {
  const { api } = await members.startNew(mail);
  await api.define(rule('alone', '.email()'));
  await api.define(rule('spare', ".email().email('ops@example.com')"));

  expect(await warningsWith('handler-incomplete', api)).toMatchObject([
    { subjects: ['alone'], impact: 'member', severity: 'none' },
    { subjects: ['spare'], impact: 'none', severity: 'none' },
  ]);
  expect(JSON.stringify((await api.get('/cluster')).warnings ?? [])).not.toContain('recipient');

  await api.write('alone v=1');
  const [lost] = await until(
    () => warningsWith('alerts-refused', api),
    ({ length }) => length > 0,
  );
  expect(lost.summary).toContain('(no recipients defined)');
  expect(lost['explained-by']).toEqual([{ code: 'handler-incomplete', name: 'alone' }]);

  await api.post('/config/smtp/', { set: { to: ['ops@example.com'] } });
  expect(await warningsWith('handler-incomplete', api)).toEqual([]);
});

test('a member that redirects to an inbox needs no recipient', async () => {
  const { url } = await startSlack();
  const folder = await members.folder(mail);
  await members.start(folder, [], { KAPACITOR_ALERT_REDIRECT_TO: url });
  await folder.api.define(rule('alone', '.email()'));

  expect(await warningsWith('handler-incomplete', folder.api)).toEqual([]);
});

test('a failed service test counts for handlers with its settings, until a success or a change', async () => {
  const slack = await startSlack();
  const { api, member, folder } = await members.startNew(
    `[[slack]]\nenabled = true\ndefault = true\nurl = "${slack.url}"\nchannel = "#ops"\n`,
  );
  await api.define(rule('usual', '.slack()'));
  await api.define(rule('other', ".slack().channel('#dev')"));
  await api.post('/alerts/topics/t/handlers', { id: 'named', kind: 'slack', options: { channel: '#ops' } });

  const refusing = async () => (await warningsWith('alerts-refused', api)).flatMap(({ subjects }) => subjects).sort();
  const runTest = async (isRefusing: boolean, options = {}) => {
    slack.isRefusing = isRefusing;
    await api.post('/service-tests/slack', options);
    return refusing();
  };
  const both = ['script:usual/slack-0', 't/named'];

  expect(await runTest(true, { channel: '#typo' })).toEqual([]);
  expect(await runTest(true)).toEqual(both);
  expect(await runTest(false, { channel: '#dev' })).toEqual(both);

  await member.end('SIGTERM');
  await members.start(folder);
  expect(await refusing()).toEqual(both);
  expect(await runTest(false)).toEqual([]);

  expect(await runTest(true)).toEqual(both);
  await api.post('/config/slack/', { set: { url: `${slack.url}/new` } });
  expect(await refusing()).toEqual([]);

  expect(await runTest(true)).toEqual(both);
  slack.isRefusing = false;
  await api.write('usual v=1');
  await until(refusing, ({ length }) => length === 0);
});

test("lost alerts give the receiver's reason, and those of one receiver share a cause", async () => {
  const { url } = await startSlack();
  const { api } = await members.startNew(`[[slack]]\nenabled = true\ndefault = true\nurl = "${url}"\n`);
  for (const id of ['a', 'b']) await api.define(rule(id, '.slack()'));
  await api.write('a v=1\nb v=1');

  const [first, second] = await until(
    () => warningsWith('alerts-refused', api),
    ({ length }) => length === 2,
  );
  expect(first.summary).toMatch(/deliver 1 alert \(status 404, channel_not_found\)$/);
  expect(first.detail).toContain('channel_not_found for s3cr3t');
  expect([first, second].flatMap((warning) => warning['explained-by'] ?? [])).toEqual([
    { code: 'alerts-refused', name: 'script:a/slack-0' },
  ]);
});

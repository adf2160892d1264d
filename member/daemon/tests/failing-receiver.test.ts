/** A real member whose receiver fails: what it reports meanwhile, and what arrives afterwards (rule D18). */
import { expect, onTestFinished, test } from 'vitest';
import { standIn } from '../../io/autoscale/testing/stand-in.ts';
import { mailServer } from '../../io/testing/mail-server.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

test('reports its backlog everywhere, keeps it across a crash, and then delivers it in order', async () => {
  let isDown = true;
  const accepted: string[] = [];
  const receiver = await standIn(({ body }) => {
    if (!isDown) accepted.push(JSON.parse(body).level);
    return isDown ? { status: 503, body: 'in maintenance' } : { body: '' };
  });
  onTestFinished(() => receiver.close());
  const first = await members.startNew();
  const alert = `|alert().id('db').crit(lambda: "v" > 1).stateChangesOnly().post('${receiver.url}').captureResponse()`;
  await first.api.define({ id: 't', script: `stream|from()${alert}` });
  await first.api.write('m v=2 1000000000\nm v=0 2000000000');
  const error = 'POST returned non 2xx status code 503: in maintenance';
  const backlog = { topic: 'script:t', waiting: 2, 'oldest-event': 'db', failing: true, 'last-error': error };
  await expect.poll(() => first.api.get('/cluster/topics')).toMatchObject({ backlogs: [backlog] });
  const outside = (path: string) => fetch(new URL(path, first.api.url));
  expect(await (await outside('/health')).json()).toMatchObject({
    status: 'pass',
    warnings: [
      expect.stringMatching(/has 2 events waiting \(the oldest, "db", for \w+\); last error: .*in maintenance$/),
    ],
  });
  const metrics = await (await outside('/metrics')).text();
  expect(metrics).toMatch(/^kapacitor_handler_backlog\{topic="main:t:alert2",.*\} 2$/m);
  expect(metrics).toMatch(/^kapacitor_handler_last_error_timestamp_seconds\{.*in maintenance"\} \d/m);
  await expect.poll(() => first.member.log()).toMatch(/alerts are waiting for their receiver.* waiting=2 oldest=db/);

  await first.member.end('SIGKILL');
  isDown = false;
  await members.start(first.folder);
  await expect.poll(() => accepted).toEqual(['CRITICAL', 'OK']);
});

test('warns at the start if retries are switched off', async () => {
  const { member } = await members.startNew('[alert]\nhandler-retry-for = "0s"');
  await expect.poll(() => member.log()).toMatch(/msg=warning .*handler-retry-for.*an alert is lost/);
});

test('two owners mail each change once, and a deferred recipient holds up nobody else', async () => {
  const replies = { b: Array.from({ length: 1_000 }, () => '450 later') };
  const { port, subjects } = await mailServer(replies);
  const config = `[alert]\nredundancy = 2\ndelay-per-member = "1s"\n[smtp]\nenabled = true\nhost = "127.0.0.1"\nport = ${port}\nfrom = "k@x"`;
  const [{ api }, second] = await Promise.all([members.startNew(config), members.startNew(config)]);
  await api.post('/cluster/members', { rpc: second.member.listening.rpc });
  await api.post('/alerts/topics/t/handlers', { id: 'h', kind: 'smtp', options: { to: ['a@x', 'b@x'] } });
  await api.define({
    id: 't',
    script: `stream|from()|alert().message('{{.Level}}').crit(lambda: "v" > 1).stateChangesOnly().topic('t')`,
  });
  await api.write('m v=2 1000000000');
  // The second owner has asked for the turn by the third attempt.
  await expect.poll(() => replies.b.length).toBeLessThan(998);
  await api.write('m v=0 2000000000');
  await expect.poll(() => subjects).toEqual({ a: ['CRITICAL', 'OK'] });
  replies.b.length = 0;
  await api.write('m v=2 3000000000');
  const all = ['CRITICAL', 'OK', 'CRITICAL'];
  await expect.poll(() => subjects).toEqual({ a: all, b: all });
});

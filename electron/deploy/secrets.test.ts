import { expect, test } from 'vitest';
import { hostsWithLogin, missingSecret } from './lab/placeholders.ts';
import type { Definitions, TaskDefinition } from './server/definitions.ts';
import { withoutSecrets } from './secrets.ts';

const none: Definitions = { templates: [], tasks: [], handlers: [], unreadable: [] };
const cleanScript = (script: string): string =>
  withoutSecrets({ ...none, templates: [{ id: 't', type: 'stream', script }] }).definitions.templates[0]?.script ?? '';
const cleanOptions = (options: Record<string, unknown>): unknown =>
  withoutSecrets({ ...none, handlers: [{ id: 'h', topic: 't', kind: 'k', match: '', options }] }).definitions
    .handlers[0]?.options;

test.each([
  [`.alerta().token('abc')`, `.alerta().token('removed')`],
  [`.pagerDuty2().routingKey( 'a\\'b' )`, `.pagerDuty2().routingKey( 'removed' )`],
  [
    `.post('http://h/x').header('Authorization', 'Bearer abc')`,
    `.post('http://h/x').header('Authorization', 'removed')`,
  ],
  [`var password = '''a'b'''`, `var password = '''removed'''`],
  [`var broker = 'tcp://joe:abc@h:1883'`, `var broker = 'tcp://h:1883'`],
  [`.exec('curl', '-H', 'Authorization: Bearer abc')`, `.exec('curl', '-H', 'Authorization: Bearer removed')`],
  [`.details('{"token": "abc"}')`, `.details('{"token": "removed"}')`],
  [`var slack_token = 'xoxb-1'`, `var slack_token = 'removed'`],
  [`.exec('/bin/notify', '--api-key=abc', '-v')`, `.exec('/bin/notify', '--api-key=removed', '-v')`],
  [`.post('https://joe:secret@h/x?token=abc&a=1')`, `.post('https://h/x?token=removed&a=1')`],
  [
    `.post('https://hooks.slack.com/services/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')`,
    `.post('https://hooks.slack.com/services/T024BE7LD/B024BE7LE/removed')`,
  ],
])('removes the secret from a script: %s', (script, clean) => {
  expect(cleanScript(script)).toBe(clean);
  // The cleaned script no longer has its secret, so a rollout must refuse to send it back to the cluster.
  const had = { id: 't', type: 'stream', script };
  expect(missingSecret(null, { ...had, script: clean }, hostsWithLogin([had]))).not.toBeNull();
});

test.each([
  `var groupKey = 'host'`,
  `.token('').channel('#ops')`,
  `|from().where(lambda: "token" == 'abc' AND "key" != 'x')`,
  `.details('see https://grafana.example.com/d/Qw3rtYuIo/linux-server-metrics-v2?var-host={{ index .Tags "host" }}')`,
])('leaves a script without secrets unchanged: %s', (script) => {
  expect(cleanScript(script)).toBe(script);
});

test('removes secrets from handler options and task variables, and names what it removed', () => {
  expect(
    cleanOptions({
      'routing-key': 'k',
      channel: '#ops',
      headers: { 'X-Api-Key': 'k', Accept: 'x' },
      args: ['--password=x', '--token', 'x', '-v'],
    }),
  ).toEqual({
    'routing-key': 'removed',
    channel: '#ops',
    headers: { 'X-Api-Key': 'removed', Accept: 'x' },
    args: ['--password=removed', '--token', 'removed', '-v'],
  });
  const vars = { slack_token: { type: 'string', value: 'xoxb' }, field: { type: 'string', value: 'usage' } };
  const task: TaskDefinition = {
    id: 'cpu',
    'template-id': 'tpl',
    type: 'stream',
    dbrps: [],
    script: '',
    status: 'enabled',
    vars,
  };
  const clean = withoutSecrets({ ...none, tasks: [task] });
  expect([clean.definitions.tasks[0]?.vars, clean.removed]).toEqual([
    { ...vars, slack_token: { type: 'string', value: 'removed' } },
    ['task cpu: slack_token'],
  ]);
});

test("removes a template's secret from the tasks that use the template", () => {
  const template = { id: 'tpl', type: 'stream', script: `.alerta().token('hunter2')` };
  const task: TaskDefinition = { ...template, id: 'cpu', 'template-id': 'tpl', dbrps: [], status: 'enabled', vars: {} };
  const { definitions, removed } = withoutSecrets({ ...none, templates: [template], tasks: [task] });
  expect(JSON.stringify(definitions)).not.toContain('hunter2');
  expect(removed).toEqual(['template tpl: token']);
});

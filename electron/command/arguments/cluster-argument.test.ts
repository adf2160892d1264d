import { describe, expect, test } from 'vitest';
import { completions } from '../../../member/base/commands/completion.ts';
import { parseCommand } from '../../testing/parse-command.ts';
import { helpText, labHelp } from '../usage.ts';

const parsed = (line: string) => parseCommand(line.split(' '));
const address = (url: string, user: string | null = null, password: string | null = null) => ({ url, user, password });

describe.each(['plan --to', 'apply --to', 'rollout --lab l --to', 'copy --from', 'export d --from', 'import --from'])(
  '%s',
  (line) => {
    test.each([
      ['prod-eu', { connection: 'prod-eu' }],
      ['a:9092', { addresses: [address('http://a:9092')] }],
      ['https://a/kapacitor-1/', { addresses: [address('https://a/kapacitor-1')] }],
      ['a:1,http://b:2', { addresses: [address('http://a:1'), address('http://b:2')] }],
      ['http://ann:x,y@a:1', { addresses: [address('http://a:1', 'ann', 'x,y')] }],
      ['a:1?u=ann&p=x,y,b:2', { addresses: [address('http://a:1', 'ann', 'x,y'), address('http://b:2')] }],
    ])('takes %s', (text, cluster) => {
      const { value } = parsed(`${line} ${text}`);
      expect(value.cluster ?? value.from).toEqual(cluster);
    });

    test('refuses another scheme, and repeats no password', () => {
      const error = `${line.split(' ').at(-1)}: The address must begin with http:// or https://.`;
      expect(parsed(`${line} ftp://ann:hunter2@a:1`)).toEqual({ ok: false, error });
    });
  },
);

test.each([
  ['copy prod-eu', 'copy --from prod-eu', { cluster: { connection: 'prod-eu' }, lab: null }],
  ['copy prod-eu eu', 'copy --lab eu --from prod-eu', { cluster: { connection: 'prod-eu' }, lab: 'eu' }],
  ['rollout eu prod-eu', 'rollout --to prod-eu --lab eu', { cluster: { connection: 'prod-eu' }, lab: 'eu' }],
])('%s, as in 0.3.0, is %s', (former, line, command) => {
  expect(parsed(line).value).toMatchObject(command);
  expect(parsed(former)).toEqual(parsed(line));
});

test('export --connection still works, but neither the help nor the completion offers it', () => {
  expect(parsed('export d --connection prod-eu').value).toMatchObject({ connection: 'prod-eu', from: null });
  expect(helpText('export')).not.toContain('--connection');
  expect(completions(labHelp, 'kapacitor-lab export --c')).toEqual([]);
  expect(completions(labHelp, 'kapacitor-lab copy --f')).toEqual(['--from']);
});

test.each(['plan --to ', 'backtest a.tick --against '])('completes no placeholder after %s', (line) => {
  expect(completions(labHelp, `kapacitor-lab ${line}`)).toEqual([]);
});

test.each([
  ['copy', 'copy needs one cluster'],
  ['copy eu --from prod-eu', 'copy needs one cluster'],
  ['copy prod-eu a --lab b', 'copy needs one cluster'],
  ['rollout --to prod-eu', 'rollout needs one lab and one cluster'],
  ['rollout --lab eu', 'rollout needs one lab and one cluster'],
  ['rollout eu staging --to prod-eu', 'rollout needs one lab and one cluster'],
])('%s is refused', (line, message) => {
  expect(parsed(line).error).toContain(message);
});

test.each(['prod-eu', 'b:1,c:1'])('import takes the cluster %s as its target', (to) => {
  expect(parsed(`import --from a:1 --to ${to}`)).not.toHaveProperty('error');
});

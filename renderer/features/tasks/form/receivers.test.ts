import { expect, test } from 'vitest';
import { receiversOf } from './receivers.ts';

const task = (id, alert) => ({ id, vars: {}, script: `stream|from()|alert().crit(lambda: TRUE)${alert}` });
const handler = (topic, id, kind, options = null, match = '') => ({ topic, id, kind, options, match });

test('names every receiver that may be on another computer, wherever it is defined', () => {
  const all = receiversOf({
    tasks: [
      task('a', ".topic('shop')"),
      task('b', ".topic('shop').post('https://pager.example.com/secret-key').log('/tmp/x')"),
      { id: 'c', vars: {}, script: "stream|from()|httpPost('https://example.com')" },
      { id: 'd', vars: {}, script: 'stream|' },
    ],
    handlers: [
      handler('shop', 'rule-a', 'slack', { channel: '#shop' }, "taskName() == 'a'"),
      handler('shop', 'inbox', 'post', { url: 'http://127.0.0.1:19080/t/shop' }),
      handler('shop', 'on', 'publish', { topics: ['night'] }),
      handler('night', 'pager', 'pagerduty2'),
      handler('unused', 'socket', 'tcp', { address: 'localhost.example.com:9' }),
    ],
    entries: [{ section: 'telegram', name: '', options: { enabled: true, global: true } }],
  });
  expect(all.filter(({ mayLeave }) => mayLeave).map(({ kind, origin, tasks }) => [kind, origin, tasks.join()])).toEqual(
    [
      ['slack', 'the handler rule-a of shop', 'a'],
      ['pagerduty2', 'the handler pager of night', 'a,b'],
      ['tcp', 'the handler socket of unused', ''],
      ['telegram', 'the task a', 'a'],
      ['post', 'the task b', 'b'],
      ['telegram', 'the task b', 'b'],
      ['', 'the task c', 'c'],
      ['', 'the task d', 'd'],
    ],
  );
  expect(JSON.stringify(all)).not.toContain('secret-key');
});

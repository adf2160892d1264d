import { expect, test } from 'vitest';
import { scriptOf } from '../../shared/rules/rule-script.ts';
import { freshRule, withAmount, withField } from '../../shared/rules/rule.ts';
import { shippedScript } from '../../shared/rules/shipped-scripts.ts';
import { triggerFor } from './topic-trigger.ts';

const latency = { ...withField(freshRule, 'ms'), db: 'shop', measurement: 'http', each: ['path'], topic: 'shop' };
const tasks = Object.entries({
  cpu_high: `stream|from()|alert().crit(lambda: "usage_idle" < 10).topic('cpu-alerts')`,
  disk_full: shippedScript('disk_full'),
  slow: scriptOf(withAmount(latency, 'crit', 500)),
  odd: `stream|from()|alert().crit(lambda: "n" % 2 == 1).topic('odd')`,
}).map(([id, script]) => ({ id, script, status: 'enabled', vars: {}, dbrps: [{ db: 'telegraf', rp: 'autogen' }] }));

test.for([
  ['cpu-alerts', { incident: 'hot' }],
  ['infra', { incident: 'disk_full' }],
  [
    'shop',
    {
      place: { db: 'shop', rp: 'autogen' },
      raise: { text: 'every 1s\nhttp,path=made-up\n  ms: 750\n' },
      end: { text: 'every 1s\nhttp,path=made-up\n  ms: 250\n' },
    },
  ],
  ['odd', { kind: 'test' }],
  ['unused', { kind: 'test' }],
])('an alert is raised on the topic %s', ([topic, trigger]) => {
  expect(triggerFor(topic, tasks)).toMatchObject(trigger);
});

import { expect, test } from 'vitest';
import type { GroupEffect, GroupFacts, HandlerSpec } from '../../alerts/model/event.ts';
import { utc } from '../../base/time/time-zone.ts';
import { group } from './group.ts';

const environment = { config: {}, endpoints: [], apiUrl: '', memberId: null, zone: utc, inbox: null };

function prepare(options: HandlerSpec['options'], topic = 'hosts') {
  return group.prepare({ topic, id: 'h', kind: 'group', options, match: '' }, environment);
}

function effectOf(options: HandlerSpec['options']): GroupEffect {
  const prepared = prepare({ topic: 'racks', by: ['rack'], ...options });
  if (!prepared.ok || prepared.value.effect.kind !== 'group') throw new Error(JSON.stringify(prepared));
  return prepared.value.effect;
}

function facts(count: number, changes = {}): GroupFacts {
  const alert = { level: 'CRITICAL', tags: { rack: 'r1' }, isStale: false, isHeld: false, ...changes } as const;
  const alerts = Array.from({ length: count }, (_, at) => ({ id: `h${at}`, message: `h${at} is down`, ...alert }));
  return {
    id: 'hosts:h:rack=r1',
    group: 'rack=r1',
    tags: { rack: 'r1' },
    level: 'CRITICAL',
    alerts,
    recovered: [],
    isReminder: false,
  };
}

test('waits 30 seconds and updates every 5 minutes by default, and the order of the tags does not matter', () => {
  expect(effectOf({ by: ['rack', 'dc', 'rack'] })).toMatchObject({
    by: ['dc', 'rack'],
    waitMs: 30e3,
    intervalMs: 300e3,
    okWaitMs: null,
    remindMs: Infinity,
  });
});

test.for([
  [{ topic: '' }, 'a group handler needs the option "topic"'],
  [{ topic: 'a b' }, 'invalid group topic "a b"'],
  [{ topic: 'main:t:alert2' }, `can't use "main:t:alert2", which is a task's own topic`],
  [{ by: 'rack' }, "'by': source data must be an array or slice, got string"],
  [{ by: [''] }, 'a tag name must not be empty'],
  [{ by: ['*'] }, 'must name each tag instead of "*"'],
  [{ wait: '-1s' }, 'invalid group wait -1s, must not be negative'],
  [{ wait: 30 }, 'invalid group time 30ns, write it with a unit, as in "30s"'],
  [{ interval: 0 }, 'invalid group interval 0s, must be greater than 0'],
  [{ 'ok-wait': '-1s' }, 'invalid group ok-wait -1s, must not be negative'],
  [{ remind: 60 }, 'invalid group time 60ns'],
  [{ remind: '1m' }, 'invalid group remind 1m0s, must be at least the interval, which is 5m0s'],
  [{ message: '{{ .Count' }, 'unclosed action'],
  [{ message: '{{ range .Alerts }}{{ .Nope }}{{ end }}' }, "can't evaluate field Nope"],
] as const)('refuses the options %j', ([options, error]) => {
  expect(prepare({ topic: 'racks', ...options })).toEqual({ ok: false, error: expect.stringContaining(error) });
});

test("refuses a task's own topic as its source, because members don't share it", () => {
  expect(prepare({ topic: 'racks' }, 'main:t:alert2')).toMatchObject({ ok: false });
});

test('a template can read the group and each alert, and stale alerts are always mentioned', () => {
  const alerts = '{{ range .Alerts }} {{ .ID }}/{{ .Level }}/{{ .Tags.rack }}/{{ .Stale }}/{{ .Message }}{{ end }}';
  const { describe } = effectOf({ message: `{{ .ID }} {{ .Tags.rack }} {{ .Level }} {{ .Count }}:${alerts}` });
  expect(describe(facts(1, { isStale: true }))).toEqual({
    message: 'hosts:h:rack=r1 r1 CRITICAL 1: h0/CRITICAL/r1/true/h0 is down. Only stale alerts remain.',
    details: 'h0 is down (stale)',
  });
});

test('a template that fails for one group gives the default message, with the error', () => {
  const { describe } = effectOf({ message: '{{ if gt .Count 1 }}{{ (index .Alerts 2).ID }}{{ end }}' });
  expect(describe(facts(2)).message).toMatch(
    /^rack=r1 is CRITICAL: 2 alerts \(h0, h1\) \(the message template failed: .*out of range/,
  );
  expect(describe(facts(1)).message).toBe('rack=r1 is CRITICAL: 1 alert (h0)');
});

test.for(['{{ (index .Alerts 0).Message }}', '{{ range .Alerts }}{{ .Message }}{{ end }}'])(
  '%s also works without alerts',
  (message) => {
    const { describe, flaw } = effectOf({ message });
    const recovered = facts(1, { level: 'OK', message: 'h0 is up' }).alerts;
    expect(flaw).toBeNull();
    expect(describe({ ...facts(0), level: 'OK', recovered }).message).toBe('h0 is up');
    expect(describe({ ...facts(0), level: 'OK' }).message).toBe('all alerts have recovered');
    expect(describe({ ...facts(0), recovered }).message).toBe('only silenced or inhibited alerts remain');
  },
);

test('a stored template that fails at the recovery still runs, and has a flaw', () => {
  const { describe, flaw } = effectOf({ message: '{{ .Level }}{{ range .Recovered }}{{ .Nope }}{{ end }}' });
  expect([describe(facts(1)).message, flaw]).toEqual([
    'CRITICAL',
    expect.stringContaining("can't evaluate field Nope"),
  ]);
});

test('the details list the first hundred messages as text', () => {
  const lines = effectOf({})
    .describe(facts(130, { id: '<b>', message: '<b> & c' }))
    .details.split('<br>\n');
  expect([lines.length, lines[0], lines.at(-1)]).toEqual([101, '&lt;b&gt; &amp; c', 'and 30 more']);
});

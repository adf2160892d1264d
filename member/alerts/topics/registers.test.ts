import { expect, test } from 'vitest';
import { createAlerts } from '../alerts.ts';
import { eventState, topic } from '../queries.ts';
import { Outgoing } from '../step/outgoing.ts';
import { A } from '../testing/bench.ts';
import { publication } from '../testing/publications.ts';
import { toStoredRegister } from '../wire/registers.ts';
import { addOwnSend } from './head-merging.ts';
import { isWhole } from './registers.ts';
import { listedEvents } from '../testing/listed-events.ts';

/** A standalone member that keeps two recoveries whole. Its writes reach `disk` only when the test commits them. */
function start(disk = new Map(), options = {}) {
  const rowsOf = (table) =>
    [...disk].flatMap(([name, row]) => (name.startsWith(`${table}/`) ? [[name.slice(table.length + 1), row]] : []));
  const alerts = createAlerts(
    { self: A, persistTopics: true, handlerRetryForMs: 0, wholeRecoveries: 2, ...options },
    { 'alert-registers': rowsOf('alert-registers'), 'alert-inline': rowsOf('alert-inline') },
    (table, key) => disk.get(`${table}/${key}`),
  );
  const writes = [];
  let nowMs = 0;
  const step = (input, afterMs = 200) => {
    nowMs += afterMs;
    for (const output of alerts.step(input, { nowMs, wallMs: 1_700_000_000_000 + nowMs }))
      if (output.kind === 'persist') writes.push(...output.batch.writes);
  };
  return {
    disk,
    step,
    state: alerts.state,
    publish(events, level, id = 'cpu') {
      for (const event of events)
        step({ kind: 'publish', publication: publication({ topic: id, event, level, details: `${event} in detail` }) });
    },
    commit() {
      for (const { table, key, value } of writes.splice(0))
        if (value === null) disk.delete(`${table}/${key}`);
        else disk.set(`${table}/${key}`, structuredClone(value));
      step({ kind: 'wake' });
    },
    whole: (id = 'cpu') =>
      [...alerts.state.topics.get(id).events.outlines()]
        .flatMap(([event, one]) => (isWhole(one) ? event : []))
        .join(''),
  };
}

test('only open alerts and the newest recoveries stay in memory, and the others still show everything', () => {
  const member = start();
  member.publish('abcde', 'CRITICAL');
  member.publish('bcde', 'OK');
  const before = listedEvents(member.state, 'cpu', 'OK');
  member.commit();
  expect(member.whole()).toBe('ade');

  expect(listedEvents(member.state, 'cpu', 'WARNING')).toEqual(before.slice(0, 1));
  expect(member.whole()).toBe('ade');
  expect(listedEvents(member.state, 'cpu', 'OK')).toEqual(before);
  member.step({ kind: 'wake' });
  expect(member.whole()).toBe('abc');

  const restarted = start(member.disk);
  expect(restarted.whole()).toBe('a');
  expect(listedEvents(restarted.state, 'cpu', 'OK')).toEqual(before);
});

test('a recovery stays in memory while its row still has the level before', () => {
  const member = start();
  member.publish('abc', 'CRITICAL');
  member.commit();
  member.publish('abc', 'OK');
  expect([member.whole(), eventState(member.state, 'cpu', 'a').level]).toEqual(['abc', 'OK']);
  member.commit();
  expect([member.whole(), eventState(member.state, 'cpu', 'a').level]).toEqual(['bc', 'OK']);
});

test('without persist-topics, every recovery stays in memory', () => {
  const member = start(new Map(), { persistTopics: false });
  member.publish('abcd', 'OK');
  member.commit();
  member.step({ kind: 'wake' }, 20_000);
  expect([member.whole(), eventState(member.state, 'cpu', 'a').details]).toEqual(['abcd', 'a in detail']);
});

test('a shelved alert can fire again, expire, and be deleted with its topic', () => {
  const member = start(new Map(), { keepRecoveredMs: 3_600_000 });
  member.publish('abcde', 'OK');
  member.commit();
  member.publish('a', 'WARNING');
  expect(topic(member.state, 'cpu').level).toBe('WARNING');
  member.step({ kind: 'wake' }, 3_600_000);
  member.publish('fgh', 'OK');
  member.commit();
  expect(listedEvents(member.state, 'cpu', 'OK').map(({ id }) => id)).toEqual(['a', 'f', 'g', 'h']);
  member.step({ kind: 'delete-topic', topic: 'cpu' });
  member.commit();
  expect([...member.disk.keys()].filter((name) => name.startsWith('alert-registers'))).toEqual([]);
});

test('the shelved alerts of a task’s own topic follow their node when an edit renumbers it', () => {
  const member = start();
  const [from, to] = ['main:cpu:alert2', 'main:cpu:alert3'];
  member.step({ kind: 'open-inline', topic: from, handlers: [] });
  member.publish('abcd', 'OK', from);
  member.commit();
  expect(member.whole(from)).toBe('cd');
  member.step({ kind: 'close-inline', topic: from });
  member.step({ kind: 'rename-inline', names: new Map([[from, to]]) });
  member.step({ kind: 'open-inline', topic: to, handlers: [] });
  member.commit();
  expect(member.whole(to)).toHaveLength(2);
  expect(listedEvents(member.state, to, 'OK').map(({ details }) => details[0])).toEqual(['a', 'b', 'c', 'd']);
});

test('what only memory knows of a state outlasts further sends and the shelf, and is not stored', () => {
  const member = start();
  member.publish('abcde', 'CRITICAL');
  member.publish('abcde', 'OK');
  const { events } = member.state.topics.get('cpu');
  const own = { level: 'OK', name: 'cpu', group: '', tags: {}, task: 't', recoverable: true, sends: {} };
  const unchangedAfter = { publication: publication({ topic: 'cpu', event: 'b', level: 'OK' }), provenance: {} };
  events.get('a').isOutdated = true;
  events.get('b').ownSend = { ...own, unchangedAfter };
  addOwnSend({ state: member.state, out: new Outgoing() }, unchangedAfter.publication, events.get('b'), own, true);
  member.commit();
  expect([events.get('a').isOutdated, events.get('b').ownSend.unchangedAfter]).toEqual([true, unchangedAfter]);
  expect(toStoredRegister('cpu', 'b', events.get('b')).ownSend).toEqual(own);
});

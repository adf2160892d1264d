import { describe, expect, test, vi } from 'vitest';
import { anAlert } from '../../../electron/contract/testing/states.ts';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { shortEvent } from '../../state/selectors/topics.ts';
import { handlerRows, lastEvents, noteOn, publishLoop } from './who-gets-it.ts';

const event = (host: string, level: 'OK' | 'WARNING' | 'CRITICAL', at: number) =>
  anAlert({
    key: `${host}-${at}`,
    event: `cpu_high:${host}`,
    level,
    at,
    facts: { name: 'cpu', duration: '5000000000', tags: { host } },
  });
/** Newest first, as the host lists them. */
const alerts = [
  event('web-03', 'OK', 5),
  event('web-03', 'CRITICAL', 4),
  event('web-03', 'CRITICAL', 3),
  event('web-02', 'WARNING', 2),
  anAlert({ topic: 'other', at: 1 }),
];
const handler = (id: string, match = '', part: Partial<HandlerSpec> = {}): HandlerSpec => ({
  id,
  topic: 'cpu-alerts',
  kind: 'slack',
  options: { channel: `#${id}` },
  match,
  ...part,
});
const publish = (topic: string, to: string, match = '') =>
  handler(`to-${to}`, match, { topic, kind: 'publish', options: { topics: [to] } });
const byTopic = (...handlers: readonly HandlerSpec[]) =>
  new Map(handlers.map(({ topic }) => [topic, handlers.filter((other) => other.topic === topic)]));
const events = lastEvents(alerts, 'cpu-alerts', 7);

describe('who gets which event', () => {
  test('shows the last events of the topic, oldest first', () => {
    expect(events.map(({ id, level }) => `${shortEvent(id)} ${level}`)).toEqual([
      'web-02 WARNING',
      'web-03 CRITICAL',
      'web-03 CRITICAL',
      'web-03 OK',
    ]);
    expect(lastEvents(alerts, 'cpu-alerts', 1).map(({ level }) => level)).toEqual(['OK']);
  });

  test('evaluates level, tags, change, name and duration of each event', () => {
    const got = (match: string) =>
      handlerRows('cpu-alerts', byTopic(handler('a', match)), events).map(({ receives }) =>
        receives.map((isReceived) => (isReceived ? '●' : '–')).join(''),
      );
    expect(got('')).toEqual(['●●●●']);
    expect(got('level() > INFO AND "host" != \'web-02\'')).toEqual(['–●●–']);
    expect(got('changed()')).toEqual(['●●–●']);
    expect(got("name() == 'cpu' AND duration() > 4s AND taskName() == 'cpu_high'")).toEqual(['●●●●']);
    expect(got('"rack" == \'a\'')).toEqual(['––––']);
  });

  test('evaluates without generating code, which the page may not do', () => {
    vi.stubGlobal('Function', () => expect.unreachable('generated code'));
    const [row] = handlerRows('cpu-alerts', byTopic(handler('a', 'level() == WARNING')), events);
    vi.unstubAllGlobals();
    expect(row?.receives).toEqual([true, false, false, false]);
  });

  test('lists the handlers that a publishing handler feeds below it, and what goes on from there', () => {
    const rows = handlerRows(
      'cpu-alerts',
      byTopic(
        publish('cpu-alerts', 'on-call', 'level() == CRITICAL'),
        handler('mail', '"host" == \'web-03\' AND changed()', { topic: 'on-call' }),
        publish('on-call', 'archive'),
        handler('file', 'changed()', { topic: 'archive' }),
        publish('archive', 'nowhere'),
      ),
      events,
    );
    expect(rows.map(({ handler: { id }, through, receives }) => [id, through.at(-1)?.id, receives])).toEqual([
      ['to-on-call', undefined, [false, true, true, false]],
      ['mail', 'to-on-call', [false, true, false, false]],
      ['to-archive', 'to-on-call', [false, true, true, false]],
      ['file', 'to-archive', [false, true, false, false]],
      ['to-nowhere', 'to-archive', [false, true, true, false]],
    ]);
  });

  test('names the chain of topics that leads back to its start', () => {
    const handlers = byTopic(publish('b', 'c'), publish('c', 'a'), publish('x', 'x'));
    expect(publishLoop(publish('a', 'b'), handlers)).toEqual(['a', 'b', 'c', 'a']);
    expect(publishLoop(publish('a', 'a'), handlers)).toEqual(['a', 'a']);
    // The loop at `x` already exists, and this handler is not part of it.
    expect(publishLoop(publish('a', 'x'), handlers)).toBeNull();
    expect(publishLoop(handler('slack'), handlers)).toBeNull();
  });

  test('notices a match that never tells the end, lets nothing pass, or repeats another handler', () => {
    const noEnd = noteOn(handler('a', 'level() > INFO'), [], events);
    expect(noEnd).toEqual({ kind: 'no-ok' });
    const following = { ...handler('a', 'level() > INFO'), options: { 'until-ok': true } };
    expect(noteOn(following, [], events)).toBeNull();
    expect(noteOn(handler('a', "level() == 'OK'"), [], [])).toMatchObject({ kind: 'mistake' });
    expect(noteOn(handler('a', '(level() > INFO) OR level() == OK'), [], events)).toBeNull();
    expect(noteOn(handler('a', '"host" == \'db\''), [], events)).toEqual({ kind: 'nothing' });
    const twin = handler('b', '', { options: { channel: '#a' } });
    expect(noteOn(handler('a'), [twin], events)).toEqual({ kind: 'twice', other: 'b' });
    expect(noteOn(handler('a'), [handler('c')], events)).toBeNull();
    expect(noteOn(handler('a', '"host" == \'db\''), [], [])).toBeNull();
  });
});

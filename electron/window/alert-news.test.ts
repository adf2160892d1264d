import { expect, test } from 'vitest';
import type { StateNotice } from '../contract/notices.ts';
import type { AlertRecord } from '../contract/state.ts';
import { aHost, aMember, anAlert } from '../contract/testing/states.ts';
import { AlertNews, newsText } from './alert-news.ts';

const startMs = 1_000_000;
const laterMs = startMs + 10_000;

let count = 0;
const alert = (level: AlertRecord['level'], at: number, event = 'web-03'): AlertRecord =>
  anAlert({ key: `${++count}`, topic: 'cpu', event, level, at });
const changes = (...alerts: readonly AlertRecord[]): StateNotice => ({
  kind: 'changes',
  seq: 1,
  changes: alerts.map((value) => ({ part: 'alert', value })),
});
const snapshot = (...alerts: readonly AlertRecord[]): StateNotice => ({
  kind: 'snapshot',
  seq: 1,
  state: aHost({ members: [aMember(1)], alerts: [...alerts] }),
});

/** Returns an `AlertNews` that got its first snapshot of the cluster at `startMs`, ten seconds before `laterMs`. */
function settled(): AlertNews {
  const news = new AlertNews();
  news.take(snapshot(), startMs);
  return news;
}

test('an alert is news when it becomes WARNING or CRITICAL, and when it gets worse', () => {
  const news = settled();
  const levels = (['INFO', 'WARNING', 'WARNING', 'CRITICAL', 'WARNING', 'OK', 'CRITICAL'] as const).flatMap(
    (level, index) => news.take(changes(alert(level, laterMs + index)), laterMs + index).map((each) => each.level),
  );
  expect(levels).toEqual(['WARNING', 'CRITICAL', 'CRITICAL']);
});

test('an alert is announced once, even though each owner reports it and its record changes', () => {
  const news = settled();
  const same = alert('CRITICAL', laterMs);
  expect(news.take(changes(same), laterMs)).toHaveLength(1);
  expect(news.take(changes({ ...same, outcome: 'once' }), laterMs + 50)).toEqual([]);
});

test('what happened before the connection is not news, even if members repeat it', () => {
  const news = new AlertNews();
  expect(news.take({ kind: 'snapshot', seq: 1, state: aHost({ members: [], alerts: [] }) }, startMs)).toEqual([]);
  const answer: StateNotice = { kind: 'changes', seq: 2, changes: [{ part: 'member', value: aMember(1) }] };
  expect(news.take(answer, startMs + 60_000)).toEqual([]);
  expect(news.take(changes(alert('CRITICAL', startMs)), startMs + 61_000)).toEqual([]);
  expect(news.take(changes(alert('CRITICAL', startMs + 70_000)), startMs + 70_000)).toEqual([]);
  expect(news.take(changes(alert('CRITICAL', startMs + 70_000, 'web-04')), startMs + 70_000)).toHaveLength(1);
});

test('what happened while the link was lost is news afterwards', () => {
  const news = settled();
  expect(news.take(snapshot(alert('WARNING', laterMs)), laterMs + 60_000)).toHaveLength(1);
});

test('alerts that arrive together share a notification, which names the worst', () => {
  const news = settled().take(
    changes(alert('WARNING', laterMs, 'a'), alert('CRITICAL', laterMs, 'b'), alert('OK', laterMs, 'c')),
    laterMs,
  );
  expect(newsText('prod-eu', news)).toEqual({ title: 'CRITICAL: b', body: 'prod-eu, topic cpu, and 1 more' });
  expect(newsText('prod-eu', news.slice(1))).toEqual({ title: 'WARNING: a', body: 'prod-eu, topic cpu' });
});

import { describe, expect, test } from 'vitest';
import { withIncident, withShape, type IncidentSpan } from '../../../electron/contract/sample-data.ts';
import { anAlert } from '../../../electron/contract/testing/states.ts';
import { hostAlerts, hostLine, nextSeconds, pastSeconds, shapeOf, shapeWords, type DataHost } from './host-data.ts';

const now = 10_000;
const always = [{ from: 0, until: null }];
const web = (spans: readonly IncidentSpan[]): DataHost => ({ host: 'web-03', incident: null, spans: [...spans] });

describe('the words under a host', () => {
  test.each([
    [[], 'steady'],
    [withShape([], 'spike', now - 48), 'alerting, 12 s left'],
    [withShape([], 'gap', now + 42), 'goes silent in 42 s'],
    [withShape([], 'flapping', now - 5), 'changes every 6 s'],
    [withIncident([], 'hot', now - 5), 'alerting'],
    [withShape([], 'spike', now - 60), 'steady'],
  ])('%j reads %s', (spans, words) => expect(shapeWords(web(spans), now)).toBe(words));

  test('the shape that is chosen is the one that goes on or comes next', () => {
    expect(
      [withShape([], 'spike', now - 5), withShape([], 'gap', now + 5), []].map((one) => shapeOf(web(one), now)),
    ).toEqual(['spike', 'gap', 'steady']);
  });
});

describe('the line of a host', () => {
  test('shows five minutes of what was written, and the next minute', () => {
    const { values } = hostLine(web(withShape([], 'spike', now + 10)), always, now);
    expect(values).toHaveLength(pastSeconds + nextSeconds + 1);
    expect(values[pastSeconds + 9]).toBeLessThan(50);
    expect(values[pastSeconds + 10]).toBeGreaterThan(90);
  });

  test('a silent host has a gap; nothing is drawn from before the lab wrote data or while it is paused', () => {
    const silent = hostLine(web(withShape([], 'gap', now - 100)), always, now);
    expect(silent.gaps).toEqual([{ from: pastSeconds - 100, to: pastSeconds - 56 }]);
    const paused = hostLine(web([]), [{ from: now - 20, until: now - 10 }], now);
    const drawn = paused.values.flatMap((value, index) => (value === null ? [] : [index - pastSeconds]));
    expect(drawn).toEqual([-20, -19, -18, -17, -16, -15, -14, -13, -12, -11]);
    expect(paused.gaps).toEqual([]);
  });
});

test('alerts belong to a host whose whole name is in the event, and copies from other members count once', () => {
  const at = now * 1_000;
  const of = (key: string, event: string, time = at) => anAlert({ key, event, at: time });
  const alerts = [
    of('d', 'cpu_inline:web-03'),
    of('c', 'cpu_inline:web-03'),
    of('b', 'cpu:web-031'),
    of('a', 'cpu:web-03', at - 400_000),
  ];
  expect(hostAlerts(alerts, 'web-03', now).map(({ key }) => key)).toEqual(['c']);
});

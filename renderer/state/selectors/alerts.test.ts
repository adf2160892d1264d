import { describe, expect, test } from 'vitest';
import { aHost, anAlert, aStep, aTopic, idOf, memberName } from '../../../electron/contract/testing/states.ts';
import { alertRows, alertSentence, handledBy, hasFailed, outcomeText, silentOwnersOf } from './alerts.ts';
import type { AlertRecord } from '../../../electron/contract/state.ts';
import { emptyStatusLog } from '../status-log.ts';
import { lifeOfAlert } from '../layout/life-of-alert.ts';

const [first, second, third] = [memberName(1), memberName(2), memberName(3)];
const host = aHost({ topics: [aTopic({ owners: [idOf(1), idOf(2)] })] });

/** Recorded from a real lab. The first owner had crashed and only learned of the event after it restarted. */
const takenOver = anAlert({
  owners: [first, second],
  at: 0,
  outcome: 'once',
  deliveries: [{ member: second, at: 2_030, path: '/t/cpu-alerts' }],
  steps: [
    aStep('published', third, 3, { note: `to ${first}, ${second}` }),
    aStep('published', second, 6, { rank: 1, note: `to ${first}, ${second}` }),
    aStep('waiting', second, 6, { rank: 1 }),
    aStep('dropped', second, 66, { note: `from ${third}` }),
    aStep('took-over', second, 2_010, { rank: 1, note: `after 2 s, ${first} silent` }),
    aStep('attempted', second, 2_030, { note: 'inbox: post, 11 ms' }),
    aStep('handled', second, 2_030, { rank: 1, note: '2.01 s' }),
    aStep('told', first, 7_010, { note: `by ${second}` }),
    aStep('dropped', first, 7_080, { note: `from ${third}: the event had already been handled` }),
  ],
});

test('an owner that did not respond stays silent, even if it learns of the event later', () => {
  expect(silentOwnersOf(host, takenOver)).toEqual([{ name: first, rank: 0 }]);
  const statusLog = {
    ...emptyStatusLog,
    faults: [{ id: 'f', kind: 'crash' as const, members: [first], from: -3_000, to: 5_000 }],
  };
  const sentence = alertSentence(host, statusLog, takenOver).map((part) =>
    typeof part === 'string' ? part : part.strong,
  );
  expect(sentence.join('')).toBe(
    'Delivered once, by kapacitor-2, 2.03 s after the event. The first owner, kapacitor-1, did not respond: you crashed it three seconds earlier.',
  );
});

describe('lists what each member did', () => {
  test('names who reported the event and whose copy was dropped', () => {
    const rows = alertRows(host, emptyStatusLog, takenOver).map(({ member, did }) => [member, did]);
    expect(rows).toEqual([
      [third, `Published the event to ${first}, ${second}`],
      [second, 'Published the event and began a 2 s wait'],
      [first, 'Did not respond'],
      [second, `Dropped ${third}'s copy as a duplicate`],
      [second, `Took over after 2 s, ${first} silent`],
      [second, 'Finished handler inbox: post, 11 ms'],
      [second, 'Handled the event, 2.01 s'],
      [first, `Learned that the event had been handled by ${second}`],
      [first, `Dropped ${third}'s copy: the event had already been handled`],
    ]);
  });

  test('has one line per member for an inline handler, and a second line if the handler failed', () => {
    const inline = anAlert({
      inline: true,
      outcome: 'inline',
      steps: [
        aStep('inline', first, 5, { note: 'cpu_inline' }),
        aStep('attempted', first, 9, { note: 'post: post, 4 ms' }),
        aStep('inline', second, 6, { note: 'cpu_inline' }),
        aStep('failed', second, 9, { note: 'post: post, connection refused' }),
      ],
    });
    expect(alertRows(host, emptyStatusLog, inline).map(({ member, outcome }) => [member, outcome])).toEqual([
      [first, 'delivered'],
      [second, 'queued'],
      [second, 'failed'],
    ]);
  });
});

test('an owner that handled the event was not silent, even if it reported late', () => {
  const handled = anAlert({
    owners: [first, second],
    outcome: 'once',
    deliveries: [{ member: first, at: 40, path: '/t/cpu-alerts' }],
    steps: [
      aStep('published', second, 3, { rank: 1 }),
      aStep('waiting', second, 4, { rank: 1 }),
      aStep('received', first, 9, { rank: 0 }),
      aStep('handled', first, 30, { rank: 0 }),
      aStep('told', second, 45, { rank: 1 }),
    ],
  });
  expect(silentOwnersOf(host, handled)).toEqual([]);
});

const sentenceOf = (alert: AlertRecord, state = host): string =>
  alertSentence(state, emptyStatusLog, alert)
    .map((part) => (typeof part === 'string' ? part : part.strong))
    .join('')
    .trim();

test('an event that no handler sent is not delivered, in the list and in the detail', () => {
  const handled = [aStep('published', third, 3), aStep('handled', first, 5, { rank: 0 })];
  const unsent = anAlert({ outcome: 'unsent', steps: handled });
  const without = aHost({ topics: [aTopic({ handlers: 0 })] });
  expect([outcomeText(unsent), sentenceOf(unsent, without), sentenceOf(unsent)]).toEqual([
    'not delivered',
    'Not delivered: cpu-alerts has no handlers.',
    'Not delivered: its handlers passed it on to another topic, or none matched.',
  ]);
  const refused = aStep('failed', first, 4, { note: 'pager: post, connection refused' });
  const failed = anAlert({ outcome: 'failed', steps: [...handled, refused] });
  expect([outcomeText(failed), sentenceOf(failed)]).toEqual([
    'not delivered',
    'Not delivered. Handler pager gave up after 1 failed attempt. Last error: connection refused.',
  ]);
  expect([hasFailed(unsent), hasFailed(failed)]).toEqual([false, true]);
});

test('the list and the detail give the same delivery time', () => {
  const delivered = anAlert({
    outcome: 'once',
    deliveries: [{ member: first, at: 133, path: '/t/cpu-alerts' }],
    steps: [aStep('published', third, 2), aStep('handled', first, 236, { rank: 0 })],
  });
  expect(handledBy(host, delivered).text).toBe('in 133 ms');
  expect(sentenceOf(delivered)).toBe('Delivered once, by kapacitor-1, 133 ms after the event.');
});

test('an event from old data counts from when it was published', () => {
  const [dataAt, now] = [new Date(2024, 2, 14, 9, 15).getTime(), new Date(2026, 10, 25, 14, 36).getTime()];
  const old = anAlert({
    at: dataAt,
    outcome: 'once',
    deliveries: [{ member: first, at: now + 38, path: '/t/cpu-alerts' }],
    steps: [aStep('published', third, now), aStep('handled', first, now + 20, { rank: 0 })],
  });
  expect(sentenceOf(old)).toBe(
    'Delivered once, by kapacitor-1, 38 ms after it was published. The data that raised it is from 14 Mar 2024, 09:15:00.',
  );
  expect(alertRows(host, emptyStatusLog, old).map(({ after }) => after)).toEqual(['0 ms', '20 ms']);
  const picture = lifeOfAlert(host, emptyStatusLog, old, 858, now + 60_000);
  expect(Math.max(...picture.ticks.map(({ offsetMs }) => Math.abs(offsetMs)))).toBeLessThan(1_000);
});

describe('a receiver that fails', () => {
  const times = Array.from({ length: 20 }, (_, index) => 41_000 + index * 1_000);
  const steps = [
    aStep('published', third, 3),
    aStep('failed', first, 10, { note: 'pager: post, 503', failures: { count: 48, times, retryAt: 61_000 } }),
    aStep('took-over', second, 2_010, { rank: 1, note: `after 2 s, ${first} did not get through`, unable: [first] }),
  ];
  const sentence = (alert: AlertRecord): string =>
    alertSentence(host, emptyStatusLog, alert)
      .map((part) => (typeof part === 'string' ? part : part.strong))
      .join('');

  test('retries are counted, and an owner that tried is not called silent', () => {
    const alert = anAlert({ owners: [first, second], steps });
    expect(sentence(alert)).toBe(
      `Not delivered yet. ${first} did not get through, so ${second} took over. Handler pager has failed 48 times and will be retried. Last error: 503.`,
    );
    expect([outcomeText(alert), silentOwnersOf(host, alert)]).toEqual(['retrying', []]);
    expect(alertRows(host, emptyStatusLog, alert)[1]?.did).toMatch(/^Handler pager failed 48 times in .*: 503$/);
    const { marks } = lifeOfAlert(host, emptyStatusLog, alert, 900, 60_500);
    expect(marks).toContainEqual(expect.objectContaining({ text: '48 failed attempts' }));
  });

  test('a prompt delivery by one handler does not hide the delay of another', () => {
    const alert = anAlert({
      owners: [first, second],
      outcome: 'once',
      deliveries: [{ member: first, at: 8, path: '/t/cpu-alerts' }],
      steps: [...steps, aStep('attempted', second, 9_000, { note: 'pager: post, 4 ms' })],
    });
    expect(sentence(alert)).toMatch(
      /^Delivered once, by kapacitor-1 and kapacitor-2\. .* 48 failed attempts, 9 s late\.$/,
    );
    expect(handledBy(host, alert)).toEqual({ member: null, text: 'pager: after 48 failed attempts' });
    expect(
      lifeOfAlert(host, emptyStatusLog, alert, 900, 60_500).marks.filter(({ kind }) => kind === 'tick'),
    ).toHaveLength(2);
  });

  test('a refusal whose level is sent again is not called final', () => {
    const end = aStep('gave-up', first, 61_000, { note: 'pager: post, 404', reason: 'refused', isForNow: true });
    const alert = anAlert({ owners: [first, second], outcome: 'failed', steps: [...steps, end] });
    expect(sentence(alert)).toContain(
      'Handler pager gave up for now after 48 failed attempts: the receiver refused it.',
    );
  });

  test('giving up is shown with its reason', () => {
    const end = [
      aStep('gave-up', first, 61_000, { note: 'pager: post, 503', reason: 'expired' }),
      aStep('handled', first, 61_000),
    ];
    const alert = anAlert({ owners: [first, second], outcome: 'failed', steps: [...steps, ...end] });
    expect(sentence(alert)).toBe(
      'Not delivered. Handler pager gave up after 48 failed attempts: the time for retries ran out. Last error: 503.',
    );
    expect(
      alertRows(host, emptyStatusLog, alert)
        .slice(-2)
        .map(({ outcome }) => outcome),
    ).toEqual(['given up', 'closed']);
  });
});

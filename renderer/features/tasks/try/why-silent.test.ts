/**
 * Tests the explanation of why a task produces no output. It must name the right node and
 * reason.
 */
import { expect, test } from 'vitest';
import type { Dbrp } from '../../../shared/api/tasks.ts';
import { runTry } from '../../../shared/try/run-try.ts';
import { whySilent } from './why-silent.ts';

const startS = 1_700_000_000;
const seconds = 60;
const telegraf = { db: 'telegraf', rp: 'autogen' };

const lines = Array.from({ length: seconds }, (_, second) =>
  ['web-01', 'web-02'].map(
    (host, index) =>
      `cpu,cpu=cpu-total,host=${host} usage_idle=${60 + ((second * 7 + index * 5) % 30)}.5,code=200i ${startS + second}000000000`,
  ),
)
  .flat()
  .join('\n');

function explain(
  script: string,
  dbrps: readonly Dbrp[] = [telegraf],
  written = [{ ...telegraf, lines }],
): string | null {
  const writes = written.map(({ db, rp, lines: points }) => ({ place: { db, rp }, points }));
  const { outcome } = runTry({ script, type: null, dbrps, writes, ending: 'open', nowMs: (startS + seconds) * 1_000 });
  if (outcome.kind !== 'shown') throw new Error(outcome.message);
  const found = whySilent({ script, vars: new Map(), dbrps, outcome, writes: written });
  return found === null ? null : `${found.node}: ${found.title} ${found.text}`;
}

const cpu = "stream\n    |from()\n        .measurement('cpu')\n";
const alert = "    |alert()\n        .crit(lambda: TRUE)\n        .topic('t')\n";

test.each([
  [
    'no subscription sends data',
    `${cpu}${alert}`,
    [telegraf],
    [],
    /^stream0: stream gets no data: nothing has been written/,
  ],
  [
    'the data is in another database',
    `${cpu}${alert}`,
    [{ db: 'metrics', rp: 'autogen' }],
    undefined,
    /^stream0: .* reads metrics\.autogen, but the data is in telegraf\.autogen/,
  ],
  [
    'the data is in another retention policy',
    `${cpu}${alert}`,
    [{ db: 'telegraf', rp: 'weekly' }],
    undefined,
    /^stream0: .* reads telegraf\.weekly, but the data is in telegraf\.autogen/,
  ],
  [
    'the measurement is misspelled',
    `stream\n    |from()\n        .measurement('cpus')\n${alert}`,
    undefined,
    undefined,
    /^stream0: .* no data has the measurement cpus\. Did you mean cpu\?/,
  ],
  [
    'a text is in double quotes',
    `${cpu}        .where(lambda: "cpu" == "cpu-total")\n${alert}`,
    undefined,
    undefined,
    /^from1: .* "cpu-total" in double quotes is a field or tag\. For text, write 'cpu-total'/,
  ],
  [
    'a tag is in single quotes',
    `${cpu}        .where(lambda: 'cpu' == 'cpu-total')\n${alert}`,
    undefined,
    undefined,
    /^from1: .* 'cpu' in single quotes is a string\. To refer to a field or tag, write "cpu"/,
  ],
  [
    'a number is compared with a text',
    `${cpu}    |where(lambda: "code" == '200')\n${alert}`,
    undefined,
    undefined,
    /^where2: .* compares a value of type int with one of type string/,
  ],
  [
    'a field is misspelled',
    `${cpu}    |window()\n        .period(10s)\n        .every(5s)\n    |mean('usage_idel')\n${alert}`,
    undefined,
    undefined,
    /^mean3: .* no point has a field or tag usage_idel\. Did you mean usage_idle\?/,
  ],
  [
    'a window is longer than the data',
    `${cpu}    |window()\n        .period(1h)\n        .every(1h)\n    |mean('usage_idle')\n${alert}`,
    undefined,
    undefined,
    /^window2: window is still collecting: .* \(period 1h, every 1h\)/,
  ],
  [
    'the threshold is never met',
    `${cpu}    |alert()\n        .crit(lambda: "usage_idle" < 10)\n        .topic('t')\n`,
    undefined,
    undefined,
    /^alert2: .* "usage_idle" < 10 was never true\. In the first 100 points, usage_idle was between 60\.5 and 89\.5/,
  ],
  [
    'the alert has no topic and no handler',
    `${cpu}    |alert()\n        .crit(lambda: "usage_idle" < 99)\n`,
    undefined,
    undefined,
    /^alert2: alert notifies nobody/,
  ],
  [
    'no host has that name',
    `${cpu}        .where(lambda: "host" == 'web-3')\n${alert}`,
    undefined,
    undefined,
    /^from1: .* "host" == 'web-3' was never true\. In the first 100 points, host was web-01, web-02/,
  ],
])('%s', (_, script, dbrps, written, expected) => {
  expect(explain(script, dbrps, written)).toMatch(expected);
});

test('says nothing about a task that works', () => {
  expect(explain(`${cpu}${alert}`)).toBeNull();
  expect(explain(`${cpu}    |log()\n`)).toBeNull();
});

test('draws no conclusion from a run that has ended early', () => {
  const script = `stream|from().measurement('late')\n${alert}`;
  const writes = [{ place: telegraf, points: `${lines}\nlate v=1 ${startS + seconds}000000000` }];
  const given = { script, type: null, dbrps: [telegraf], writes, ending: 'open', nowMs: startS * 1_000 };
  const { outcome } = runTry({ ...given, limits: { inputRows: 10 } });
  expect(outcome.notes).not.toEqual([]);
  expect(whySilent({ script, vars: new Map(), dbrps: [telegraf], outcome, writes: [] })).toBeNull();
});

test('a deadman has a condition of its own', () => {
  expect(explain(`${cpu}    |deadman(0.0, 10s)\n        .topic('t')\n`)).toMatch(
    /alert has not fired: data has kept arriving\.$/,
  );
});

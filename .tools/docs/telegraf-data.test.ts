/**
 * Runs every script that we show to users on Telegraf's data. One series has a fault that lasts, and the others are
 * healthy, so no alert may end. The lessons run the samples.
 */
import { expect, test } from 'vitest';
import { preview } from '../../electron/authoring/preview/preview.ts';
import { starterScript } from '../../renderer/features/tasks/project/starter-script.ts';
import { hostMark, reportLines } from '../bench/telegraf-report.ts';
import { listShownScripts } from '../../e2e/fixtures/shown-scripts.ts';

const shown = [
  ...listShownScripts()
    .filter(({ file }) => !file.startsWith('rules/'))
    .map(({ file, number, script }) => [`${file}, script ${number}`, script]),
  ['a new file in a project', starterScript('var crit = 10.0')],
];

/** A host's series, each with its measurement and tags, and the names of its fields. It also pings a second address. */
const hostSeries = reportLines(true, 1_700_000_000, () => 0.5).flatMap((line) => {
  const [key, fields] = line.split(' ');
  const keys = key.startsWith('ping,') ? [key, key.replace('gateway', 'database')] : [key];
  return keys.map((own) => ({ key: own, fields: fields.split(',').map((field) => field.split('=')[0]) }));
});

const namesIn = (text) => Array.from(text.matchAll(/['"](\w+)['"]/g), ([, name]) => name);

/** The series of two hosts that the script reads. If Telegraf has no such input, there are two with the script's tags. */
function seriesFor(script) {
  const names = new Set(namesIn(script));
  const ofTelegraf = hostSeries.filter(({ key }) => names.has(key.split(',')[0]) && isRead(key, script));
  if (ofTelegraf.length > 0)
    return ['01', '02'].flatMap((host) => ofTelegraf.map((one) => ({ ...one, key: one.key.replace(hostMark, host) })));

  const tags = namesIn(/groupBy\(.*\)/.exec(script)?.[0] ?? '');
  const measurements = Array.from(script.matchAll(/measurement\('(\w+)'\)/g), ([, name]) => name);
  const values = tags.length === 0 ? ['a'] : ['a', 'b'];
  return measurements.flatMap((measurement) =>
    values.map((value) => ({
      key: [measurement, ...tags.map((tag) => `${tag}=${value}`)].join(),
      fields: [...names].filter((name) => !tags.includes(name)),
    })),
  );
}

function isRead(key, script) {
  const [measurement] = key.split(',');
  return script.includes(`measurement('${measurement}')`) || script.includes(`."${measurement}"`);
}

/** The script's alerts, while one series has the value `odd` in all its fields. */
function play(script, oddSeries, odd, usual) {
  const series = seriesFor(script);
  // The samples' deadmen allow only two seconds of silence.
  const step = script.includes('|deadman(') ? 1 : 10;
  // Two windows of five minutes, or a few points.
  const roundCount = /\|(window|query|deadman)\(/.test(script) ? 70 : 4;
  const lines = Array.from({ length: roundCount }, (_, round) =>
    series.map(({ key, fields }, index) => {
      const value = index === oddSeries ? odd : usual;
      return `${key} ${fields.map((name) => `${name}=${value}`).join()} ${1_700_000_400 + step * round}000000000`;
    }),
  );

  const writes = [{ points: lines.flat().join('\n') }];
  const input = { script, type: null, wallNs: 0n, ending: 'open', hasStandIns: true, writes };
  const outcome = preview({ ...input, dbrps: [{ db: 'telegraf', rp: 'autogen' }] }, () => 0);
  expect(outcome).toMatchObject({ taskError: null });
  return outcome.alerts;
}

/** Lists the alerts that end, if a host's first or last series has the fault, and if that is a low value or a high one. */
function listFalseOks(script) {
  const ended = new Set();
  const lastOfHost = Math.ceil(seriesFor(script).length / 2) - 1;

  for (const oddSeries of new Set([0, lastOfHost])) {
    const alerts = [...play(script, oddSeries, 1, 999), ...play(script, oddSeries, 999, 1)];
    for (const { id, level } of alerts) if (level === 'OK') ended.add(id);
  }
  return [...ended];
}

test('finds the scripts of each kind of file', () => {
  const folders = new Set(shown.map(([place]) => place.split('/')[0]));
  expect([...folders]).toEqual(expect.arrayContaining(['docs', 'exercises', 'samples', 'server']));
});

test.for([
  ["a host's cores", `.measurement('cpu').groupBy('host')|alert().crit(lambda: "usage_idle" < 10.0)`],
  ['hosts', `.measurement('mem')|alert().crit(lambda: "used_percent" > 90.0)`],
])('notices if %s share an alert', ([, nodes]) => {
  expect(listFalseOks(`stream|from()${nodes}.topic('t')`)).not.toEqual([]);
});

test.for(shown)("no series ends another's alert in %s", ([, script]) => {
  expect(listFalseOks(script)).toEqual([]);
});

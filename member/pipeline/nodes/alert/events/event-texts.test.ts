/** Tests that alert messages and data match those of Kapacitor 1.5.4. */
import { expect, test } from 'vitest';
import type { TimeZone } from '../../../../base/time/time-zone.ts';
import { FakeWorld } from '../../../testing/fake-world.ts';
import { RunningScript } from '../../../testing/run-script.ts';

const india: TimeZone = { offset: () => 19_800, name: () => 'IST' };
const publish = ".id('x').topic('t')";

test('durations are formatted as durations in messages, and are nanoseconds in the data', () => {
  const script = scripted(`stream|from()
    |eval(lambda: duration("v", 1s)).as('d').keep()
    |alert()${publish}.info(lambda: TRUE).message('{{ index .Fields "d" }} {{ .Fields }}').details('{{ json .Fields }}')`);
  script.write('m v=90 1000000000');
  const [event] = script.world.publications;
  expect([event?.message, event?.details]).toEqual([
    '1m30s map[d:1m30s v:90]',
    '{&#34;d&#34;:90000000000,&#34;v&#34;:90}\n',
  ]);
  expect([event?.fields, event?.series[0]?.values]).toEqual([
    { d: 90_000_000_000n, v: 90 },
    [[1_000_000_000n, 90_000_000_000n, 90]],
  ]);
});

test('formats durations in a batch as durations', () => {
  const script = scripted(`stream|from()
    |eval(lambda: duration("v", 1m)).as('d')
    |window().periodCount(2).everyCount(2)
    |alert()${publish}.info(lambda: "d" > 1h).message('{{ index .Fields "d" }}')`);
  script.write('m v=63 1000000000', 'm v=5 2000000000');
  expect(script.world.publications.map(({ message }) => message)).toEqual(['1h3m0s']);
});

test("hours and local times use the machine's time zone", () => {
  const script = scripted(`stream|from()
    |alert()${publish}.crit(lambda: hour("time") == 5 AND minute("time") == 30).message('{{ .Time.Local }}')`);
  script.write('m v=1 0', 'm v=1 3600000000000');
  expect(script.world.publications.map(({ level, message }) => [level, message])).toEqual([
    ['CRITICAL', '1970-01-01 05:30:00 +0530 IST'],
    ['OK', '1970-01-01 06:30:00 +0530 IST'],
  ]);
});

test('after its member has joined a cluster, a running task shows the ID of that cluster', () => {
  const script = scripted(`stream|from()
    |alert().topic('t').info(lambda: TRUE).id('{{ .ServerInfo.ClusterID }}').message('{{ .ServerInfo.ClusterID }}')`);
  for (const [second, clusterId] of ['own', 'joined'].entries()) {
    script.world.server.clusterId = clusterId;
    script.write(`m v=1 ${second}000000000`);
  }
  expect(script.world.publications.map(({ event, message }) => [event, message])).toEqual([
    ['own', 'own'],
    ['joined', 'joined'],
  ]);
});

test.each([
  ['', 'null'],
  ["|mean('v').as('v')", 'null'],
  ['|where(lambda: TRUE)', 'null'],
  ['|groupBy()', '{}'],
  ["|mean('v').as('v')|window().periodCount(1).everyCount(1)", '{}'],
])('after a query without tags%s, .Tags is %s', (node, expected) => {
  const { world, run } = scripted(`batch|query('SELECT v FROM db.rp.m').every(1m).period(1m)${node}
    |alert()${publish}.info(lambda: TRUE).details('{{ json .Tags }}')`);
  // Send two batches, because some nodes hold a batch back until the next one arrives.
  for (const timeNs of [1_000_000_000n, 2_000_000_000n]) {
    const points = { timesNs: [timeNs], fields: [{ name: 'v', values: [1] }] };
    run.collectBatch(0, { name: 'm', tags: {}, byName: false, timeNs, ...points });
  }
  expect(world.publications[0]?.details).toBe(`${expected}\n`);
});

function scripted(text: string): RunningScript {
  const world = new FakeWorld();
  world.zone = india;
  return new RunningScript(text, world);
}

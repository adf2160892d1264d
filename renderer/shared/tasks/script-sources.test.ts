import { expect, test } from 'vitest';
import { followedDbrps, withoutInfluxOut } from './script-sources.ts';

test.for([
  ['stream|from()', 'telegraf.week'],
  ["stream|from().database('telegraf')", 'telegraf.week'],
  ["var db = 'shop'\nstream|from().database(db)", 'shop.autogen'],
  ["stream|from()\nstream|from().database('shop').retentionPolicy('day')", 'telegraf.week shop.day'],
  ["stream|from().database('sh", 'telegraf.week'],
])('the databases follow %j', ([script, places]) => {
  const followed = followedDbrps({ script, vars: {} }, [{ db: 'telegraf', rp: 'week' }]);
  expect(followed.map(({ db, rp }) => `${db}.${rp}`).join(' ')).toBe(places);
});

test('leaving out influxDBOut keeps the rest of a script', () => {
  const [head, tail] = ['var trigger = stream|from()|alert()\ntrigger\n  |log()', "\n\ntrigger|httpOut('influxDBOut')"];
  const script = `${head}\n  |influxDBOut()\n    .create()\n    .database('chronograf')${tail}`;
  expect(withoutInfluxOut({ script, vars: {} })).toBe(head + tail);
  expect(withoutInfluxOut({ script: head + tail, vars: {} })).toBeNull();
});

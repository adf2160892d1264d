import { expect, test } from 'vitest';
import { outlineOf } from '../pipeline/outline/outline.ts';
import { findInfluxCauses } from './influx-causes.ts';

const section = { enabled: true, subscriptions: {}, 'excluded-subscriptions': { direct: [] } };
const sections = [
  { ...section, name: 'archive', 'disable-subscriptions': true },
  { ...section, name: 'main', default: true },
];
const query = `batch|query('SELECT v FROM "d"."r"."m"').period(1m).every(1m)`;
const rollup = "stream|from()|influxDBOut().cluster('archive').database('x')";

test.each([
  ['no-data', rollup, 'd', ['main']],
  ['no-data', rollup, 'direct', []],
  ['output-lost', rollup, 'd', ['archive']],
  ['query-unanswered', query, 'd', ['main']],
  ['query-unanswered', `${query}.cluster('archive')`, 'd', ['archive']],
  ['task-failing', query, 'd', []],
])('%s of %s on %s depends on %j', (code, script, db, names) => {
  const task = { dbrps: [{ db, rp: 'r' }], outline: outlineOf('t', script), losingNode: 'influxdb_out2' };
  expect(findInfluxCauses({ code }, [task], sections).map(({ name }) => name)).toEqual(names);
});

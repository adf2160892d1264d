import { expect, test } from 'vitest';
import { parseSelect } from '../../influx/influxql/parse.ts';
import { refusalIn15 } from './influxql-1.5.ts';

test.each([
  ['SELECT mean(v) FROM m GROUP BY time(5s)', 'aggregate functions with GROUP BY time require a WHERE time clause'],
  ['SELECT v FROM m WHERE time > 0 GROUP BY time(5s)', 'GROUP BY requires at least one aggregate function'],
  ['SELECT time FROM m', 'at least 1 non-time field must be queried'],
  ['SELECT mean(v) FROM m WHERE time > 0 GROUP BY time(1m, 5)', 'time dimension offset must be duration or now()'],
  [
    'SELECT derivative(v) FROM m WHERE time > 0 GROUP BY time(1m)',
    'aggregate function required inside the call to derivative',
  ],
  [
    'SELECT top(v, 3) FROM m LIMIT 2',
    'limit (3) in top function can not be larger than the LIMIT (2) in the select statement',
  ],
  ['SELECT bottom(v, h, n) FROM m', 'expected integer as last argument in bottom(), found n'],
  ['SELECT top(v + 1, 3) FROM m', 'only fields or tags are allowed in top(), found v + 1'],
  ['SELECT mean(v), n FROM m', 'mixing aggregate and non-aggregate queries is not supported'],
  ['SELECT max(v), min(n), n FROM m', 'mixing multiple selector functions with tags or fields is not supported'],
  ['SELECT mean(v, n) FROM m', 'invalid number of arguments for mean, expected 1, got 2'],
  ['SELECT mean(1) FROM m', 'expected field argument in mean()'],
  ['SELECT count(distinct(v, n)) FROM m', 'count(distinct <field>) can only have one argument'],
  ['SELECT distinct(v), n FROM m', 'aggregate function distinct() can not be combined with other functions or fields'],
  ["SELECT percentile(v, 'a') FROM m", 'expected float argument in percentile()'],
  ['SELECT sample(v, 1.5) FROM m', 'expected integer argument in sample()'],
  ['SELECT elapsed(v, 1.5) FROM m', 'second argument to elapsed must be a duration, got *influxql.NumberLiteral'],
  ['SELECT moving_average(v, 1) FROM m', 'moving_average window must be greater than 1, got 1'],
  ['SELECT holt_winters(v, 1, 2) FROM m', 'must use aggregate function with holt_winters'],
  ["SELECT v FROM m tz('UTC')", 'tz() came with a later release'],
  ['SELECT v FROM m -- all', 'comments came with a later release'],
  ['SELECT v FROM m WHERE (v & 1) = 1', 'the operator & came with a later release'],
  ['SELECT -v FROM m', 'a minus before a field came with a later release'],
  [`SELECT "a--b" * -1 FROM d.r./--/ WHERE t = '/*' AND h =~ /--a/`, undefined],
])('judges %s as 1.5.4 does', (query, message) => {
  const select = parseSelect(query);
  expect(select.ok && refusalIn15(query, select.value)).toBe(message);
});

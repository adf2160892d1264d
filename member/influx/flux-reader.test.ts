import { expect, test } from 'vitest';
import { FluxReader } from './flux-reader.ts';

const nowNs = 7_000_000_000n;

function read(...lines: string[]) {
  const reader = new FluxReader(nowNs);
  const results = lines.flatMap((line) => {
    const batches = reader.read(`${line}\r`);
    return batches.ok ? batches.value : [batches.error];
  });
  return [...results, ...reader.finish()];
}

const head = (type: string) => [
  `#datatype,string,long,dateTime:RFC3339,dateTime:RFC3339,${type},string,string`,
  '#group,false,false,true,false,false,true,true',
  '#default,_result,,,,,tank,',
  ',result,table,_start,_time,_value,_measurement,site',
];
const row = (table: number, second: number, value: string, site = 'north') =>
  `,,${table},1970-01-01T00:00:00Z,1970-01-01T00:00:0${second}Z,${value},,${site}`;

test('each table becomes a batch, also when the columns change', () => {
  const rows = [row(0, 2, '1.5'), row(0, 1, '+Inf'), row(0, 3, ''), row(1, 1, '3', 'south')];
  const batch = (site, timeNs, timesNs, values) => ({
    name: 'tank',
    tags: { site },
    byName: false,
    timeNs,
    timesNs,
    fields: [{ name: '_value', values }],
  });
  const [first, second] = [1_000_000_000n, 2_000_000_000n];
  expect(read(...head('double'), ...rows, '', ...head('long'), row(1, 1, '9007199254740993'), '')).toEqual([
    batch('north', second, [second, first], [1.5, Infinity]),
    batch('south', first, [first], [3]),
    batch('north', first, [first], [9007199254740993n]),
  ]);
});

test('a quoted cell may hold commas, quotes and empty lines', () => {
  expect(read(...head('string'), ...row(0, 1, '"a,""b""\n\n#c"').split('\n'))).toMatchObject([
    { tags: { site: 'north' }, fields: [{ values: ['a,"b"\n\n#c'] }] },
  ]);
});

test("a row without a time gets the query's", () => {
  expect(read('#datatype,string,long,boolean', ',result,table,up', ',,0,true')).toMatchObject([
    { name: '', timesNs: [nowNs], fields: [{ name: 'up', values: [true] }] },
  ]);
});

test.each([
  [['#datatype,string,string', ',error,reference', ',out of memory,'], 'flux query error: out of memory'],
  [[...head('long'), row(0, 1, '1'), row(0, 2, 'x'), row(0, 3, '3')], 'cannot read "x" in column _value as long'],
  [[...head('long'), ',,0'], 'a row has 3 cells, but its header has 8'],
  [['<html>', '</html>'], 'not annotated CSV: <html>'],
])('reports %j once, and passes on no part of the table', (lines, message) => {
  expect(read(...lines)).toMatchObject([{ message }]);
});

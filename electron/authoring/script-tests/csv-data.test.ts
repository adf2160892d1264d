import { expect, it } from 'vitest';
import { definePipeline } from '../../../member/pipeline/define.ts';
import { csvToLines, isCsv } from './csv-data.ts';
import { csvHintsOf } from './csv-hints.ts';

const lines = 'cpu,host=a idle=1.5 1772445600000000000\ncpu,host=b idle=2 1772445610000000000\n';

it.each([
  [
    'InfluxQL, grouped',
    'name,tags,time,idle\ncpu,host=b,1772445610000000000,2\n\nname,tags,time,idle\ncpu,host=a,1772445600000000000,1.5\n',
  ],
  ['InfluxQL', 'name,time,host,idle\r\ncpu,2026-03-02T10:00:00Z,a,1.5\r\ncpu,2026-03-02T10:00:10Z,b,2\r\n'],
  [
    'Flux',
    '#datatype,string,long,dateTime:RFC3339,double,string,string,string\n,result,table,_time,_value,_field,_measurement,host\n,,0,2026-03-02T10:00:00Z,1.5,idle,cpu,a\n,,1,2026-03-02T10:00:10Z,2,idle,cpu,b',
  ],
  ['Chronograf', '"time","cpu.idle","host"\n"2026-03-02T11:00:00.000+01:00","1.5","a"\n"03/02/2026 10:00:10","2","b"'],
  [
    'Grafana',
    'sep=,\n"Time","cpu.idle {host: a}","cpu.idle {host: b}"\n2026-03-02 10:00:00,1.5,\n2026-03-02 10:00:10,,2',
  ],
  [
    'Grafana, series as rows',
    'Series;Time;Value\n"cpu.idle {host: a}";1772445600000;1.5\n"cpu.idle {host: b}";1772445610000;2',
  ],
  ['a German spreadsheet', 'time;host;idle\r\n02.03.2026 10:00;a;1,5\r\n02.03.2026 10:00:10;b;2\r\n'],
  ['a sheet with per cent and a gap', 'time,host,idle\n1772445600,a,1.5%\n1772445605,a,n/a\n1772445610,b,2 %'],
  ['InfluxQL, rearranged', 'idle,TIME,Tags,NAME\n1.5,1772445600,host=a,cpu\n2,1772445610,host=b,cpu'],
  ['InfluxQL, with the time first', 'time,name,host,idle\n1772445600,cpu,a,1.5\n1772445610,cpu,b,2'],
  [
    'Flux, rearranged',
    'host,_FIELD,_Value,_TIME,Table,_Measurement\na,idle,1.5,1772445600,0,cpu\nb,idle,2,1772445610,1,cpu',
  ],
  ['Grafana, rearranged', 'time;VALUE;series\n1772445600;1.5;cpu.idle {host: a}\n1772445610;2;cpu.idle {host: b}'],
  ['a program with other zones', 'time,host,idle\n2026-03-02T11:00:00+0100,a,1.5\n2026-03-02 10:00:10 +0000 UTC,b,2'],
  ['Excel for Macintosh', 'time,host,idle\r1772445600,a,1.5\r1772445610,b,2\r'],
  ['a spreadsheet', 'time\thost\tidle\n1772445600\ta\t1.5\n1772445610\tb\t2'],
])('reads CSV from %s', (_source, text) => {
  expect(isCsv(text)).toBe(true);
  expect(csvToLines(text, { measurement: 'cpu', tags: [], fields: ['v'] })).toEqual({ ok: true, value: lines });
});

it.each([
  ['time,name,v\n1,sda,2', 'm,name=sda v=2'],
  ['time,series,value\n1,a,2', 'm,series=a value=2'],
  ['name,time,Name,v\nm,1,a,2', 'm,Name=a v=2'],
])('keeps the tag in %j, although an export has such a column', (text, line) => {
  expect(csvToLines(text, { measurement: 'm', tags: [], fields: ['v'] }).value).toBe(`${line} 1000000000\n`);
});

it('does not take line protocol for CSV', () => {
  expect(isCsv('time,host=a time=1 1')).toBe(false);
});

it('names a time that it cannot read', () => {
  expect(csvToLines('time,v\nnoon,1', { measurement: 'm', tags: [], fields: ['v'] }).error).toBe(
    '"noon" is not a time such as 2026-03-02T10:01:20Z',
  );
});

it.each([
  ['time;v\n1;1.234,5', 'm v=1234.5 1000000000\n'],
  ['time,v\n1,"1,234.5"', 'm v=1234.5 1000000000\n'],
  ['time;ip;v\n1;10.100.200.250;1.234', 'm,ip=10.100.200.250 v=1.234 1000000000\n'],
  ['time,v\n1,"1,234"', 'the comma in "1,234" in the column "v" may mark decimals or thousands; remove it'],
  ['time,v,host\n1,5,a\n2,down,a', 'the CSV has no values: "down" in the column "v" is not a number'],
])('reads the numbers in %j, or says why not', (text, result) => {
  const read = csvToLines(text, { measurement: 'm', tags: [], fields: ['v'] });
  expect(read.value ?? read.error).toBe(result);
});

it.each([
  "stream|from().measurement('room').groupBy('sensor')",
  "stream|from().measurement('room')|groupBy('sensor')",
  `stream|from().measurement('room').where(lambda: "sensor" == '07')`,
  "batch|query('SELECT max(degrees) FROM d.r.room').period(1m).every(1m).groupBy('sensor')",
  `batch|query('''SELECT max(degrees) FROM d.r.room WHERE ("sensor" = '07') ''').period(1m).every(1m)`,
  "batch|query('SELECT max(degrees) FROM d.r.room GROUP BY sensor').period(1m).every(1m)",
])('a column of numbers in another letter case is a tag for %s', (script) => {
  const hints = csvHintsOf([definePipeline(script, {}).value]);
  expect(csvToLines('time,Sensor,degrees\n1,07,41\n1,8,19', hints).value).toBe(
    'room,sensor=07 degrees=41 1000000000\nroom,sensor=8 degrees=19 1000000000\n',
  );
});

it.each([
  ['time,m.v {Host: a}\n1,2', 'm,host=a v=2'],
  ['_time,_field,_value,_measurement,Host\n1,v,2,m,a', 'm,host=a v=2'],
  ['time,Host,host,v\n1,A,a,2', 'm,Host=A,host=a v=2'],
])('gives a script that groups by host its tag from %j', (text, line) => {
  expect(csvToLines(text, { measurement: 'm', tags: ['host'], fields: ['v'] }).value).toBe(`${line} 1000000000\n`);
});

it.each([
  ['one sensor', 'time,v,sensor\n1,41,7\n1,19,7', '1'],
  ['a measured number', 'time,v,load\n1,41,0.5\n1,19,0.7\n2,20,0.9', '1'],
  [
    'a repeated hour with another count',
    'time,v,users\n2026-10-25 02:00,41,5\n2026-10-25 02:30,42,6\n2026-10-25 02:00,19,7',
    '2026-10-25 02:00',
  ],
  ['a repeated hour', 'time,v\n2026-10-25 02:00,41\n2026-10-25 02:30,42\n2026-10-25 02:00,19', '2026-10-25 02:00'],
  ['two tables', 'time,a,b,v\n1,x,y,41\ntime,b,a,m.v\n1,y,x,19', '1'],
])('refuses rows that would overwrite each other: %s', (_case, text, time) => {
  expect(csvToLines(text, { measurement: 'm', tags: [], fields: ['v'] }).error).toContain(
    `two rows have "v" at ${time} with`,
  );
});

const from = "stream|from().measurement('m')";
const high = '|alert().crit(lambda: "v" > 90)';
const pointsOf = (script, text) => {
  const read = csvToLines(text, csvHintsOf([definePipeline(script, {}).value]));
  return read.error ?? read.value.trim().replace(/ \d+$/gm, '').split('\n');
};

it.each([
  `${from}.groupBy('host')${high}`,
  `${from}.groupBy(*)${high}`,
  `${from}|window().period(1m).every(1m)|max('v')`,
  `${from}|derivative('v')`,
  `${from}|changeDetect('v')`,
  "batch|query('SELECT mean(v) FROM d.r.m').period(1m).every(1m).groupBy(*)",
])('keeps the rows that an unread column of numbers tells apart, for %s', (script) => {
  expect(pointsOf(script, 'name,time,host,v,port\nm,1,a,95,80\nm,1,b,10,80\nm,1,b,95,443')).toEqual([
    'm,host=a,port=80 v=95',
    'm,host=b,port=80 v=10',
    'm,host=b,port=443 v=95',
  ]);
});

it.each([
  ['a repeated row', 'time,port,v\n1,80,5\n1,80,5', ['m port=80,v=5']],
  ['one point in two rows', 'time,port,v\n1,80,\n1,,5', ['m port=80,v=5']],
  ['equal values', 'time,port,v\n1,80,5\n1,443,5', ['m,port=80 v=5', 'm,port=443 v=5']],
  ['local times', 'time,le,v\n2026-03-02 10:00,0.5,1\n2026-03-02 10:00,0.9,2', ['m,le=0.5 v=1', 'm,le=0.9 v=2']],
  [
    'other fields',
    'time,bytes,up,core,v\n1,10,1,0,5\n1,20,1,1,5\n1,30,0,2,5\n2,40,1,0,6',
    [
      'm,core=0 bytes=10,up=1,v=5',
      'm,core=1 bytes=20,up=1,v=5',
      'm,core=2 bytes=30,up=0,v=5',
      'm,core=0 bytes=40,up=1,v=6',
    ],
  ],
  [
    'two tags',
    'time,rack,slot,v\n1,1,1,5\n1,1,2,6\n1,2,1,7',
    ['m,rack=1,slot=1 v=5', 'm,rack=1,slot=2 v=6', 'm,rack=2,slot=1 v=7'],
  ],
  [
    'series that come and go',
    'time,pid,v\n1,7,5\n1,8,6\n2,7,5\n2,8,6\n3,9,7\n4,9,7',
    ['m,pid=7 v=5', 'm,pid=8 v=6', 'm,pid=7 v=5', 'm,pid=8 v=6', 'm,pid=9 v=7', 'm,pid=9 v=7'],
  ],
])('makes only the tags that the rows need: %s', (_case, text, points) => {
  expect(pointsOf(from + high, text)).toEqual(points);
});

it.each([
  ['a measured count', high, 'time,bytes,v\n1,100,95\n1,200,95\n2,1,95\n3,2,5'],
  ["a message's field", `${high}.message('{{ index .Fields "bytes" }}')`, 'time,bytes,v\n1,100,95\n1,200,95'],
])('makes no tag of %s', (_case, rule, text) => {
  expect(pointsOf(from + rule, text)).toContain('two rows have "bytes" at 1');
});

it('makes no tag of a column that the script reads as a number', () => {
  const script = `${from}|where(lambda: "code" >= 500)${high}`;
  expect(pointsOf(script, 'time,code,v\n1,200,5\n1,500,95')).toContain('two rows have "code" at 1');
});

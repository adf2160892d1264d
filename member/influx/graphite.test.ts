import { expect, test } from 'vitest';
import { createGraphiteReader, type GraphiteSettings } from './graphite.ts';
import { formatLine } from './line-protocol/write.ts';

const none: GraphiteSettings = { templates: [], tags: [], separator: '.' };

/** Returns the point as line protocol, or the error. */
function read(line: string, settings: Partial<GraphiteSettings> = {}): string {
  const reader = createGraphiteReader({ ...none, ...settings });
  if (!reader.ok) return reader.error;
  const point = reader.value.read(line, 7n);
  if (!point.ok) return point.error;
  return point.value === null ? '' : formatLine(point.value, 1n);
}

test.each<[string, string, Partial<GraphiteSettings>, string]>([
  ['the whole name is the measurement without a template', 'a.b.c 1.5 10', {}, 'a.b.c value=1.5 10000000000'],
  ['a missing time, and -1, mean now', 'a 1 -1', {}, 'a value=1 7'],
  ['a time may have a fraction', 'a 1 1.5', {}, 'a value=1 1500000000'],
  [
    'a template names tags, measurement and field; tags of the template and the section are added',
    'servers.h1.cpu.load 2 1',
    { templates: ['servers.* .host.measurement.field region=eu,dc=1'], tags: ['dc=0', 'env=x'] },
    'cpu,dc=1,env=x,host=h1,region=eu load=2 1000000000',
  ],
  [
    'a star takes the rest',
    'h1.cpu.load.avg 2 1',
    { templates: ['host.measurement*'], separator: '_' },
    'cpu_load_avg,host=h1 value=2 1000000000',
  ],
  [
    'a field takes the rest',
    'cpu.load.avg 2 1',
    { templates: ['measurement.field*'], separator: '_' },
    'cpu load_avg=2 1000000000',
  ],
  [
    'parts that agree are joined',
    'a.cpu.b 2 1',
    { templates: ['host.measurement.host'] },
    'cpu,host=a.b value=2 1000000000',
  ],
  [
    'the most exact filter wins',
    'servers.localhost.cpu 2 1',
    { templates: ['servers.* .host.measurement', 'servers.localhost .x.measurement', 'measurement*'] },
    'cpu,x=localhost value=2 1000000000',
  ],
  ['NaN is no point', 'a NaN 1', {}, ''],
])('%s', (_name, line, settings, expected) => {
  expect(read(line, settings)).toBe(expected);
});

test.each<[string, Partial<GraphiteSettings>, string]>([
  ['a', {}, 'must be a name, a value and an optional time'],
  ['a b 1', {}, 'value "b" must be a number'],
  ['a 1 99999999999', {}, 'time 99999999999 is out of range (1901 to 2038)'],
  ['a 1', { templates: ['host.cpu'] }, 'template "host.cpu": must have a "measurement" part'],
  ['a 1', { templates: ['a b c d'] }, 'template "a b c d": must be [filter] template [tag=value,…]'],
  ['a 1', { templates: ['measurement', 'measurement*'] }, 'two templates have the filter ""'],
  ['a 1', { tags: ['region'] }, 'tag "region" must be name=value'],
])('%s with %j gives an error that says what is wrong', (line, settings, expected) => {
  expect(read(line, settings)).toBe(expected);
});

import { expect, test } from 'vitest';
import { actionName } from './action-names.ts';

test.each([
  ['kapacitor-lab fault alert cpu-alerts web-03', 'Raise an alert'],
  ['kapacitor-lab fault cut kapacitor-1 kapacitor-2', 'Change a link'],
  ['kapacitor -url http://a:9092 define cpu -tick cpu.tick', 'Save a task'],
  ['curl -X POST http://a:9092/kapacitor/v1/config/smtp/', 'Change a service'],
  ['kapacitor constructor', ''],
])('names %s', (line, name) => {
  expect(actionName(line)).toBe(name);
});

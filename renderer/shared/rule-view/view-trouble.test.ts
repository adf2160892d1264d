import { expect, test } from 'vitest';
import { findTrouble } from './view-trouble.ts';

const influx = { influx: 'http://influx:8086', skipVerify: false };
const failed = (cause) => ({ kind: 'failed', cause, message: '' });

test.each([
  ['the InfluxDB is not known yet', 'unknown', null, undefined, null],
  ['replays are switched off', 'off', null, undefined, { kind: 'off' }],
  ['a replay has come', influx, { kind: 'seen' }, undefined, null],
  ['kept points are replayed after a halt', influx, { kind: 'seen' }, failed('login'), failed('login')],
  ['nothing is read because of a halt', influx, failed('unread'), failed('login'), failed('login')],
  ['the script is wrong, beside a halt', influx, failed('script'), failed('login'), failed('script')],
])('the trouble if %s', (_, access, last, halt, trouble) => {
  expect(findTrouble(access, last, halt)).toEqual(trouble);
});

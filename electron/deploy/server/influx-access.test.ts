import { expect, test } from 'vitest';
import { chooseInflux } from './influx-access.ts';

const url = 'http://db:8086/';

/** Returns the password that InfluxDB gets, and whether the user is told of a withheld token. */
function login(INFLUX_HOST: string, serverLogsIn: boolean, access = {}) {
  const notes = [];
  const variables = { INFLUX_TOKEN: 'token', INFLUX_PASSWORD: 'password', INFLUX_HOST };
  const onTokenWithheld = (note) => notes.push(note);

  const chosen = chooseInflux({ ...access, variables, onTokenWithheld }, { url, 'needs-login': serverLogsIn });
  return [new URL(chosen.value).password, notes.length > 0];
}

test.for([
  [false, '', '', false],
  [false, 'https://cloud', '', true],
  [false, 'https://db:8086', '', false],
  [false, 'http://db:8086', 'token', false],
  [true, '', 'token', false],
  [true, 'DB', 'token', false],
  [true, 'db:8086', 'token', false],
  [true, 'http://db:8087', 'password', true],
  [true, 'https://cloud', 'password', true],
  [true, 'http://', 'password', true],
])('if the server logs in (%s) and INFLUX_HOST is %j, status sends %j', ([logsIn, host, sent, isSaid]) => {
  expect(login(host, logsIn, { logsInOnlyIfNeeded: true })).toEqual([sent, isSaid]);
});

test.for([
  ['', 'token', false],
  ['db', 'token', false],
  ['http://db:8086', 'token', false],
  ['https://cloud', 'password', true],
])('if INFLUX_HOST is %j, the other commands send %j', ([host, sent, isSaid]) => {
  expect(login(host, false)).toEqual([sent, isSaid]);
});

test.for([true, false])('an address that the user has given gets the login', (logsInOnlyIfNeeded) => {
  expect(login('https://cloud', false, { address: url, logsInOnlyIfNeeded })).toEqual(['token', false]);
});

import { expect, test } from 'vitest';
import { withInfluxLogin } from '../deploy/server/influx-access.ts';
import { guardedAccess } from './status-login.ts';

const url = 'http://db:8086/';
const both = { INFLUX_TOKEN: 'token', INFLUX_PASSWORD: 'password' };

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
])('if the server logs in (%s) and INFLUX_HOST is %j, its InfluxDB gets %j', ([logsIn, INFLUX_HOST, sent, isSaid]) => {
  const { access, note } = guardedAccess({ variables: { ...both, INFLUX_HOST } }, { url, 'needs-login': logsIn });
  expect([new URL(withInfluxLogin(url, access.variables)).password, note !== undefined]).toEqual([sent, isSaid]);
});

test('an address that the user has given gets the login', () => {
  const access = { address: url, variables: { ...both, INFLUX_HOST: 'https://cloud' } };
  expect(guardedAccess(access, { url, 'needs-login': false })).toEqual({ access });
});

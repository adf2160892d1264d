import { expect, test } from 'vitest';
import { hideSent } from './hide-sent.ts';

const password = 'a/b&"c" 1';
const encoded = btoa(`ann:${password}`);
const basic = { url: '/query', headers: [['Authorization', `Basic ${encoded}`]] };

test.each([
  [basic, `no upstream for Basic ${encoded}`, 'no upstream for Basic ***'],
  [basic, `wrong login ann:${password}`, 'wrong login ann:***'],
  [basic, String.raw`{"error":"a/b\u0026\"c\" 1"}`, '{"error":"***"}'],
  [basic, String.raw`{"error":"a\/b&\"c\" 1"}`, '{"error":"***"}'],
  [{ url: `http://ann:${encodeURIComponent(password)}@influx/`, headers: [] }, `${encoded} ${password}`, '*** ***'],
  [{ url: '/query?db=telegraf&u=ann&p=one+two', headers: [] }, 'telegraf: one+two, one two', 'telegraf: ***, ***'],
  [
    {
      url: '/',
      headers: [
        ['proxy-authorization', 'Token t0ken=='],
        ['accept', 'json'],
      ],
    },
    'json t0ken==',
    'json ***',
  ],
  [{ url: 'http://ann:found@influx/', headers: [] }, 'ann:found is not found', '*** is not found'],
  [{ url: '/', headers: [] }, 'database not found', 'database not found'],
])('masks the login of %j in %s', (request, answer, masked) => {
  expect(hideSent(answer, request)).toBe(masked);
});

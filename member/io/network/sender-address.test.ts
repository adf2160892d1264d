import { expect, test } from 'vitest';
import { forwardedAddress, senderOf } from './sender-address.ts';

const sender = (headers: Record<string, string>) => senderOf(forwardedAddress((name) => headers[name]) ?? 'none');

test.each([
  ['192.0.2.7', '192.0.2.7'],
  ['192.0.2.7:50001', '192.0.2.7'],
  ['claimed, 10.0.0.1,  192.0.2.7:443 ', '192.0.2.7'],
  ['::ffff:192.0.2.7', '192.0.2.7'],
  ['[::ffff:192.0.2.7]:50001', '192.0.2.7'],
  ['2001:DB8:0:1:a:b:c:d', '2001:db8:0:1::/64'],
  ['2001:db8:0:1::9', '2001:db8:0:1::/64'],
  ['[2001:db8:0:1::9]', '2001:db8:0:1::/64'],
  ['[2001:db8:0:1::9]:50001', '2001:db8:0:1::/64'],
  ['2001:db8:0:1::9:50001', '2001:db8:0:1::/64'],
  ['2001:db8:0:1:a:b:c:d:443', '2001:db8:0:1::/64'],
  ['2001:db8:0:2::9', '2001:db8:0:2::/64'],
  ['fe80::1%eth0', 'fe80::/64'],
  ['unknown:50001', 'unknown'],
])('X-Forwarded-For: %s is the sender %s', (value, expected) => {
  expect(sender({ 'x-forwarded-for': value })).toBe(expected);
});

test('Forwarded counts if there is no X-Forwarded-For', () => {
  expect(sender({ forwarded: 'for=10.0.0.1, proto=https;For="[2001:db8::1]:4711";by=x' })).toBe('2001:db8::/64');
  expect(sender({ forwarded: 'for=10.0.0.1', 'x-forwarded-for': '192.0.2.7' })).toBe('192.0.2.7');
  expect(sender({})).toBe('none');
});

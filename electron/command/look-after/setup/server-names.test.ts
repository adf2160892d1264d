import { expect, test } from 'vitest';
import { looksLikeServer } from './server-names.ts';

test.each([
  ['Kapacitor-1', 'kapacitor-2', true],
  ['alerts-a', 'alerts-b', true],
  ['10.0.0.9', '10.0.0.10', true],
  ['ant.example.com', 'bee.example.com', true],
  ['prod', 'prod-1', false],
  ['prod-2', 'kapacitor-2', false],
  ['prod', 'ant', false],
])('that %s beside %s is a server is %s', (name, server, expected) => {
  expect(looksLikeServer(name, [server])).toBe(expected);
});

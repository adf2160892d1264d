import { expect, test } from 'vitest';
import { isSecret } from './secret.ts';

const key = 'Zq3x7Kp2Lm9Vb4Nc8Rt5Wy3Hd6';
const hex = '9f86d081884c7d659a2feaa0c55ad015';
const uuid = '27658c3a-2e02-4e4f-be20-39d5d5a30d70';

test.for([
  'Authorization',
  'X-Api-Key',
  'X-JWT',
  'X-Session',
  'X-Auth',
  'X-Auth-Key',
  'Cookie',
  'x-functions-key',
  'Ocp-Apim-Subscription-Key',
  'X-Hub-Signature-256',
  'JSESSIONID',
  'sig',
  'key',
  '--password',
])('in a request, any value of %s is secret', (name) => {
  expect(isSecret(name, 'plain', 'request')).toBe(true);
});

test.for([
  ['X-Pager', key],
  ['X-Project-Key', key],
  ['X-Pager', hex],
  ['X-Pager', uuid],
  ['X-Upstream', 'Bearer abc.def.ghi'],
  ['X-Pager', 'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxMjM0In0.dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk'],
  ['X-Pager', 'q1Zx/7Kp2+Lm9Vb4/Nc8Rt5+Wy3Hd6=='],
  ['code', 'k3Jd8s'],
])('in a request, %s: %s looks like a key', ([name, value]) => {
  expect(isSecret(name, value, 'request')).toBe(true);
});

test.for([
  ['X-Team', 'db'],
  ['X-Author', 'Ada'],
  ['Content-Type', 'application/vnd.api+json'],
  ['User-Agent', 'Kapacitor/1.5.4 (linux)'],
  ['X-Request-Id', uuid],
  ['X-Scope-OrgID', hex],
  ['Idempotency-Key', uuid],
  ['X-Source', 'ip-10-0-12-34.eu-west-1.compute.internal'],
  ['X-Source', `${hex}.elb.amazonaws.com`],
  ['X-Source', 'checkout-api-7d9f8b6c5d-x2x4z'],
  ['X-Source', 'i-0123456789abcdef0'],
  ['X-Rule', 'DiskUsageOnWebServersInEurope2'],
  ['X-Since', '2026-01-05T20:15:00.000Z'],
  ['key', '{{ .ID }}'],
  ['auth', 'false'],
  ['--no-auth', 'restart'],
  ['code', '500'],
  ['code', 'CPU_HIGH'],
  ['--config', '/etc/notify/production-settings-v2'],
  ['X-Auth', ''],
])('in a request, %s: %s is no secret', ([name, value]) => {
  expect(isSecret(name, value, 'request')).toBe(false);
});

test.for([
  ['routingKey', 'plain', true],
  ['SMTP_PASS', 'plain', true],
  ['pagerKey', hex, true],
  ['auth', 'k3Jd8s', true],
  ['pager', key, true],
  ['key', 'host', false],
  ['groupKey', 'k3Jd8s', false],
  ['session', 'web-01', false],
  ['bypass', 'yes', false],
  ['token-prefix', 'Bearer', false],
  ['ssl-key', '/etc/ssl/k3Jd8s.pem', false],
  ['customer', uuid, false],
  ['image', hex, false],
  ['measurement', key, false],
])('in a definition, %s = %s is secret: %s', ([name, value, expected]) => {
  expect(isSecret(name, value, 'definition')).toBe(expected);
});

test.for([
  [key, true],
  [hex, true],
  [uuid, true],
  ['k3Jd8s', true],
  ['XXXXXXXXXXXXXXXXXXXXXXXX', true],
  ['T024BE7LD', false],
  ['alertV2', false],
  ['k8sprod1', false],
  ['alertnotifications', false],
  ['k8s-worker-node-0001', false],
  ['linux-server-metrics-v2', false],
])('in a path, %s is secret: %s', ([part, expected]) => {
  expect(isSecret('', part, 'path')).toBe(expected);
});

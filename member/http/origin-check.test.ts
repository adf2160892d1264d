import { expect, test } from 'vitest';
import { refusal, type Arrival } from './origin-check.ts';

const settings = {
  allowedOrigins: ['https://ui.example:8443', 'proxy.example'],
  hosts: ['kapacitor-1', 'k1.internal'],
};
const request: Arrival = { path: '/kapacitor/v1/tasks', host: '10.0.0.4:9092', origin: undefined, site: undefined };

test.each<[string, Partial<Arrival>]>([
  ['an IP address', {}],
  ['an IPv6 address', { host: '[fe80::1]:9092' }],
  ['localhost on a port of a tunnel', { host: 'localhost:7000' }],
  ['no host', { host: undefined }],
  ['its hostname', { host: 'Kapacitor-1:9092' }],
  ['a name that it advertises', { host: 'k1.internal' }],
  ['a name that is allowed', { host: 'proxy.example:80' }],
  ['the name of an allowed origin', { host: 'ui.example' }],
  ['an allowed origin', { origin: 'https://ui.example:8443', site: 'cross-site' }],
  ['an address typed by a person', { site: 'none' }],
  ['a write through an alias', { path: '/kapacitor/v1/write', host: 'alias.example' }],
  ['a write of InfluxDB through an alias', { path: '/write', host: 'alias.example' }],
  ['a readiness probe through an alias', { path: '/ready', host: 'alias.example' }],
  ['a ping through an alias', { path: '/kapacitor/v1/ping', host: 'alias.example' }],
])('accepts %s', (_name, changes) => {
  expect(refusal(settings, { ...request, ...changes })).toBeUndefined();
});

test.each<[string, Partial<Arrival>, string]>([
  ['a page', { origin: 'http://evil.example' }, 'origin http://evil.example'],
  ['a page that writes', { path: '/write', origin: 'http://evil.example' }, 'origin http://evil.example'],
  ['a page on another port of this machine', { origin: 'http://localhost:3000' }, 'origin http://localhost:3000'],
  ['a page without an origin', { origin: 'null' }, 'origin null'],
  ['an image of a page', { site: 'cross-site' }, 'other web pages'],
  ['a rebound name', { host: 'rebound.example:9092' }, 'host rebound.example:9092'],
  ['a name that begins like an address', { host: '10.0.0.4.evil.example' }, 'host 10.0.0.4.evil.example'],
])('refuses %s', (_name, changes, reason) => {
  expect(refusal(settings, { ...request, ...changes })).toContain(reason);
});

test('"*" allows every origin, as in 1.5.4', () => {
  expect(refusal({ allowedOrigins: ['*'], hosts: [] }, { ...request, origin: 'http://evil.example' })).toBeUndefined();
});

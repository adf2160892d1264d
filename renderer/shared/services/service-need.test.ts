import { expect, test } from 'vitest';
import { serviceNeed } from './service-need.ts';

const handler = (kind, options = null) => ({ topic: 't', id: 'h', kind, match: '', options });
const slack = (name, options) => ({ section: 'slack', name, options: { workspace: name, ...options } });

test('asks for the address of a service that is off, and for nothing once it is on', () => {
  const need = serviceNeed(handler('slack'), [slack('', { enabled: false })]);
  expect(need.change).toEqual({ kind: 'edit', section: 'slack', name: '', values: { enabled: true } });
  expect(need.keys[0]).toBe('url');
  expect(serviceNeed(handler('slack'), [slack('', { enabled: true })])).toBeNull();
});

test('looks at the entry that the handler uses, and adds one that is missing', () => {
  const entries = [slack('dev', { enabled: true }), slack('ops', { enabled: false, default: true })];
  expect(serviceNeed(handler('slack'), entries).change).toMatchObject({ kind: 'edit', name: 'ops' });
  expect(serviceNeed(handler('slack', { workspace: 'dev' }), entries)).toBeNull();
  expect(serviceNeed(handler('slack', { workspace: 'new' }), entries).change).toMatchObject({
    kind: 'add',
    name: 'new',
  });
});

test('asks for the key of a pager, and for nothing if a handler has its own address', () => {
  const pager = { section: 'pagerduty2', name: '', options: { enabled: false } };
  expect(serviceNeed(handler('pagerduty2'), [pager]).keys).toEqual(['url', 'routing-key']);
  expect(serviceNeed(handler('post', { url: 'http://localhost/' }), [])).toBeNull();
  expect(serviceNeed(handler('log'), [])).toBeNull();
});

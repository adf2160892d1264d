import { expect, it, onTestFinished } from 'vitest';
import { aConnection } from '../contract/testing/states.ts';
import { retryingClient } from '../watch/api-transport.ts';
import { fakeKapacitor } from '../deploy/testing/fake-kapacitor.ts';
import { stubClient } from '../deploy/testing/stub-client.ts';
import { contentsOf } from '../host/copy-to-lab.ts';
import { copyService, usedIn } from './alert-services.ts';
import { readConnection } from './read-connection.ts';

async function memberWith(config: Readonly<Record<string, readonly object[]>> | null) {
  const sections = Object.entries(config ?? {}).map(([name, all]) => [
    name,
    { elements: all.map((options) => ({ options })) },
  ]);
  const fake = await fakeKapacitor(config === null ? {} : { '/config': { sections: Object.fromEntries(sections) } });
  onTestFinished(() => fake.close());
  const [api, setup] = [retryingClient(fake.url), await readConnection(aConnection({ urls: [fake.url] }), {})];
  if (!api.ok || !setup.ok) throw new Error('the member was not read');
  const { services } = setup.value;
  return { name: 'a', api: api.value, contents: contentsOf(setup.value), services: usedIn(services) };
}

it('reads only the alert services in use, without secrets and file paths', async () => {
  const { services, contents } = await memberWith({
    influxdb: [{ name: 'prod', enabled: true }],
    kubernetes: [{ id: 'prod', enabled: true }],
    scraper: [{ name: 'prod', enabled: true }],
    smtp: [{ enabled: false }],
    consul: [{ id: '', enabled: false }],
    pigeon: [{ enabled: true }],
    slack: [{ workspace: 'ops', enabled: true, default: false, url: true, 'ssl-ca': '/etc/ca.pem', unknown: 1 }],
    httppost: [
      { endpoint: 'example', url: 'http://example.com' },
      {
        endpoint: 'pager',
        url: 'https://me:hunter22@pager.example.com/',
        headers: { Cookie: 'hunter22', Team: 'ops' },
        'basic-auth': true,
        'alert-template': '{"routing_key": "hunter22"}',
        'row-template-file': '/etc/row',
      },
    ],
  });
  expect(Object.fromEntries(services.map(({ id, options }) => [id, options]))).toEqual({
    'httppost/pager': {
      url: 'https://pager.example.com/',
      headers: { Cookie: 'removed', Team: 'ops' },
      'alert-template': '{"routing_key": "removed"}',
    },
    'slack/ops': { enabled: true, default: true, url: 'https://slack.invalid/removed' },
  });
  expect(contents.secrets).toHaveLength(5);
  expect(contents.leftBehind.slice(0, -1).toSorted()).toEqual([
    '[httppost/pager] row-template-file: it names a file on the old server',
    '[influxdb/prod]: it would connect the copy to the same servers',
    '[kubernetes/prod]: it would connect the copy to the same servers',
    "[pigeon]: our members don't have this service",
    "[scraper/prod]: our members don't have this service",
    '[slack/ops] ssl-ca: it names a file on the old server',
    "[slack/ops] unknown: our members don't have this option",
  ]);
});

it('says why the configuration is missing if a member does not show it', async () => {
  expect((await memberWith(null)).contents.items).toMatchObject([{ kind: 'config', problem: 'no /config' }]);
});

it.each([
  ['copied', { enabled: false, host: 'localhost' }],
  ['unchanged', { enabled: true, host: 'mail' }],
  ['failed', { enabled: true, host: 'other' }],
])('reports "%s" if the lab has %j', async (outcome, smtp) => {
  const { services } = await memberWith({ smtp: [{ enabled: true, host: 'mail' }] });
  const lab = await memberWith({ smtp: [smtp] });
  expect(await Promise.all(services.map((service) => copyService(service, [lab])))).toMatchObject([{ outcome }]);
});

it.for([
  ['once in each cluster', '', ['a', 'c'], 'copied'],
  ["nowhere in a cluster if it would replace a member's own key", 'b', ['c'], 'failed'],
  ['nowhere if the member with its own key fails to say what it shares', 'b', [], 'failed', { b: 502 }],
  ['nowhere if the member without a key fails to say what it shares', 'b', [], 'failed', { a: 502 }],
  ['also on a server that is too old to share', '', ['a', 'b', 'c'], 'copied', { b: 404 }],
])('saves a shared service %s', async ([, configured, written, outcome, statuses = {}]) => {
  const posts = [];
  const targets = Object.entries({ a: 'x', b: 'x', c: 'y' }).map(([name, cluster]) => {
    const api = stubClient(({ method, path }) => {
      if (method === 'POST') posts.push(name);
      if (path === '/config')
        return { sections: { smtp: { elements: [{ options: { enabled: name === configured } }] } } };
      if (path === '/config/effective' && name in statuses) return statuses[name];
      return {
        options: {},
        'intended-differences': [],
        'shared-services': { 'cluster-id': cluster, sections: ['smtp'] },
      };
    });
    return { name, api };
  });

  const service = { id: 'smtp', section: 'smtp', element: { key: null, name: '' }, options: { enabled: true } };
  expect((await copyService(service, targets)).outcome).toBe(outcome);
  expect(posts).toEqual(written);
});

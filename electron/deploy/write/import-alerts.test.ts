import { expect, onTestFinished, test } from 'vitest';
import { retryingClient } from '../../watch/api-transport.ts';
import { OpenAlerts } from '../checks/open-alerts.ts';
import { fakeKapacitor } from '../testing/fake-kapacitor.ts';
import { stubClient } from '../testing/stub-client.ts';
import { carriedText, carryAlerts } from './import-alerts.ts';

const state = (level) => ({ level, message: 'm', time: '2026-01-01T00:00:00Z', duration: '1m0s' });

/** It lists no level for its topic, as an original may call it OK after a recovery. */
async function original() {
  const events = [
    { id: 'db', state: state('OK') },
    { id: 'web', state: state('CRITICAL') },
  ];
  const fake = await fakeKapacitor({ '/alerts/topics/disk/events': { events } });
  onTestFinished(() => fake.close());
  const api = retryingClient(fake.url).value;
  return { fake, carry: () => carryAlerts(api, api, ['disk']), plan: () => new OpenAlerts([{ api }], '').read() };
}

test('an import and a plan find an open alert, whatever the level of its topic', async () => {
  const { fake, carry, plan } = await original();
  await carry();
  const open = [{ topic: 'disk', id: 'web', ...state('CRITICAL') }];
  expect(fake.asked.at(-1).body.alerts).toEqual(open);
  expect(await plan()).toMatchObject({ alerts: open, isComplete: true });
});

test("a topic that can't be read does not pass for one without alerts", async () => {
  const { fake, carry, plan } = await original();
  fake.onRequest = (_method, path) => (path.endsWith('/events') ? 'busy' : null);
  expect((await carry()).error).toContain('did not list /alerts/topics/disk/events: busy');
  expect(await plan()).toMatchObject({ isComplete: false, failure: expect.stringContaining('busy') });
});

test.for([
  [403, true],
  [404, false],
])('status %i for the unsent alerts is mentioned: %s', async ([status, isMentioned]) => {
  const answers = {
    topics: [{ id: 'disk', collected: 1 }],
    events: [{ id: 'web', state: state('CRITICAL') }],
    running: [],
  };
  const api = stubClient(({ path }) => (path.startsWith('/alerts/firing') ? status : answers));

  const text = carriedText((await carryAlerts(api, api, ['disk'])).value);

  expect(text).toContain('Carried 1 open alert');
  expect(text.includes('could not check which alerts are still unsent')).toBe(isMentioned);
});

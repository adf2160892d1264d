import { expect, test } from 'vitest';
import { retryingChangedServices } from './changed-services.ts';

const ops = { workspace: 'ops', url: 'old' };
const before = { slack: [ops], smtp: { password: 'old' } };
const newKeys = { slack: [{ ...ops, url: 'new' }], smtp: { password: 'new' } };
const removed = { ...before, slack: [] };
const withOther = { ...newKeys, slack: [{ ...ops }, { workspace: 'dev' }] };

test.for([
  ['nothing has changed', 'slack', before, before, [], 'refused'],
  ['its key has changed', 'slack', before, newKeys, [], 'unavailable'],
  ['only other services have changed', 'slack', before, withOther, [], 'refused'],
  ['its service has just been removed', 'slack', removed, removed, [{ before, after: removed }], 'unavailable'],
  ['another service has just been removed', 'slack', before, before, [{ before: withOther, after: before }], 'refused'],
  ['some recipients have got the mail', 'smtp', before, newKeys, [], 'refused'],
])('decides whether to retry a refusal if %s', async ([, kind, used, latest, removals, outcome]) => {
  let config = used;
  const refusing = { attempt: (_handler, _event, done) => done({ failure: { kind: 'refused', message: '400' } }) };
  const services = { caughtUp: async () => (config = latest), recentRemovals: () => removals };
  const port = retryingChangedServices(
    refusing,
    () => config,
    () => services,
  );

  const { failure } = await new Promise((resolve) =>
    port.attempt({ kind, options: { workspace: 'ops' } }, {}, resolve),
  );
  expect(failure.kind).toBe(outcome);
});

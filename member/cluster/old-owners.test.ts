import { expect, test } from 'vitest';
import { OldOwners } from './old-owners.ts';

const entry = { section: 'kafka', element: 'k' };
const member = (version, run, options) => ({ id: 'a', api: 'a:9092', version, run, setup: { tasks: [], options } });
const bus = { name: 'the handler bus of topic t', need: null, use: { ...entry, overridden: [], owners: ['a'] } };
const texts = (differences) => differences.map(({ text }) => text);

test('names a member that is too old for a handler', () => {
  const pager = {
    name: 'the handler pager of topic t',
    need: { version: 5, what: 'the option "until-ok"' },
    use: null,
  };
  expect(texts(new OldOwners().findLosses([member(4, null, []), member(5, null, [])], [pager]))).toEqual([
    'the member at a:9092 runs 0.3.0, and can lose the alerts of the handler pager of topic t, because it ' +
      `doesn't know the option "until-ok"; upgrade or remove it`,
  ]);
});

test('names a released owner without the Kafka entry, until it is restarted with it', () => {
  const owners = new OldOwners();
  const configured = [{ ...entry, option: 'enabled', digest: 'x' }];
  const find = (run, options) => texts(owners.findLosses([member(5, run, options)], [bus]));
  const warning = [expect.stringMatching(/^the member at a:9092 runs 0.4.0, .* bus of topic t, .*, and restart it$/)];
  expect([find('first', []), find('first', configured), find('second', configured)]).toEqual([warning, warning, []]);
});

test.for([
  ['has stand-ins', member(6, 'run', []), bus],
  ['has not reported its setup', member(5, null, []), bus],
  ['is no owner', member(5, 'run', []), { ...bus, use: { ...bus.use, owners: ['b'] } }],
])('does not name a member that %s', ([, one, handler]) => {
  expect(new OldOwners().findLosses([one], [handler])).toEqual([]);
});

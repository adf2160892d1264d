import { expect, test } from 'vitest';
import { compareFiles, compareServices, differs, exceptionsOf, firstToChange } from './member-values.ts';

const member = (name, options, effective = null) => ({
  name,
  effective,
  entries: options && [{ section: 'smtp', name: '', options: { enabled: true, ...options } }],
});
const option = (service, key) => service.options.find((one) => one.key === key);

test('shows the commonest value, and tries its spread on the member that differs', () => {
  const [smtp] = compareServices([
    member('a', { host: 'old', port: 25 }),
    member('b', { host: 'new', port: 25 }),
    member('c', { host: 'new' }),
    member('unread', null),
  ]);

  expect(option(smtp, 'host').versions[0].text).toBe('new');
  expect(exceptionsOf(option(smtp, 'host'))).toEqual([{ who: 'a has', text: 'old' }]);
  expect([differs(option(smtp, 'port')), option(smtp, 'port').isDefault, smtp.lacking]).toEqual([false, true, []]);
  expect([firstToChange(smtp, { host: 'new' }), firstToChange(smtp, { host: 'old' })]).toEqual(['a', 'b']);
});

test('knows that a secret is hidden, and what is overridden or meant to differ', () => {
  const overrides = [{ section: 'smtp', name: '', options: ['password'] }];
  const effective = { 'intended-differences': ['smtp.host'], overrides };
  const [smtp] = compareServices([
    member('a', { host: 'a', password: true }, effective),
    member('b', { host: 'b', password: true }),
  ]);

  expect(option(smtp, 'password')).toMatchObject({ isHidden: true, overriddenOn: ['a'] });
  expect(differs(option(smtp, 'host'))).toBe(false);
});

test('does not mark a member’s own name', () => {
  const file = (name, redundancy) =>
    member(name, null, { options: { hostname: `"${name}"`, 'alert.redundancy': redundancy } });
  const options = compareFiles([file('a', '2'), file('b', '1')]);
  expect(options.filter(differs).map(({ path }) => path)).toEqual(['alert.redundancy']);
});

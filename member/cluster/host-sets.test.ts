import { expect, test } from 'vitest';
import { hostSetWarnings } from './host-sets.ts';

test.each([
  [[], 'dead dead', []],
  [['a-*', 'b-1 b-2'], 'dead suspect', []],
  [['a-*', 'b-1 b-2'], 'dead left', ['host-set-down b-1 b-2']],
  [['b-*', '*'], 'dead dead', ['host-set-down b-*']],
  [['a-*', 'b-1', 'c-*'], 'alive alive', ['host-sets-unfit c-*', 'host-sets-unfit b-2.example.net:9092']],
])('with the sets %j, and b-1 and b-2 %s, the warnings are %j', (sets, statuses, expected) => {
  const others = statuses.split(' ').map((status, index) => ({ api: `b-${index + 1}.example.net:9092`, status }));
  const warnings = hostSetWarnings(sets, [{ api: 'a-1:9092', status: 'alive' }, ...others]);
  expect(warnings.map(({ code, subjects }) => `${code} ${subjects.join()}`)).toEqual(expected);
});

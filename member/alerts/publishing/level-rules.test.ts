import { expect, test } from 'vitest';
import { ruleFor } from './level-rules.ts';

const [OK, WARN, CRIT] = [0, 2, 3];
const usual = {
  isClustered: true,
  isCold: false,
  hasMissedData: false,
  isAdopted: false,
  isOldData: false,
  isFromBeforeStart: false,
  isDeadman: false,
  isStateChangesOnly: true,
};
const [cold, restarted, alone] = [{ isCold: true }, { isCold: true, hasMissedData: true }, { isClustered: false }];

test.for([
  // what happens, the level sent, the level computed, the head and its position, what else is unusual, the decision
  ['a warm member raises', OK, CRIT, [OK, 'reached'], {}, 'accept'],
  ['a warm member lowers', CRIT, OK, [CRIT, 'reached'], {}, 'accept'],
  ['it follows another member', CRIT, OK, [OK, 'reached'], {}, 'accept'],
  ['it lowers what another member has raised', OK, OK, [CRIT, 'reached'], {}, 'ask'],
  ['it raises what another member has ended', CRIT, CRIT, [OK, 'reached'], {}, 'ask'],
  ['the same, but it reports every point', CRIT, CRIT, [OK, 'reached'], { isStateChangesOnly: false }, 'accept'],
  ['it lags', OK, OK, [CRIT, 'apart'], {}, 'accept'],
  ['it has differed from the head for a delay', OK, WARN, [OK, 'stuck'], {}, 'ask'],
  ['it lowers a level that it has only adopted', CRIT, OK, [CRIT, 'reached'], { isAdopted: true }, 'ask'],
  ['a new window raises', OK, CRIT, null, cold, 'ask'],
  ['a new window lowers its own alert', CRIT, OK, [CRIT, 'reached'], cold, 'ask'],
  ["a new window lowers another member's alert", OK, OK, [CRIT, 'reached'], cold, 'drop'],
  ['a restarted window raises', WARN, CRIT, [WARN, 'reached'], restarted, 'ask'],
  ['a restarted window lowers', CRIT, WARN, [CRIT, 'reached'], restarted, 'drop'],
  ['a restarted window follows a warm member', CRIT, OK, [OK, 'reached'], restarted, 'accept'],
  ['a restarted window lowers on a standalone member', CRIT, OK, null, { ...restarted, ...alone }, 'drop'],
  ['a restarted window raises on a standalone member', OK, CRIT, null, { ...restarted, ...alone }, 'accept'],
  ['a last chance raises', OK, CRIT, [OK, 'reached'], { isLastChance: true }, 'accept'],
  ['it lowers', CRIT, WARN, null, { isLastChance: true, ...alone }, 'drop'],
  ["it lowers another member's alert", OK, OK, [CRIT, 'reached'], { isLastChance: true }, 'drop'],
  ['it follows a member that was sure', CRIT, OK, [OK, 'reached'], { isLastChance: true }, 'accept'],
  ['a deadman raises', OK, CRIT, [OK, 'reached'], { isDeadman: true }, 'ask'],
  ['a deadman raises on a standalone member', OK, CRIT, null, { isDeadman: true, ...alone }, 'accept'],
  ['a point from before the start raises', OK, CRIT, [OK, 'apart'], { isFromBeforeStart: true }, 'ask'],
  ['a wrong clock lowers', CRIT, OK, [CRIT, 'reached'], { isOldData: true }, 'accept'],
  ['a backlog lowers after a restart', CRIT, OK, [CRIT, 'reached'], { isOldData: true, hasMissedData: true }, 'ask'],
])('%s', ([, sent, level, head, unusual, decision]) => {
  const located = head && { level: head[0], position: head[1] };
  const rule = ruleFor(Object.assign({ ...usual, level, current: sent, sent, head: located }, unusual));
  expect(rule.decision).toBe(decision);
});

test.for([
  // the rule, what is unusual about a recovery, the decision
  ['sure', {}, 'accept'],
  ['worst-case', { ...restarted, isWorstCase: true }, 'ask'],
  ['late-series', { mayLackSeries: true, isOutdated: true }, 'ask-then'],
  ['late-series-behind', { mayLackSeries: true, head: { level: CRIT, position: 'apart' } }, 'ask'],
  ['late-series-inhibited', { mayLackSeries: true, isLackingAndInhibited: true }, 'ask'],
  ['outdated', { isOutdated: true, mayHaveHole: true }, 'ask-newer'],
  ['outdated-and-retried', { isOutdated: true, isRetried: true }, 'ask'],
  ['hole', { mayHaveHole: true, isRetried: true }, 'ask-whole'],
  ['retried', { isRetried: true }, 'ask-ahead'],
])('the rule %s decides a recovery with %j', ([name, unusual, decision]) => {
  const recovery = { ...usual, level: OK, current: CRIT, sent: CRIT, head: null };
  expect(ruleFor(Object.assign(recovery, unusual))).toMatchObject({ name, decision });
});

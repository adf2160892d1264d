import { expect, test } from 'vitest';
import { changeCommand, type FaultChange } from '../../../electron/contract/fault-changes.ts';
import { memberName } from '../../../electron/contract/testing/states.ts';
import { healthyLink } from '../../../member/api/link-settings.ts';
import {
  defaultValues,
  flipOf,
  linkSwitches,
  memberSwitches,
  receiverSwitches,
  splitSwitch,
  type FaultState,
} from './fault-switches.ts';
import { faultTargets } from './fault-targets.ts';

const members = [1, 2, 3, 4].map(memberName);
const [one, two, three, four] = members;
const lab = (part: Partial<FaultState>): FaultState => ({
  members,
  processes: {},
  owners: [two, one],
  faults: [],
  links: [],
  isBundled: true,
  ...part,
});
const link = (from: string, to: string, settings: object) => ({ ...healthyLink, from, to, ...settings });
const commands = (changes: readonly FaultChange[]) =>
  changeCommand(changes)
    .replaceAll('kapacitor-', '')
    .match(/(?<=fault )[\w -]*\w/g);

test.each([
  ['running', ['crash 1', 'freeze 1', 'stop 1']],
  ['frozen', ['crash 1', 'thaw 1', 'stop 1']],
  ['starting', ['crash 1', null, 'stop 1']],
  ['crashed', ['start 1', null, null]],
  ['failed', ['start 1', null, null]],
  ['stopped', [null, null, 'start 1']],
])('Crash, Freeze and Stop of a %s member', (process, wanted) => {
  const switches = memberSwitches(lab({ processes: { [one]: process } }), one, defaultValues).slice(0, 3);
  expect(switches.flatMap((fault) => (fault.refusal === null ? commands(flipOf(fault)) : null))).toEqual(wanted);
});

test('each direction of a link has its own fault, and switching one off leaves the other', () => {
  const state = lab({ links: [link(one, two, { cut: true }), link(two, one, { delayMs: 30 })] });
  expect(
    linkSwitches(state, [one, two], defaultValues).map((fault) => [fault.valueText, ...commands(flipOf(fault))]),
  ).toEqual([
    ['towards 2', 'heal 1 2 --one-way'],
    [expect.stringMatching(/^30\sms towards 1$/), 'heal 2 1 --one-way'],
    [expect.stringMatching(/^20\s?%$/), 'loss 1 2 20'],
  ]);
});

test('turning a cut around heals its old direction', () => {
  const [cut] = linkSwitches(lab({ links: [link(one, two, { cut: true })] }), [one, two], defaultValues);
  expect(commands(cut.on({ ...cut.values, ways: { cut: 'back' } }))).toEqual([
    'cut 2 1 --one-way',
    'heal 1 2 --one-way',
  ]);
});

test('Split is on once cuts divide the cluster, and heals only those that do', () => {
  const cuts = [
    [one, four],
    [two, four],
    [three, four],
    [one, two],
  ].flatMap(([a, b]) => [link(a, b, { cut: true }), link(b, a, { cut: true })]);
  expect(splitSwitch(lab({ links: cuts.slice(2) }), one, defaultValues).isOn).toBe(false);
  const split = splitSwitch(lab({ links: cuts }), one, defaultValues);
  expect([split.valueText, commands(flipOf(split))]).toEqual(['4 from the rest', ['heal 1 4', 'heal 2 4', 'heal 3 4']]);
});

test('a receiver that is down for all members is down for each, and is healed only for all', () => {
  const [down] = receiverSwitches(lab({ faults: [{ kind: 'inbox-down', members: [] }] }), one, defaultValues);
  expect(down).toMatchObject({ isOn: true, refusal: 'Switch off the fault for all members first.' });
});

test('targets that have left the lab give way to the first owner and to a faulty link', () => {
  const gone = memberName(9);
  const state = lab({ links: [link(four, two, { cut: true })] });
  expect(faultTargets(state, { member: gone, link: [one, gone], sender: gone })).toEqual({
    member: two,
    link: [two, four],
    sender: null,
  });
});

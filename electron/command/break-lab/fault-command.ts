/** `kapacitor-lab fault`: breaks or heals a member, a link, the inbox or the data of a running lab. */
import { healthyLink, type LinkSettings } from '../../../member/api/link-settings.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { inboxFaultOf, inboxModes, isInboxFault } from '../../contract/inbox-faults.ts';
import { healingOf, memberFaultsOf, type MemberChange } from '../../contract/member-faults.ts';
import { incident as incidents } from '../../contract/sample-data.ts';
import type { HostState } from '../../contract/state.ts';
import { inLab } from '../arguments/common-options.ts';
import { durationMs } from '../arguments/duration-argument.ts';
import { sendFaults, type LabCall } from './lab-calls.ts';
import { labCommand, fetchLabState } from '../targets/lab-client.ts';
import { flag, orNull, valued, type OptionValues } from '../arguments/options.ts';

/** Syntax of `fault`: the arguments for each kind, how many are allowed, and what the fault does. */
const faultForms: Readonly<
  Record<string, { readonly words: string; readonly counts: readonly number[]; readonly text: string }>
> = {
  crash: { words: 'MEMBER', counts: [1], text: 'kill it, as if its machine had lost power' },
  freeze: { words: 'MEMBER', counts: [1], text: 'pause its process, so that it does not respond' },
  thaw: { words: 'MEMBER', counts: [1], text: 'let a frozen member run again' },
  stop: { words: 'MEMBER', counts: [1], text: 'shut it down cleanly' },
  start: { words: 'MEMBER', counts: [1], text: 'start it again' },
  cut: { words: 'A B [--one-way]', counts: [2], text: 'drop everything between two members' },
  delay: { words: 'A B DURATION [--one-way]', counts: [3], text: 'delay everything between them' },
  loss: { words: 'A B PERCENT [--one-way]', counts: [3], text: 'drop some packets between them' },
  clock: { words: 'MEMBER ahead|behind DURATION|ok', counts: [2, 3], text: 'make its clock wrong, or right again' },
  data: { words: 'MEMBER none|ok', counts: [2], text: 'let no data reach it, or all again' },
  inbox: {
    words: 'down|503|429|slow [DURATION]|ok',
    counts: [1, 2],
    text: 'make the inbox fail or answer late (5s), or heal it',
  },
  heal: {
    words: '[MEMBER | A B [--one-way]]',
    counts: [0, 1, 2],
    text: 'end all faults, or those of a member or link',
  },
  undo: { words: '', counts: [0], text: 'undo the last fault' },
  incident: {
    words: 'HOST hot|gap|flapping|RULE|none',
    counts: [2],
    text: 'change the sample data of a host, or make a ready-made rule fire',
  },
  alert: { words: 'TOPIC MEMBER', counts: [2], text: 'send a test alert from a member' },
};

const options = {
  isOneWay: flag('one-way', 'only in the direction from A to B'),
  jitterMs: valued(
    'jitter',
    'DURATION',
    'vary the delay by up to this much, such as 50ms',
    (text, name) => faultDelayMs(name, text),
    0,
  ),
  member: orNull('for', 'MEMBER', 'the inbox fails only for this member'),
};

export const faultCommand = labCommand({
  name: 'fault',
  words: 'KIND …',
  text: 'Crash a member, cut a link, or cause other faults.',
  choices: Object.keys(faultForms),
  more: Object.entries(faultForms).map(([kind, { words, text }]) => {
    const usage = `${kind} ${words}`;
    return `${usage.padEnd(40)}  ${text}`;
  }),
  options: { ...options, ...inLab },
  read(words, values) {
    // Only the lab knows the members' names. The rest is checked before it is called.
    const calls = faultCalls({ ...values, words }, { links: [], members: [], faults: [] });
    return calls.ok ? ok({ words }) : calls;
  },
  run: async (client, order, { output }) => {
    const state = await fetchLabState(client.bridge);
    const calls = faultCalls(order, state);
    if (calls.ok && calls.value.length === 0) output.text(`${order.words[1] ?? ''} has no fault.`);
    return sendFaults(client, calls, output);
  },
});

type FaultState = Pick<HostState, 'links' | 'members' | 'faults'>;

/** Translates the arguments into calls to the lab. If they are invalid, the error shows the correct syntax. */
export function faultCalls(
  order: OptionValues<typeof options> & { readonly words: readonly string[] },
  state: FaultState,
): Result<LabCall[], string> {
  const [kind = '', ...words] = order.words;
  const [first = '', second = '', third = ''] = words;
  const form = Object.hasOwn(faultForms, kind) ? faultForms[kind] : undefined;
  if (form?.counts.includes(words.length) === false)
    return err(`usage: kapacitor-lab fault ${kind} ${form.words}`.trimEnd());
  if (order.member !== null && kind !== 'inbox') return err('--for applies only to kapacitor-lab fault inbox');

  const link = (fault: LinkSettings | null): Result<LabCall[], string> =>
    ok(linkCalls(first, second, fault, order.isOneWay));

  switch (kind) {
    case 'cut':
      return link({ ...healthyLink, cut: true });
    case 'delay': {
      const delay = faultDelayMs('the delay', third);
      return delay.ok ? link({ ...healthyLink, delayMs: delay.value, jitterMs: order.jitterMs }) : delay;
    }
    case 'loss': {
      const percent = Number(/^(\d{1,3}(?:\.\d+)?)%?$/.exec(third)?.[1] ?? Number.NaN);
      if (!(percent <= 100)) return err(`The loss must be 0 to 100 %, not ${JSON.stringify(third)}.`);
      return link({ ...healthyLink, loss: percent / 100 });
    }
    case 'clock':
      return clockCalls(words);
    case 'data':
      if (second !== 'none' && second !== 'ok')
        return err(`A member's data can be none or ok, not ${JSON.stringify(second)}.`);
      return ok([memberCall(first, { isDataCut: second === 'none' })]);
    case 'inbox':
      return inboxCalls(words, order.member);
    case 'heal':
      if (words.length === 0) return ok([{ name: 'faults.heal', input: null }]);
      return words.length === 1 ? ok(healingCalls(first, state)) : link(null);
    case 'undo':
      return ok([{ name: 'faults.undo', input: null }]);
    case 'incident':
      return incidentCalls(first, second);
    case 'alert':
      return ok([{ name: 'alerts.test', input: { topic: first, member: second } }]);
    case 'crash':
    case 'freeze':
    case 'thaw':
    case 'stop':
    case 'start':
      return ok([{ name: `member.${kind}`, input: { name: first } }]);
    default: {
      const problem = kind === '' ? 'specify a fault' : `there is no fault ${JSON.stringify(kind)}`;
      return err(`${problem}; choose from ${Object.keys(faultForms).join(', ')}`);
    }
  }
}

function faultDelayMs(name: string, text: string): Result<number, string> {
  return durationMs(name, text, { example: '200ms', most: '1m', bareUnit: 'ms' });
}

function incidentCalls(host: string, word: string): Result<LabCall[], string> {
  const incident = word === 'none' ? null : incidents.safeParse(word).data;
  if (incident === undefined)
    return err(
      `An incident must be hot, gap, flapping, none, or a rule that kapacitor-lab rules lists, not ${JSON.stringify(word)}.`,
    );

  return ok([{ name: 'data.incident', input: { host, incident } }]);
}

function clockCalls([member = '', word, amount]: readonly string[]): Result<LabCall[], string> {
  if (word === 'ok' && amount === undefined) return ok([memberCall(member, { clockAheadMs: 0 })]);
  if ((word !== 'ahead' && word !== 'behind') || amount === undefined)
    return err('A clock can be ahead or behind by a duration, as in "ahead 5m", or ok.');

  const ms = durationMs("the clock's error", amount, { example: '5m', least: '1s', most: '24h' });
  if (!ms.ok) return ms;

  const clockAheadMs = word === 'ahead' ? ms.value : -ms.value;
  return ok([memberCall(member, { clockAheadMs })]);
}

function memberCall(member: string, change: MemberChange): LabCall {
  return { name: 'faults.member', input: { member, change } };
}

function inboxCalls([word, amount]: readonly string[], member: string | null): Result<LabCall[], string> {
  const mode = inboxModes.find((one) => one === word);
  if (mode === undefined && word !== 'ok')
    return err(`The inbox can be ${inboxModes.join(', ')} or ok, not ${JSON.stringify(word)}.`);
  if (amount !== undefined && mode !== 'slow')
    return err(`Only a slow inbox takes a delay. To choose a member, write --for ${amount}.`);

  const delay = amount === undefined ? ok(undefined) : faultDelayMs('the delay', amount);
  if (!delay.ok) return delay;

  const fault = mode === undefined ? null : inboxFaultOf(mode, delay.value);
  return ok([{ name: 'faults.inbox', input: { member, fault } }]);
}

function linkCalls(from: string, to: string, fault: LinkSettings | null, isOneWay: boolean): LabCall[] {
  const links = [{ from, to }];
  if (!isOneWay) links.push({ from: to, to: from });
  return [{ name: 'link.fault', input: { links, fault } }];
}

/** The calls that end a member's faults, its links' and the inbox's for it, and that restart or thaw its process. */
function healingCalls(name: string, state: FaultState): LabCall[] {
  const links = state.links
    .filter(({ from, to }) => from === name || to === name)
    .map(({ from, to }) => ({ from, to }));
  const calls: LabCall[] = links.length === 0 ? [] : [{ name: 'link.fault', input: { links, fault: null } }];

  if (state.faults.some(({ kind, members }) => isInboxFault(kind) && members.includes(name)))
    calls.push({ name: 'faults.inbox', input: { member: name, fault: null } });

  const memberFaults = memberFaultsOf(state.faults, name);
  for (const change of healingOf(memberFaults)) calls.push(memberCall(name, change));

  const process = state.members.find((member) => member.name === name)?.process;
  if (process === 'frozen') calls.push({ name: 'member.thaw', input: { name } });
  else if (process !== 'running') calls.push({ name: 'member.start', input: { name } });

  return calls;
}

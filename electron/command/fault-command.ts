/** Converts the arguments of `kapacitor-lab fault` to host calls. Has no side effects. */
import { healthyLink, type LinkSettings } from '../../member/api/link-settings.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { RequestInput, RequestName } from '../contract/requests.ts';
import type { HostState } from '../contract/state.ts';
import type { ClientCommand } from './arguments.ts';
import { faultForms } from './usage.ts';

export type FaultCall = {
  readonly [R in RequestName]: { readonly name: R; readonly input: RequestInput<R> };
}[RequestName];

/** If the arguments are invalid, the error shows the correct syntax. */
export function faultCalls(
  command: ClientCommand,
  state: Pick<HostState, 'links' | 'members'>,
): Result<FaultCall[], string> {
  const [kind = '', ...words] = command.words;
  const [first = '', second = '', third = ''] = words;
  const form = Object.hasOwn(faultForms, kind) ? faultForms[kind] : undefined;
  if (form?.counts.includes(words.length) === false)
    return err(`usage: kapacitor-lab fault ${kind} ${form.words}`.trimEnd());
  const link = (fault: LinkSettings | null): Result<FaultCall[], string> =>
    ok(linkCalls(first, second, fault, command.isOneWay));
  switch (kind) {
    case 'cut':
      return link({ ...healthyLink, cut: true });
    case 'delay': {
      const ms = Number(/^(\d{1,5})(ms)?$/.exec(third)?.[1] ?? Number.NaN);
      if (!(ms <= 60_000)) return err(`The delay must be 0 to 60000 ms, not ${JSON.stringify(third)}.`);
      return link({ ...healthyLink, delayMs: ms, jitterMs: command.jitterMs });
    }
    case 'loss': {
      const percent = Number(/^(\d{1,3}(?:\.\d+)?)%?$/.exec(third)?.[1] ?? Number.NaN);
      if (!(percent <= 100)) return err(`The loss must be 0 to 100 %, not ${JSON.stringify(third)}.`);
      return link({ ...healthyLink, loss: percent / 100 });
    }
    case 'heal':
      if (words.length === 0) return ok([{ name: 'faults.heal', input: null }]);
      return words.length === 1 ? ok(healMember(first, state)) : link(null);
    case 'undo':
      return ok([{ name: 'faults.undo', input: null }]);
    case 'incident': {
      const incident = second === 'none' ? null : second;
      if (incident !== null && incident !== 'hot' && incident !== 'gap' && incident !== 'flapping')
        return err(`An incident must be hot, gap, flapping or none, not ${JSON.stringify(second)}.`);
      return ok([{ name: 'data.incident', input: { host: first, incident } }]);
    }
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

function linkCalls(from: string, to: string, fault: LinkSettings | null, isOneWay: boolean): FaultCall[] {
  const links = [{ from, to }, ...(isOneWay ? [] : [{ from: to, to: from }])];
  return [{ name: 'link.fault', input: { links, fault } }];
}

/** Heals the member's links, and restarts or thaws its process if necessary. */
function healMember(name: string, state: Pick<HostState, 'links' | 'members'>): FaultCall[] {
  const links = state.links
    .filter(({ from, to }) => from === name || to === name)
    .map(({ from, to }) => ({ from, to }));
  const calls: FaultCall[] = links.length === 0 ? [] : [{ name: 'link.fault', input: { links, fault: null } }];
  const process = state.members.find((member) => member.name === name)?.process;
  if (process === 'frozen') calls.push({ name: 'member.thaw', input: { name } });
  else if (process !== 'running') calls.push({ name: 'member.start', input: { name } });
  return calls;
}

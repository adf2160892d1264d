/** The calls that begin or end one fault, with the command line and the words for each. */
import { inboxCommand, inboxSentence } from './inbox-faults.ts';
import { linkCommands, linkFaultKind } from './link-faults.ts';
import { memberCommand, memberSentence } from './member-faults.ts';
import type { RequestInput } from './requests.ts';
import { commandLine, inSequence } from './shell-word.ts';

type Name =
  | `member.${'crash' | 'freeze' | 'thaw' | 'stop' | 'start'}`
  | 'link.fault'
  | 'faults.inbox'
  | 'faults.member';

export type FaultChange = { readonly [R in Name]: { readonly name: R; readonly input: RequestInput<R> } }[Name];

const processWords = {
  'member.crash': 'has crashed',
  'member.freeze': 'is frozen',
  'member.thaw': 'has been thawed',
  'member.stop': 'has stopped',
  'member.start': 'is running',
} as const;

export function changeSentence(change: FaultChange): string {
  if (change.name === 'faults.inbox') return inboxSentence(change.input.fault, change.input.member);
  if (change.name === 'faults.member') return memberSentence(change.input.member, change.input.change);
  if (change.name === 'link.fault') return linkSentence(change.input);
  return `${change.input.name} ${processWords[change.name]}.`;
}

export function changeCommand(changes: readonly FaultChange[]): string {
  return inSequence(changes.map(commandOf));
}

function commandOf(change: FaultChange): string {
  if (change.name === 'faults.inbox') return inboxCommand(change.input.fault, change.input.member);
  if (change.name === 'faults.member') return memberCommand(change.input.member, change.input.change);
  if (change.name === 'link.fault') return linkCommands(change.input.links, change.input.fault);
  return commandLine('kapacitor-lab', 'fault', change.name.replace('member.', ''), change.input.name);
}

function linkSentence({ links, fault }: RequestInput<'link.fault'>): string {
  const { from = '' } = links[0] ?? {};
  const peers = [...new Set(links.flatMap((link) => [link.from, link.to]))].filter((name) => name !== from);
  const pairs = new Set(links.map((link) => [link.from, link.to].toSorted().join())).size;
  const isOneWay = links.every((link) => link.from === from);
  const isStar = links.every((link) => link.from === from || link.to === from);
  const [noun, is, drops] = pairs === 1 ? ['link', 'is', 'drops'] : ['links', 'are', 'drop'];
  const ends = isOneWay ? `from ${from} to ${peers.join(', ')}` : `between ${from} and ${peers.join(', ')}`;
  const subject = isStar ? `The ${noun} ${ends}` : `${pairs} links`;
  const kind = linkFaultKind(fault);
  if (fault === null || kind === null) return `${subject} ${is} restored.`;
  const state = {
    cut: `${is} cut`,
    loss: `${drops} ${Number((fault.loss * 100).toFixed(2))}% of packets`,
    delay: `${is} delayed by ${fault.delayMs}${fault.jitterMs > 0 ? ` to ${fault.delayMs + fault.jitterMs}` : ''} ms`,
  };
  return `${subject} ${state[kind]}.`;
}

/** The ways in which the lab's inbox can fail, with the command line and the words for each. */
import { z } from 'zod';

export const inboxFaultKinds = ['inbox-down', 'inbox-503', 'inbox-429', 'inbox-slow'] as const;
export type InboxFaultKind = (typeof inboxFaultKinds)[number];

/** `delayMs` is how long a slow inbox takes to answer. It is 0 for the other kinds. */
export const inboxFault = z.object({ kind: z.enum(inboxFaultKinds), delayMs: z.number().int().min(0).max(60_000) });
export type InboxFault = z.infer<typeof inboxFault>;

/** The word for each kind in commands and scenario files. */
export const inboxModes = ['down', '503', '429', 'slow'] as const;
export type InboxMode = (typeof inboxModes)[number];

const defaultDelayMs = 5_000;

export function inboxFaultOf(mode: InboxMode, delayMs = defaultDelayMs): InboxFault {
  return { kind: `inbox-${mode}`, delayMs: mode === 'slow' ? delayMs : 0 };
}

export function isInboxFault(kind: string): kind is InboxFaultKind {
  return kind.startsWith('inbox-');
}

/** A null `fault` heals the inbox. A null `member` stands for all members. */
export function inboxCommand(fault: InboxFault | null, member: string | null): string {
  const mode = fault === null ? 'ok' : fault.kind.replace('inbox-', '');
  const delay = fault?.kind === 'inbox-slow' ? ` ${fault.delayMs}ms` : '';
  return `kapacitor-lab fault inbox ${mode}${delay}${member === null ? '' : ` --for ${member}`}`;
}

/** Completes a sentence that begins with "The inbox". */
export function inboxState({ kind, delayMs }: InboxFault): string {
  return {
    'inbox-down': 'is down',
    'inbox-503': 'answers 503',
    'inbox-429': 'answers 429',
    'inbox-slow': `takes ${delayMs / 1_000} s to answer`,
  }[kind];
}

/** For example, `The inbox answers 503 for kapacitor-2.` */
export function inboxSentence(fault: InboxFault | null, member: string | null): string {
  return `The inbox ${fault === null ? 'works again' : inboxState(fault)}${member === null ? '' : ` for ${member}`}.`;
}

/** The UI's wording for each kind of link fault. */
import type { LinkFaultKind } from '../../../electron/contract/link-faults.ts';
import { isMemberFault } from '../../../electron/contract/member-faults.ts';
import type { ActiveFault } from '../../../electron/contract/state.ts';
import type { LinkSettings } from '../../../member/api/link-settings.ts';
import { duration, percent } from './words.ts';

interface LinkFaultWords {
  /** The word used in short labels such as `delay 1–3`. */
  readonly word: string;
  /** Completes a sentence that begins with `The link between 1 and 3`. */
  readonly sentence: (settings: LinkSettings) => string;
  /** The fault's delay or loss rate as text, such as `200 ms`. Null if the fault has neither. */
  readonly amount: (settings: LinkSettings) => string | null;
}

export const linkFaultWords: Readonly<Record<LinkFaultKind, LinkFaultWords>> = {
  cut: { word: 'cut', sentence: () => 'is cut.', amount: () => null },
  loss: {
    word: 'loss',
    sentence: ({ loss }) => `drops ${percent(loss)} of packets.`,
    amount: ({ loss }) => percent(loss),
  },
  delay: {
    word: 'delay',
    sentence: ({ delayMs }) => `is delayed by ${duration(delayMs)}.`,
    amount: ({ delayMs }) => duration(delayMs),
  },
};

/** A short word for a fault, as in `crash kapacitor-2`, `delay 1–3` or `inbox down`. */
export function faultWord(kind: ActiveFault['kind']): string {
  if (isMemberFault(kind)) return kind === 'clock' ? 'wrong clock on' : 'no data for';
  return isLinkFault(kind) ? linkFaultWords[kind].word : kind.replace('-', ' ');
}

export function isLinkFault(kind: string): kind is LinkFaultKind {
  return Object.hasOwn(linkFaultWords, kind);
}

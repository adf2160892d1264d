/** The kinds of faults that a link can have, and the command line for each. */
import type { LinkSettings } from '../../member/api/link-settings.ts';
import { inSequence } from './shell-word.ts';

/** Ordered from most to least severe. If a link has several faults, only the most severe is shown. */
export const linkFaultKinds = ['cut', 'loss', 'delay'] as const;
export type LinkFaultKind = (typeof linkFaultKinds)[number];

const isOn: Readonly<Record<LinkFaultKind, (settings: LinkSettings) => boolean>> = {
  cut: ({ cut }) => cut,
  loss: ({ loss }) => loss > 0,
  delay: ({ delayMs, jitterMs }) => delayMs > 0 || jitterMs > 0,
};

/**
 * For each kind of fault, the arguments that follow the two member names in `kapacitor-lab fault`. The text begins with
 * a space unless it is empty.
 */
const values: Readonly<Record<LinkFaultKind, (settings: LinkSettings) => string>> = {
  cut: () => '',
  loss: ({ loss }) => ` ${Number((loss * 100).toFixed(2))}`,
  delay: ({ delayMs, jitterMs }) => ` ${delayMs}ms${jitterMs > 0 ? ` --jitter ${jitterMs}ms` : ''}`,
};

/** Null for a healthy link. */
export function linkFaultKind(settings: LinkSettings | null): LinkFaultKind | null {
  return settings === null ? null : (linkFaultKinds.find((kind) => isOn[kind](settings)) ?? null);
}

/** The command that applies the same fault from a terminal. If `settings` is null, the command heals the link. */
export function linkCommand(from: string, to: string, settings: LinkSettings | null, isOneWay = false): string {
  const kind = linkFaultKind(settings);
  const value = settings === null || kind === null ? '' : values[kind](settings);
  return `kapacitor-lab fault ${kind ?? 'heal'} ${from} ${to}${value}${isOneWay ? ' --one-way' : ''}`;
}

/** One direction of a link. `from` and `to` are member names. */
export interface Direction {
  readonly from: string;
  readonly to: string;
}

/**
 * Returns the commands that reproduce the fault, one per link. If only one direction of a link is affected, its command
 * is one-way too.
 */
export function linkCommands(links: readonly Direction[], settings: LinkSettings | null): string {
  const isBack = (link: Direction) => (other: Direction) => other.from === link.to && other.to === link.from;
  const lines = links
    .filter((link, index) => !links.slice(0, index).some(isBack(link)))
    .map((link) => linkCommand(link.from, link.to, settings, !links.some(isBack(link))));
  return inSequence(lines);
}

/** How Differences words a row. Secrets are masked. This module has no side effects. */
import type { ComparedItem } from '../../../electron/contract/configuration.ts';
import { inList, withVerb } from '../../../electron/contract/verdict/problem.ts';
import { optionSecrets, secretsIn } from '../../shared/text/secrets.ts';
import { capital, inWords } from '../../state/selectors/words.ts';
import { dots, hiddenLines, type FindSecrets } from '../../ui/hidden-text.tsx';
import type { Row, Version } from './rows.ts';

export function secretsOf({ kind, id }: Pick<ComparedItem, 'kind' | 'id'>): FindSecrets {
  return kind === 'option' ? (text) => optionSecrets(id, text) : secretsIn;
}

/** The first line in which this version differs from another one. */
export function tellingLine({ item, versions }: Row, { text }: Version): string {
  const others = versions.filter((other) => other.text !== text).map((other) => other.text.split('\n'));
  const lines = hiddenLines(text, secretsOf(item));
  const line = lines.find((own, index) => others.some((other) => other[index] !== own.text));
  if (line === undefined) return others.length === 0 ? '' : 'It ends earlier.';

  const shown = line.secrets.reduceRight(
    (rest, { from, to }) => rest.slice(0, from) + dots + rest.slice(to),
    line.text,
  );
  return shown.trim() || 'An empty line';
}

export function rowNote(row: Row): string {
  const { item, cells, versions } = row;
  if (item.isShared) return 'The cluster syncs it by itself';
  if (item.loaded?.unedited.length && versions.length === 1) return `From a file on ${inList(item.loaded.unedited)}`;
  if (item.newest !== undefined) return `${versions.length === 1 ? 'New' : 'Last changed'} on ${item.newest.member}`;

  const missing = Object.keys(cells).filter((member) => cells[member] === 'missing');
  const [usual, other] = versions;
  if (usual === undefined || other === undefined) return `Missing on ${inList(missing)}`;
  if (versions.length > 2 || usual.members.length === other.members.length)
    return `${capital(inWords(versions.length))} versions`;

  const who = withVerb(other.members, 'has', 'have');
  if (item.kind !== 'option') return `${who} another version`;
  return `${who} ${tellingLine(row, other)}, the others ${tellingLine(row, usual)}`;
}

export const consequences: Readonly<Record<ComparedItem['kind'], string>> = {
  task: 'The members may raise different alerts for the same data.',
  template: 'Tasks that use this template may differ too.',
  handler: 'The members may send the same alert to different receivers.',
  option: 'The members run with different values.',
};

/** What happens on the members that change. */
export function sideEffect(
  { kind, texts }: ComparedItem,
  chosen: Version,
  targets: readonly string[],
  isLab: boolean,
): string {
  if (kind === 'option')
    return isLab
      ? `${withVerb(targets, 'restarts', 'restart')}.`
      : 'It takes effect at once, and overrides kapacitor.conf.';
  if (kind === 'task')
    return taskEffect(
      chosen.text,
      targets.map((member) => texts[member] ?? null),
    );
  if (targets.every((member) => texts[member] === null)) return 'It is created there.';
  if (kind === 'template') return 'Tasks that use this template change too.';
  return 'The handler applies to all future alerts in its topic.';
}

/** A task's text begins with its status. */
const isEnabled = (text: string | null): boolean => text?.startsWith('status: enabled') === true;

function taskEffect(wanted: string, present: readonly (string | null)[]): string {
  const isNew = present.every((text) => text === null);
  const isRunning = present.some(isEnabled);

  if (isEnabled(wanted)) {
    if (isNew) return 'It is created there.';
    return isRunning
      ? 'The task restarts there, and its counters are reset.'
      : 'The task is enabled there, and starts.';
  }
  if (isNew) return 'It is created there, and stays disabled.';
  return isRunning ? 'The task is disabled there, and raises no more alerts.' : 'The task stays disabled there.';
}

/** The data for the member comparison: groups of rows, the member that differs most, and the steps to align it. */
import { cellsOf, itemsToAlign, type Cell } from '../../../electron/contract/alignment.ts';
import type { ComparedItem, Comparison } from '../../../electron/contract/configuration.ts';
import { commandLine, curl, shellWord } from '../../../electron/contract/shell-word.ts';
import type { LabMember } from '../../../electron/contract/state.ts';
import { getConfigSection } from '../../../member/api/routes/config.ts';
import { ruleNameOf } from '../../../member/base/rule-name.ts';
import { apiUrl } from '../../state/selectors/commands.ts';
import { defineCommand } from './define-command.ts';
import { optionSecrets } from '../../shared/text/secrets.ts';
import { listed } from '../../state/selectors/words.ts';

export interface Row {
  readonly item: ComparedItem;
  readonly cells: Readonly<Record<string, Cell>>;
  readonly isDifferent: boolean;
}

const order: readonly ComparedItem['kind'][] = ['task', 'template', 'handler', 'option'];

const nameOf = ({ id, texts }: ComparedItem): string =>
  ruleNameOf(id, Object.values(texts).find(Boolean) ?? '').toLowerCase();

/** Builds the comparison rows, omitting values that are expected to differ between members, such as addresses. */
export function rowsOf({ items }: Comparison): readonly Row[] {
  return items
    .filter(({ isOwn }) => !isOwn)
    .map((item) => {
      const cells = cellsOf(item);
      return { item, cells, isDifferent: Object.values(cells).some(isDifference) };
    })
    .toSorted(
      (a, b) => order.indexOf(a.item.kind) - order.indexOf(b.item.kind) || (nameOf(a.item) < nameOf(b.item) ? -1 : 1),
    );
}

export function isDifference(cell: Cell | undefined): boolean {
  return cell === 'differs' || cell === 'missing' || cell === 'new' || cell === 'changed';
}

/**
 * Says which members have which version. In the diff, the − lines are from the member `odd`, and the + lines are from
 * the member `like`.
 */
export function differenceText({ kind, texts, newest }: ComparedItem, odd: string, like: string | undefined): string {
  if (newest !== undefined)
    return texts[odd] === null
      ? `This task is new on ${newest.member}, and has not been given to ${listed(newest.behind)}.`
      : `This task was last changed on ${newest.member}, which has the lines marked +. ${odd} has the lines marked −.`;
  if (like === undefined) return `Only some members have this ${kind}.`;
  const alike = Object.keys(texts).filter((member) => texts[member] === texts[like]);
  const others = alike.length > 3 ? `${like} and ${alike.length - 1} others` : listed(alike);
  const have = alike.length === 1 ? 'has' : 'have';
  const effect = kind === 'task' ? ' They may raise different alerts for the same data.' : '';
  return texts[odd] === null
    ? `This ${kind} is missing on ${odd}. ${others} ${have} the version shown below.`
    : `${odd} has the lines marked −, and ${others} ${have} the lines marked +.${effect}`;
}

export interface Choice {
  /** `member` is the member to change, and `like` is the member to copy from. */
  readonly member: string;
  readonly like: string;
  /** Whether one member is clearly the odd one out. False if there are only two members, or if there is a tie. */
  readonly isClear: boolean;
}

/**
 * Chooses which member to change (the one with the most differences) and which to copy from (the first with the
 * fewest). Returns null if nothing differs.
 */
export function choiceFor(rows: readonly Row[], members: readonly string[]): Choice | null {
  const changeable = rows.filter(({ item }) => !item.isShared && item.newest === undefined);
  const counts = members.map((member) => changeable.filter(({ cells }) => isDifference(cells[member])).length);
  const most = Math.max(0, ...counts);
  if (most === 0) return null;
  const member = members[counts.lastIndexOf(most)] ?? '';
  const others = members.filter((other) => other !== member);
  const fewest = Math.min(...others.map((other) => counts[members.indexOf(other)] ?? 0));
  const like = others.find((other) => counts[members.indexOf(other)] === fewest) ?? '';
  const isClear = changeable.every(
    ({ isDifferent, cells }) => !isDifferent || Object.values(cells).some((cell) => cell === 'same'),
  );
  return { member, like, isClear: isClear && fewest < most };
}

export interface Step {
  readonly item: ComparedItem;
  readonly title: string;
  readonly note: string;
}

/** The command line that updates one item on a member of a remote cluster. */
export function itemCommand(member: LabMember | undefined, { kind, id }: Pick<ComparedItem, 'kind' | 'id'>): string {
  if (kind === 'option') {
    const url = apiUrl(member ?? { api: 'URL' }, getConfigSection(id.split('.')[0] ?? ''));
    return `${commandLine(curl, '-X', 'POST', url)} # ${shellWord(id.replaceAll(/\s/g, ' '))}`;
  }
  const slash = kind === 'handler' ? id.lastIndexOf('/') : -1;
  return defineCommand(member, { kind, id: id.slice(slash + 1), topic: slash < 0 ? null : id.slice(0, slash) });
}

/**
 * The steps in the order they must run. Templates go first, because tasks use them. Options go last, because changing
 * them restarts a lab member. In a remote cluster, options are changed through the API, without a restart.
 */
export function stepsFor(
  rows: readonly Row[],
  { member, like }: Pick<Choice, 'member' | 'like'>,
  isLab = true,
): readonly Step[] {
  const items = itemsToAlign(
    // Following the majority would undo the newest edit.
    rows.map(({ item }) => item).filter(({ newest }) => newest === undefined),
    member,
    like,
  );
  const ofKind = (kind: ComparedItem['kind']): readonly ComparedItem[] => items.filter((item) => item.kind === kind);
  return [...ofKind('template'), ...ofKind('handler'), ...ofKind('task'), ...ofKind('option')].map((item) =>
    stepFor(item, member, like, isLab),
  );
}

function stepFor(item: ComparedItem, member: string, like: string, isLab: boolean): Step {
  const { kind, id, texts } = item;
  const isNew = texts[member] === null;
  if (kind === 'option') {
    const isSecret = optionSecrets(id, texts[like] ?? '').length > 0;
    const note = isLab ? `Restarts ${member}.` : 'Takes effect immediately and lasts until you reset it.';
    return { item, title: `Set ${id} to ${isSecret ? 'a secret value' : texts[like]}`, note };
  }
  if (kind === 'template')
    return {
      item,
      title: `Save the template ${id}`,
      note: isNew ? `It will be created on ${member}.` : 'Tasks that use this template change too.',
    };
  if (kind === 'handler')
    return {
      item,
      title: `Save the handler ${id}`,
      note: isNew ? `It will be created on ${member}.` : 'The handler applies to all future alerts in its topic.',
    };
  const note = isNew ? `It will be created on ${member}.` : 'The task restarts and its counters are reset.';
  return { item, title: `Save ${id}`, note };
}

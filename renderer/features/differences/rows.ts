/** What differs between the members, and the steps that make them equal. This module has no side effects. */
import { cellsOf, itemName, type Cell, type Reviewed } from '../../../electron/contract/alignment.ts';
import type { ComparedItem, Comparison } from '../../../electron/contract/configuration.ts';
import { commandLine, curl, shellWord } from '../../../electron/contract/shell-word.ts';
import type { LabMember } from '../../../electron/contract/state.ts';
import { getConfigSection } from '../../../member/api/routes/config.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { ruleNameOf } from '../../../member/base/rules/rule-name.ts';
import { apiUrl } from '../../state/selectors/commands.ts';
import { defineCommand } from './define-command.ts';

export interface Version {
  readonly text: string;
  readonly members: readonly [string, ...string[]];
}

export interface Row {
  readonly key: string;
  readonly item: ComparedItem;
  readonly cells: Readonly<Record<string, Cell>>;
  /** The commonest comes first. */
  readonly versions: readonly Version[];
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
      return {
        key: itemName(item),
        item,
        cells,
        versions: versionsOf(item),
        isDifferent: Object.values(cells).some(isDifference),
      };
    })
    .toSorted(
      (a, b) => order.indexOf(a.item.kind) - order.indexOf(b.item.kind) || (nameOf(a.item) < nameOf(b.item) ? -1 : 1),
    );
}

function versionsOf({ texts }: ComparedItem): readonly Version[] {
  const byText = grouped(Object.keys(texts), (member) => texts[member] ?? null);
  const versions = Array.from(byText).flatMap(([text, members]) => (text === null ? [] : { text, members }));
  return versions.sort((a, b) => b.members.length - a.members.length);
}

function isDifference(cell: Cell | undefined): boolean {
  return cell === 'differs' || cell === 'missing' || cell === 'new' || cell === 'changed';
}

export function versionOn({ versions }: Row, member: string | undefined): Version | undefined {
  return versions.find(({ members }) => member !== undefined && members.includes(member));
}

/** Whether a member runs this version because its `[load]` file has it. */
export function isFromFile({ item }: Row, { members }: Version): boolean {
  return members.some((member) => item.loaded?.unedited.includes(member));
}

/** A file's version is never the newest edit, although each restart saves it again. */
export function newestVersion(row: Row): Version | undefined {
  const version = versionOn(row, row.item.newest?.member ?? row.item.lastSavedOn);
  return version === undefined || isFromFile(row, version) ? undefined : version;
}

/** The newest edit if it is known, or else the majority's version, unless that is a file's. Undefined in a tie. */
export function suggestedVersion(row: Row): Version | undefined {
  const [first, second] = row.versions.filter((version) => !isFromFile(row, version));
  const majority = first?.members.length === second?.members.length ? undefined : first;
  return newestVersion(row) ?? majority;
}

/** The members that must change to have this version. One that isn't meant to have the item doesn't get it. */
export function targetsOf({ item, cells }: Row, { text, members }: Version): readonly string[] {
  if (item.newest !== undefined && members.includes(item.newest.member)) return item.newest.behind;
  return Object.keys(cells).filter((member) => item.texts[member] !== text && cells[member] !== 'not placed here');
}

/** The one member that differs from the others more than any other does. Undefined if that is unclear. */
export function oddMember(rows: readonly Row[]): string | undefined {
  const plain = rows.filter(({ item, isDifferent }) => isDifferent && !item.isShared && item.newest === undefined);
  if (plain.some(({ cells }) => !Object.values(cells).includes('same'))) return undefined;

  const odd = plain.flatMap(({ cells }) => Object.keys(cells).filter((member) => isDifference(cells[member])));
  const counts = [...grouped(odd, (member) => member).values()].sort((a, b) => a.length - b.length);
  return counts.at(-1)?.[0];
}

/** Only what brings the odd member in line with the majority starts ticked, and never if that undoes the newest edit. */
export function startsTicked(row: Row, odd: string | undefined): boolean {
  const version = suggestedVersion(row);
  if (version === undefined || row.item.isShared || row.item.newest !== undefined) return false;
  // Only the user knows whether the file or the edit is meant.
  if (row.item.loaded !== undefined) return false;

  const targets = targetsOf(row, version);
  return targets.length === 1 && targets[0] === odd;
}

export interface Wish {
  readonly row: Row;
  readonly version: Version;
}

/** One request: `member` gets these items from `like`. */
export interface Step {
  readonly member: string;
  readonly like: string;
  readonly items: readonly ComparedItem[];
}

/** Templates go first, because tasks use them. Options go last, because changing them restarts a lab's member. */
export function stepsFor(wishes: readonly Wish[]): readonly Step[] {
  const ofKind = (kind: ComparedItem['kind']) => wishes.filter(({ row }) => row.item.kind === kind);
  const definitions = [...ofKind('template'), ...ofKind('handler'), ...ofKind('task')].flatMap(({ row, version }) =>
    targetsOf(row, version).map((member) => ({ member, like: version.members[0], items: [row.item] })),
  );
  return [...definitions, ...optionSteps(ofKind('option'))];
}

/** A member gets all its options from one other member, so that it restarts once. It may have to wait for that one. */
function optionSteps(wishes: readonly Wish[]): readonly Step[] {
  const needs = wishes.flatMap(({ row, version }) => {
    const holders = new Set(version.members);
    return targetsOf(row, version).map((member) => ({ member, item: row.item, holders }));
  });

  const steps: Step[] = [];
  const open = grouped(needs, ({ member }) => member);
  while (open.size > 0) {
    const offers = Array.from(open).flatMap(([member, own]) =>
      Array.from(own[0].holders, (like) => {
        const given = own.filter(({ holders }) => holders.has(like));
        return { member, like, given, left: own.filter((need) => !given.includes(need)) };
      }),
    );
    const { member, like, given, left } = offers.reduce((best, offer) =>
      offer.left.length < best.left.length ? offer : best,
    );

    steps.push({ member, like, items: given.map(({ item }) => item) });
    for (const { holders } of given) holders.add(member);

    const [next, ...rest] = left;
    if (next === undefined) open.delete(member);
    else open.set(member, [next, ...rest]);
  }
  return steps;
}

/** What the user has seen of a step's items. Its `like` may get an item only in one of the steps before it. */
export function reviewedIn(step: Step, steps: readonly Step[]): Reviewed {
  const earlier = steps.slice(0, steps.indexOf(step));
  const textOn = (member: string, item: ComparedItem): string | null => {
    const giver = earlier.find((one) => one.member === member && one.items.includes(item));
    return giver === undefined ? (item.texts[member] ?? null) : textOn(giver.like, item);
  };

  return Object.fromEntries(
    step.items.map((item) => [itemName(item), { before: textOn(step.member, item), after: textOn(step.like, item) }]),
  );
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

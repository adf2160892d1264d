/**
 * Retires the shared tasks and templates that have been replaced with files on all members (rule D46). A file in a
 * member's `[load]` folder *covers* the shared entry with the same ID: the member runs the file instead.
 *
 * Each member lists what its files cover, in a row of the cluster's table. An entry that every member covers belongs to
 * the files, and is deleted from the table. Otherwise it would return when the files go.
 *
 * A `[load]` file only covers an entry. When the file goes, the entry is taken again, with no deletion in between. Each
 * member lists the versions that it covers in `/covers/MEMBER`. An entry that all members cover gets a tombstone, while
 * all are alive. Why: it would otherwise return when the rule is retired by removing its files. A cover counts only
 * while the cluster has as many members as when it began. Why: replacing the only member without a file must not retire
 * the rule. A list from before a member's return doesn't count. Why: the member may have lost a file while it was down,
 * and must first read its folder. So each member writes its list again after its start, and after each return that it
 * sees. Members date a return differently, but the one that has seen it first accepts all those lists.
 */
import { coversPrefix, isTombstone, type TableEntry } from '../../cluster/table-entry.ts';
import type { SharingMember } from './sharing-member.ts';
import type { Timer } from '../ports.ts';
import { bareSave, splitItemKey, type Holdings } from './versions.ts';

type CoveringMember = Pick<SharingMember, 'taskTable' | 'clusterView'>;

const retryMs = 1_000;

export class FileCovers {
  readonly #member: CoveringMember;
  /** Whether a file defines the task or template. */
  readonly #isLoaded: Holdings['isLoaded'];
  /** Until the folder has been read, `isLoaded` describes the files of the member's last run. */
  #state: 'loading' | 'loaded' | 'stopped' = 'loading';
  /** True while a save is under way. Its end plans the next review. */
  #isSaving = false;
  /** The next review. */
  #timer: Timer | undefined;
  /** The latest return that this member had seen when it last wrote its list. */
  #listedAfterMs: number | undefined;

  constructor(member: CoveringMember, isLoaded: Holdings['isLoaded']) {
    this.#member = member;
    this.#isLoaded = isLoaded;
    member.taskTable.watch(() => this.#reviewIn(0));
  }

  /** Call this after each load of the folder. A member without a folder calls it once. */
  noteLoaded(): void {
    if (this.#state === 'loading') this.#state = 'loaded';
    this.#reviewIn(0);
  }

  stop(): void {
    this.#state = 'stopped';
    this.#timer?.cancel();
  }

  #reviewIn(delayMs: number): void {
    if (this.#state !== 'loaded' || this.#isSaving) return;

    this.#timer?.cancel();
    this.#timer = this.#member.taskTable.clock.startTimer(delayMs, () => this.#review());
  }

  /** Saves this member's list if it has changed or must be confirmed, and deletes the retired entries. */
  #review(): void {
    if (this.#isSaving) return;

    const living = this.#member.clusterView().members.filter(({ status }) => status === 'alive');
    const returnedMs = Math.max(...living.map(({ since }) => Date.parse(since)));
    const rows = this.#planRows(returnedMs !== this.#listedAfterMs);
    const saves = Array.from(rows, ([key, row]) => ({ key, save: { ...bareSave, row } }));
    if (saves.length === 0) return;

    this.#isSaving = true;
    this.#member.taskTable.startSave({ kind: 'tasks', saves, isEnabling: false }, (saved) => {
      this.#isSaving = false;
      if (saved.ok) this.#listedAfterMs = returnedMs;
      this.#reviewIn(saved.ok ? 0 : retryMs);
    });
  }

  /** The rows to write, by key. An empty row deletes its entry. */
  #planRows(hasSeenReturn: boolean): ReadonlyMap<string, string> {
    const { taskTable } = this.#member;
    const { members, 'member-id': self } = this.#member.clusterView();
    const lists = taskTable.entriesUnder(coversPrefix);
    const listedBy = (id: string): string => lists.get(id)?.save?.row ?? '';
    const rows = new Map<string, string>();

    // A member that is out of reach, or has only just returned, may have lost its file.
    const others = members.filter(({ id }) => id !== self);
    const otherCovers = others.map(({ id, status, since }) => {
      const isCurrent = status === 'alive' && (lists.get(id)?.stamp.ms ?? 0) >= Date.parse(since);
      return parseCovers(isCurrent ? listedBy(id) : '');
    });
    const ownCovers = parseCovers(listedBy(self));

    const covered: string[] = [];
    for (const entry of taskTable.entries()) {
      const { kind, id } = splitItemKey(entry.key);
      if (isTombstone(entry) || !this.#isLoaded(kind, id)) continue;

      const name = coverName(entry);
      const ownSize = ownCovers.get(name) ?? members.length;
      const sizes = [ownSize, ...otherCovers.map((covers) => covers.get(name))];

      // Removing the last member without a file, for example to replace it, must not retire a rule.
      const isRetired = sizes.every((size) => size !== undefined && size <= members.length);
      if (isRetired) rows.set(entry.key, '');
      else covered.push(`${name}#${ownSize}`);
    }

    const list = covered.sort().join(' ');
    if (list !== listedBy(self) || (hasSeenReturn && list !== '')) rows.set(coversPrefix + self, list);

    for (const id of lists.keys()) {
      const isRemoved = id !== self && !others.some((member) => member.id === id);
      if (isRemoved) rows.set(coversPrefix + id, '');
    }

    return rows;
  }
}

/** Returns for each cover's name how many members the cluster had when the cover began. */
function parseCovers(list: string): ReadonlyMap<string, number> {
  const covers = list.matchAll(/(?<!\S)(\S+)#(\d+)/g);
  return new Map(Array.from(covers, ([, name = '', size]) => [name, Number(size)]));
}

/** Names one version of an entry, so that an outdated list can't retire a later save. This is a stored format. */
function coverName({ key, stamp }: TableEntry): string {
  return `${key}@${stamp.ms}.${stamp.counter}`;
}

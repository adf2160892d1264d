/**
 * Puts the stored rows of the outbox back into memory when the member starts, so that it goes on sending them to the
 * owners that lack them. `restore.ts` calls it. A row that can't be read is skipped.
 */
import { memberId, type MemberId } from '../../base/cluster/ids.ts';
import { twinKey } from '../model/event-key.ts';
import { publicationBytes } from '../model/size.ts';
import { fromWireCopy } from '../wire/events.ts';
import { isStoredCopy } from '../wire/message-reader.ts';
import type { PublicationCopy } from '../wire/messages.ts';
import { holdEntry } from './outbox.ts';
import type { OutboxEntry, OutboxState } from './state.ts';

export function restoreOutbox(state: OutboxState, sequence: number, value: unknown): void {
  if (!Number.isSafeInteger(sequence) || !isStoredCopy(value)) return;

  const copy: PublicationCopy & { publishedWallMs?: unknown; targets?: unknown } = value;
  const restored = fromWireCopy(copy);
  const { publication } = restored;

  const entry: OutboxEntry = {
    ...restored,
    sequence,
    unacknowledged: new Set(memberIds(copy.targets)),
    publishedWallMs: typeof copy.publishedWallMs === 'number' ? copy.publishedWallMs : 0,
    isStored: true,
    bytes: publicationBytes(publication),
  };

  holdEntry(state, entry);
  if (entry.unacknowledged.has(state.options.self)) state.ownPublications.push(sequence);
  state.nextSequence = Math.max(state.nextSequence, sequence + 1);
  if (copy.via.length > 0 || entry.provenance.corrects !== undefined) return;

  // Identical publications are told apart by a counter, the ordinal (rule D15). Resume it from before the restart, so
  // that the next identical publication counts as a new event.
  const base = twinKey(publication, '');
  const count = Math.max(state.ordinals.get(base)?.count ?? 0, Number.parseInt(copy.ordinal, 10) + 1);
  state.ordinals.set(base, { count, atMs: state.nowMs });
}

function memberIds(value: unknown): readonly MemberId[] {
  const list: readonly unknown[] = Array.isArray(value) ? value : [];
  return list.filter((id): id is string => typeof id === 'string').map(memberId);
}

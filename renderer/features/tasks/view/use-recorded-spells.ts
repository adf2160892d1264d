/** Reads from the members' history when a rule's groups were raised, for the lanes of its chart. */
import { getHistory } from '../../../../member/api/routes/alerts.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import type { Spell } from '../../../../member/base/rules/rule-view.ts';
import { useAnswering, useLive } from '../../../shared/api/use-live.ts';
import { useHasOriginalApi } from '../../../shared/app/lab-context.tsx';
import { recordedChanges, recordedSpells, type RecordedChange } from '../../../shared/rule-view/chart-parts.ts';
import type { Claim } from '../../../shared/rule-view/claims.ts';
import type { GroupSpells } from './chart-content.ts';
import type { ViewPaneState } from './use-view-pane.ts';

/**
 * The periods in which the members had a group raised, or null if nothing is known. An original keeps no history, so
 * there only the open alert counts.
 */
export function useRecordedSpells(
  pane: ViewPaneState,
  claim: Claim | undefined,
  fromMs: number,
): readonly Spell[] | null {
  const history = useHistory(pane, { isEnabled: claim !== undefined, alertId: claim?.id });
  if (pane.record === null || claim === undefined) return null;

  const isAnythingKnown = history !== null || claim.alert !== undefined;
  if (!isAnythingKnown) return null;

  const changes = recordedChanges(history?.entries ?? [], claim.id, isBatchTask(pane));
  return spellsSince(fromMs, changes, claim);
}

/** The same for all groups but the chosen one. Null unless one page of the history has the whole range. */
export function useOtherGroupsSpells(
  pane: ViewPaneState,
  chosen: Claim | undefined,
  fromMs: number,
): GroupSpells[] | null {
  const history = useHistory(pane, { isEnabled: true });
  if (pane.record === null || history === null || history.next !== null) return null;

  const byId = grouped(history.entries, ({ id }) => id);
  const claims = new Map(pane.claims.map((claim) => [claim.id, claim]));
  const open = new Map(pane.record.open.map((alert) => [alert.id, alert]));
  const ids = new Set([...byId.keys(), ...open.keys()]);
  ids.delete(chosen?.id ?? '');

  return Array.from(ids, (id) => {
    const claim = claims.get(id);
    const changes = recordedChanges(byId.get(id) ?? [], id, isBatchTask(pane));
    const alert = open.get(id);
    const sinceMs = claim?.sinceMs ?? alert?.sinceMs ?? 0;
    return { name: claim?.name ?? id, spells: spellsSince(fromMs, changes, { alert, sinceMs }) };
  });
}

interface HistoryOptions {
  readonly isEnabled: boolean;
  /** Limits the history to one group's alert. */
  readonly alertId?: string | undefined;
}

/** The newest page of the rule's history in the view's range. Null on an original, and until it has been read. */
function useHistory({ record, subject, choice }: ViewPaneState, { isEnabled, alertId }: HistoryOptions) {
  const [member = null] = useAnswering();
  const areOriginals = useHasOriginalApi();
  const isWanted = isEnabled && record !== null && !areOriginals;

  const filter = alertId === undefined ? {} : { id: alertId };
  const request = getHistory({ task: subject.draft.task, ...filter, since: `${Math.ceil(choice.lengthMs / 60_000)}m` });
  return useLive(isWanted ? member : null, request, { everyMs: 5_000 }).value;
}

const isBatchTask = ({ subject }: ViewPaneState): boolean => subject.row?.model.type === 'batch';

/** `alert` is the group's open alert, if it has one, and `sinceMs` when that began. A spell that goes on has no `toMs`. */
function spellsSince(
  fromMs: number,
  changes: readonly RecordedChange[],
  { alert, sinceMs }: Pick<Claim, 'alert' | 'sinceMs'>,
): readonly Spell[] {
  const spells = recordedSpells(changes, alert && { level: alert.level, sinceMs });

  // A rule without recoveries records no OK. Without an open alert, its last spell ends where it began.
  const ended = spells.map((spell) =>
    spell.toMs === null && alert === undefined ? { ...spell, toMs: spell.fromMs } : spell,
  );
  return ended.filter(({ toMs }) => (toMs ?? Infinity) >= fromMs);
}

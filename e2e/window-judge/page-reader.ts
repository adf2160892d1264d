/** What a rule's page shows for a replay and a record, as the text that somebody would read. */
import type { Firing } from '../../member/api/firing-account.ts';
import type { HistoryEntry } from '../../member/api/history.ts';
import type { RuleView } from '../../member/base/rules/rule-view.ts';
import { rowWords } from '../../renderer/features/tasks/view/row-words.ts';
import { viewHeadline } from '../../renderer/features/tasks/view/view-headline.ts';
import { claimsOf } from '../../renderer/shared/rule-view/claims.ts';
import { changesIn } from '../../renderer/shared/rule-view/record.ts';

export interface PageInput {
  readonly view: RuleView;
  readonly open: readonly Firing[];
  readonly history: readonly HistoryEntry[];
  readonly startedMs: number;
  readonly isEdited: boolean;
}

export interface ShownRow {
  readonly name: string;
  readonly level: string;
  readonly value: number | string | null;
  readonly sinceMs: number;
  readonly text: string;
}

export interface ShownPage {
  readonly headline: string;
  readonly rows: readonly ShownRow[];
}

export function readPage({ view, open, history, startedMs, isEdited }: PageInput): ShownPage {
  const record = { open, changes: changesIn(history), startedMs, isDisabled: false };
  const claims = claimsOf(view, record);
  const edit = isEdited ? { isRedirected: false } : undefined;
  const { title, text } = viewHeadline({ view, claims, record, source: 'InfluxDB', isLive: true, edit });

  const rows = claims.map((claim) => {
    const { name, level = 'OK', value, sinceMs } = claim;
    const words = rowWords(claim, view, view.toMs);
    return { name, level, value, sinceMs, text: (words.strong ?? '') + words.text };
  });
  return { headline: `${title} ${text}`, rows };
}

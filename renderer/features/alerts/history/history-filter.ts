/** Turns what a person has typed and chosen into a search of the history. This module has no side effects. */
import type { LevelName } from '../../../../electron/contract/state.ts';
import { compileMatch, type Matched } from '../../../../member/alerts/matchers/matching.ts';
import { readTagTerms } from '../../../../member/alerts/matchers/tag-terms.ts';
import type { QueryParameters } from '../../../../member/api/routes/route.ts';
import type { HistoryOutcome } from '../../../../member/base/alerts/history-words.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';

export interface HistoryFilter {
  /** Tags like `host=db-01`, and parts of an alert's ID. */
  readonly text: string;
  readonly topic: string;
  readonly task: string;
  /** Whether the user has asked for what the window saw, although the members keep a history. */
  readonly isSeen: boolean;
  /** Whether the members' history is summed up by rule, instead of listed. */
  readonly isSummary: boolean;
  /** Only for what the window saw. */
  readonly level: LevelName | null;
  /** Only for the members' history, like `time`. */
  readonly outcome: HistoryOutcome | null;
  /** How far back to search, like `24h`, or the two ends in milliseconds. */
  readonly time: string | { readonly from: number; readonly to: number };
}

export const wholeHistory = '30d';

export const freshFilter: HistoryFilter = {
  text: '',
  topic: '',
  task: '',
  isSeen: false,
  isSummary: false,
  level: null,
  outcome: null,
  time: '24h',
};

/** The parameters of `GET /alerts/history`, which are also the flags of `kapacitor history`. */
export type Search = readonly (readonly [name: string, value: string])[];

const quotedPart = /"((?:[^"\\]|\\.)*)"?/gs;
const termsOf = (text: string): readonly string[] => text.match(/(?:[^\s"]|"(?:[^"\\]|\\.)*"?)+/gs) ?? [];
export const unquoted = (term: string): string =>
  term.replace(quotedPart, (_all, text: string) => text.replace(/\\(.)/gs, '$1'));

/** The text that finds exactly this name. */
export const quoted = (name: string): string => `"${name.replace(/["\\]/g, '\\$&')}"`;

/** A name in quotes must match as a whole. Other words may occur anywhere in it. */
function patternOf(terms: readonly string[]): string {
  if (terms.length === 1 && /^".*"$/s.test(terms.join(''))) return unquoted(terms.join(''));
  return terms.length === 0 ? '' : `*${terms.map(unquoted).join('*')}*`;
}

/** A default alert ID, like `cpu:host=web-01`, is no tag. */
const isTag = (term: string): boolean => /^[^=:"]+=/.test(term);

export function searchOf({ text, topic, task, outcome, time, isSummary }: HistoryFilter): Result<Search, string> {
  const terms = termsOf(text);
  const tags = terms.filter(isTag).map((term) => unquoted(term.replace(/,$/, '')));
  const unfinished = tags.find((tag) => /^[^=]*=$/.test(tag));
  if (unfinished !== undefined) return err(`Write a value after ${unfinished}`);
  if (typeof time !== 'string' && time.from >= time.to) return err('The start must be earlier than the end');
  const all: Search = [
    ['since', typeof time === 'string' ? time : new Date(time.from).toISOString()],
    ['until', typeof time === 'string' ? '' : new Date(time.to).toISOString()],
    ['topic', patternOf(termsOf(topic))],
    ['id', patternOf(terms.filter((term) => !isTag(term)))],
    ['task', patternOf(termsOf(task))],
    ...tags.map((tag) => ['tag', tag] as const),
    ['outcome', isSummary ? '' : (outcome ?? '')],
  ];
  return ok(all.filter(([, value]) => value !== ''));
}

type Seen = Matched & { readonly level: LevelName | null; readonly members: readonly string[] };

/** The same search in what the window saw. There, a member's name also finds the events that it has had a part in. */
export function seenFilter(search: Search, { text, level }: HistoryFilter): (seen: Seen) => boolean {
  const all = (name: string): readonly string[] => search.flatMap(([one, value]) => (one === name ? value : []));
  const [[topic = ''], [id = ''], [task = ''], tags] = [all('topic'), all('id'), all('task'), readTagTerms(all('tag'))];
  const others = { topic, task, ...(tags.ok ? tags.value : { tags: {} }) };
  const [matches, matchesButId] = [compileMatch({ ...others, id }), compileMatch({ ...others, id: '' })];
  return (seen) =>
    (level === null || seen.level === level) &&
    (matches(seen) || (matchesButId(seen) && termsOf(text).some((term) => seen.members.includes(term))));
}

export function toQuery(search: Search): QueryParameters {
  const query: Record<string, string[]> = {};
  for (const [name, value] of search) query[name] = [...(query[name] ?? []), value];
  return query;
}

export function isNarrowed({ text, topic, task, outcome }: HistoryFilter): boolean {
  return `${text}${topic}${task}`.trim() !== '' || outcome !== null;
}

/** Reads each member's load, and what has happened meanwhile. */
import { useMemo } from 'react';
import { listMemberEvents } from '../../../member/api/routes/cluster.ts';
import { getLoadHistory, type LoadHistory } from '../../../member/api/routes/load-history.ts';
import { ruleNameOf } from '../../../member/base/rules/rule-name.ts';
import { useCatalogs } from '../../shared/api/catalog.ts';
import { readingOf } from '../../shared/api/source.ts';
import { useEachLive, useLastHeard } from '../../shared/api/use-live.ts';
import { useHost, useLab } from '../../shared/app/lab-context.tsx';
import { nothingYet, type Live } from '../../shared/query/live.ts';
import type { Question } from '../../shared/query/question.ts';
import { useQuestions, wholeLive } from '../../shared/query/use-question.ts';
import { useShownName } from '../../shared/text/use-shown-names.ts';
import { useStable } from '../../ui/use-stable.ts';
import type { Happening } from './load-marks.ts';

export interface MemberLoad extends Live<LoadHistory> {
  readonly name: string;
  readonly shownName: string;
  readonly isOriginal: boolean;
  readonly responds: boolean;
  /** When it has last answered. Null if it never has. */
  readonly seenAt: number | null;
}

export interface SavedRule {
  readonly name: string;
  /** When it was last saved on any member. NaN if no member says. */
  readonly savedAt: number;
}

const everyMs = 15_000;

function loadQuestion({ name, isOriginal }: Pick<MemberLoad, 'name' | 'isOriginal'>): Question<LoadHistory> {
  return {
    key: ['load-history', name, isOriginal],
    read: (attempt) =>
      isOriginal
        ? attempt.target.request('connection.load', { member: name })
        : readingOf(name, attempt).get(getLoadHistory),
    everyMs,
    keeps: 'answer',
  };
}

export function useLoads(): readonly MemberLoad[] {
  const shownName = useShownName();
  const members = useHost((host) => host.members);
  const asked = useStable(members.map(({ name, survey }) => ({ name, isOriginal: survey?.isOriginal === true })));
  const questions = useMemo(() => asked.map(loadQuestion), [asked]);
  const lives = useQuestions(useLab().bridge, questions, wholeLive<LoadHistory>);

  return asked.map((member, at) => ({
    ...member,
    ...(lives[at] ?? nothingYet),
    shownName: shownName(member.name),
    responds: members[at]?.process === 'running',
    seenAt: members[at]?.seenAt ?? null,
  }));
}

/** By the task's ID. */
export function useSavedRules(): ReadonlyMap<string, SavedRule> {
  const catalogs = useCatalogs(useLastHeard());

  return useMemo(() => {
    const copies = [...catalogs.values()].flatMap(({ tasks }) => tasks);
    const rules = copies.map(({ id, script, modified = '' }) => ({
      id,
      name: ruleNameOf(id, script),
      savedAt: Date.parse(modified),
    }));
    return new Map(rules.sort((a, b) => a.savedAt - b.savedAt).map((rule) => [rule.id, rule]));
  }, [catalogs]);
}

/** A task has only the time of its last save. Our members also list the earlier ones. */
export function useHappenings(
  loads: readonly MemberLoad[],
  rules: ReadonlyMap<string, SavedRule>,
): readonly Happening[] {
  const ours = loads.filter(({ isOriginal, value }) => !isOriginal && value !== null).map(({ name }) => name);
  const events = useEachLive(ours, listMemberEvents({ since: '24h' }), { everyMs: 4 * everyMs });
  const saves = [...events.values()]
    .flatMap(({ value }) => value?.changes ?? [])
    .filter(({ kind, act }) => kind === 'task' && (act === 'created' || act === 'changed'));

  return [
    ...loads.flatMap(({ shownName: name, value }) =>
      (value?.starts ?? []).map((time): Happening => ({ kind: 'start', atMs: Date.parse(time), name })),
    ),
    ...Array.from(rules.values(), ({ name, savedAt }): Happening => ({ kind: 'save', atMs: savedAt, name })),
    ...saves.map(({ time, subject, name = subject }): Happening => ({ kind: 'save', atMs: Date.parse(time), name })),
  ];
}

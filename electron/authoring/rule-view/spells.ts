/** Turns events into spells at a level, and compares those of two versions. */
import { levelRank } from '../../../member/alerts/model/level.ts';
import type { ChangedSpell, Spell, Trace } from '../../../member/base/rules/rule-view.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import type { Tags } from '../alert-drill/real-series.ts';
import type { PreviewAlert } from '../preview/outcome.ts';

export interface AlertSpells {
  readonly node: string;
  readonly group: string;
  readonly id: string;
  readonly tags: Tags;
  readonly spells: Spell[];
}

export const msOf = (timeNs: bigint): number => Number(timeNs / 1_000_000n);

/** One entry for each group of each alert node that was not OK at some time from `fromMs` on. */
export function spellsOf(
  events: readonly PreviewAlert[],
  fromMs: number,
  traces: readonly Trace[],
): readonly AlertSpells[] {
  const open = new Set(
    traces.flatMap(({ key, alerts }) => alerts.flatMap(({ node, level }) => (level === null ? [] : `${node}\n${key}`))),
  );
  const byGroup = grouped(events, ({ node, group }) => `${node}\n${group}`);

  return [...byGroup].flatMap(([key, own]) => {
    const spells: Spell[] = [];
    for (const { level, timeNs, recoverable } of own) {
      const atMs = msOf(timeNs);
      const last = spells.at(-1);
      if (last?.toMs === null && last.level === level) continue;

      if (last?.toMs === null) spells[spells.length - 1] = { ...last, toMs: atMs };
      // Without recoveries, nothing says how long it has lasted.
      if (level !== 'OK') spells.push({ level, fromMs: atMs, toMs: recoverable ? null : atMs });
    }

    // Its values say that the last one still lasts.
    const newest = spells.at(-1);
    if (newest !== undefined && own.at(-1)?.recoverable === false && open.has(key))
      spells[spells.length - 1] = { ...newest, toMs: null };

    const { node, group, id, tags } = own[0];
    const shown = spells.filter(({ toMs }) => (toMs ?? Infinity) >= fromMs);
    return shown.length === 0 ? [] : [{ node, group, id, tags, spells: shown }];
  });
}

/** The differences, the most important first. A lost alert counts before a gained one. */
export function changedSpells(before: readonly Spell[], after: readonly Spell[]): readonly ChangedSpell[] {
  const lost = uncovered(before, after).map((spell) => ({ kind: 'lost', spell }) as const);
  const gained = uncovered(after, before).map((spell) => ({ kind: 'gained', spell }) as const);
  if (lost.length + gained.length > 0) return [...lost, ...gained];

  const isIn = (spells: readonly Spell[], { level, fromMs, toMs }: Spell): boolean =>
    spells.some((other) => other.level === level && other.fromMs === fromMs && other.toMs === toMs);
  const added = after.filter((spell) => !isIn(before, spell));
  const moved = added.length > 0 ? added : before.filter((spell) => !isIn(after, spell));
  return moved.map((spell) => ({ kind: 'moved', spell }));
}

/** The spells during which `others` never reach their level, the worst and newest first. */
function uncovered(spells: readonly Spell[], others: readonly Spell[]): readonly Spell[] {
  const covers = (other: Spell, spell: Spell): boolean =>
    levelRank(other.level) >= levelRank(spell.level) &&
    other.fromMs <= (spell.toMs ?? Infinity) &&
    (other.toMs ?? Infinity) >= spell.fromMs;

  const found = spells.filter((spell) => !others.some((other) => covers(other, spell)));
  return found.sort((a, b) => levelRank(b.level) - levelRank(a.level) || b.fromMs - a.fromMs);
}

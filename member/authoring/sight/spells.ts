/** Turns events into spells at a level, and compares those of two versions. */
import { levelRank } from '../../alerts/model/level.ts';
import type { SightChange, Spell } from '../../base/sight.ts';
import { grouped } from '../../base/grouped.ts';
import type { Tags } from '../drill/real-series.ts';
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
export function spellsOf(events: readonly PreviewAlert[], fromMs: number): readonly AlertSpells[] {
  const byGroup = grouped(events, ({ node, group }) => `${node}\n${group}`);

  return [...byGroup.values()].flatMap((own) => {
    const spells: Spell[] = [];
    for (const { level, timeNs, recoverable } of own) {
      const atMs = msOf(timeNs);
      const last = spells.at(-1);
      if (last?.toMs === null && last.level === level) continue;

      if (last?.toMs === null) spells[spells.length - 1] = { ...last, toMs: atMs };
      // Without recoveries, nothing says how long it has lasted.
      if (level !== 'OK') spells.push({ level, fromMs: atMs, toMs: recoverable ? null : atMs });
    }

    const { node, group, id, tags } = own[0];
    const shown = spells.filter(({ toMs }) => (toMs ?? Infinity) >= fromMs);
    return shown.length === 0 ? [] : [{ node, group, id, tags, spells: shown }];
  });
}

/** The most important difference, or null. A lost alert counts before a gained one. */
export function changeOf(before: readonly Spell[], after: readonly Spell[], name: string): SightChange | null {
  const lost = worstUncovered(before, after);
  if (lost !== undefined) return { kind: 'lost', name, spell: lost };

  const gained = worstUncovered(after, before);
  if (gained !== undefined) return { kind: 'gained', name, spell: gained };

  const isIn = (spells: readonly Spell[], { level, fromMs, toMs }: Spell): boolean =>
    spells.some((other) => other.level === level && other.fromMs === fromMs && other.toMs === toMs);
  const moved = after.find((spell) => !isIn(before, spell)) ?? before.find((spell) => !isIn(after, spell));
  return moved === undefined ? null : { kind: 'moved', name, spell: moved };
}

/** A spell during which `others` never reach its level. */
function worstUncovered(spells: readonly Spell[], others: readonly Spell[]): Spell | undefined {
  const covers = (other: Spell, spell: Spell): boolean =>
    levelRank(other.level) >= levelRank(spell.level) &&
    other.fromMs <= (spell.toMs ?? Infinity) &&
    (other.toMs ?? Infinity) >= spell.fromMs;

  const uncovered = spells.filter((spell) => !others.some((other) => covers(other, spell)));
  return uncovered.sort((a, b) => levelRank(b.level) - levelRank(a.level) || b.fromMs - a.fromMs)[0];
}

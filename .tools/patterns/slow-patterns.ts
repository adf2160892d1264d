/** Two ways to tell whether a regular expression can take more than linear time. Each gives the reason, or null. */
import { check } from 'recheck';
import { analyse } from 'scslre';
import type { FoundPattern } from './find-patterns.ts';

type Pattern = Omit<FoundPattern, 'line'>;

/** Finds what is slow on one repeated character, which is the usual mistake. It takes no time to speak of. */
export function quickFinding({ source, flags }: Pattern): string | null {
  const [report] = analyse({ source, flags }, { maxReports: 1 }).reports;
  if (report === undefined) return null;

  const remedy =
    report.type === 'Move'
      ? 'anchor it, or start it with a lookbehind, as in (?<!\\d)\\d+$'
      : 'let only one quantifier take that character';
  return `is slow on a long run of ${JSON.stringify(report.character.pick)}: ${remedy}`;
}

/** Also finds what is slow on a repeated word, such as `/from .* to/`. It takes up to seconds for a pattern. */
export async function thoroughFinding({ source, flags }: Pattern): Promise<string | null> {
  if (!/[*+]|,\}/.test(source)) return null;

  // A fixed seed and no time limits for the steps give the same result on every machine. Only a hang reaches the last limit.
  const limits = { attackTimeout: null, incubationTimeout: null, seedingTimeout: null, timeout: 120_000 };
  const result = await check(source, flags.replace('d', ''), { ...limits, randomSeed: 1 });
  if (result.status === 'safe') return null;

  return result.status === 'vulnerable'
    ? `is slow on ${result.attack.pattern}`
    : `can't be checked: ${result.error.kind}`;
}

import type { Curve } from '../../../member/base/rules/rule-view.ts';

const shortestMs = 60_000;

/**
 * Where an alert's chart begins: at its first value or recorded change, if that is later than the range's start.
 * Without a curve, the whole range is shown.
 */
export function chartStart(
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
  curve: Curve | undefined,
  recordedMs: readonly number[],
): number {
  const firstValueMs = curve?.[0]?.[0];
  if (firstValueMs === undefined) return fromMs;

  return Math.max(fromMs, Math.min(firstValueMs, ...recordedMs, toMs - shortestMs));
}

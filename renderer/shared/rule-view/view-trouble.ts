/** Decides why a rule's view has no fresh replay. This module has no side effects. */
import type { ViewAnswer } from '../../../member/base/rules/rule-view.ts';
import type { useAccess } from './use-access.ts';

export type ViewFailure = Extract<ViewAnswer, { kind: 'failed' }>;

/** A failure, a question for consent, or the reason why nothing was asked. */
export type ViewTrouble =
  | Exclude<ViewAnswer, { kind: 'seen' }>
  | { readonly kind: 'off' | 'no-influx' | 'no-member' | 'hidden' };

/** `last` is the latest answer, and `halt` the failure after which nothing is read. Null if all is well. */
export function findTrouble(
  access: ReturnType<typeof useAccess>,
  last: ViewAnswer | null,
  halt: ViewFailure | undefined,
): ViewTrouble | null {
  if (access === 'unknown') return null;
  if (typeof access === 'string') return { kind: access };
  if (last === null || last.kind === 'seen') return halt ?? null;

  return isAboutScript(last) ? last : (halt ?? last);
}

/** Whether the script is at fault, and not InfluxDB or the data. */
export function isAboutScript(trouble: ViewTrouble | null): boolean {
  return trouble?.kind === 'failed' && (trouble.cause === 'script' || trouble.cause === 'unreplayable');
}

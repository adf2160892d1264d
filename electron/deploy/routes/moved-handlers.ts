/** Which open alerts a topic's handler has sent to an address that it is about to lose. This module has no side effects. */
import { levelsOfMatch, passesOn } from '../../../member/handlers/routes/routes.ts';
import { isSameAddress, type OpenAlert, type Turnover } from '../../../member/health/routes/consequences.ts';
import type { HandlerDefinition } from '../server/definitions.ts';

export interface HandlerEdit {
  readonly had: HandlerDefinition;
  readonly wanted: HandlerDefinition;
}

export function changesAddress({ had, wanted }: HandlerEdit): boolean {
  return !passesOn(had) && !isSameAddress(had, wanted);
}

export function maySend({ topic, match }: HandlerDefinition, alert: OpenAlert): boolean {
  return topic === alert.topic && levelsOfMatch(match, alert.task).some((level) => level !== 'OK');
}

export function movedHandlerFinder(edits: readonly HandlerEdit[]): NonNullable<Turnover['movedHandlerOf']> {
  const moved = edits.filter(changesAddress);
  return (alert) => moved.find(({ had }) => maySend(had, alert))?.had.id;
}

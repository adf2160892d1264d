/**
 * Says which of a `group` handler's groups an alert belongs to, by the tags that the handler groups by. It also names
 * the alert that the handler publishes for that group.
 */
import { ownOf } from '../../base/values/own-members.ts';
import type { GroupEffect } from '../model/event.ts';
import type { HandlerQueue } from './delivery.ts';

export interface GroupHandler {
  readonly queue: HandlerQueue;
  readonly effect: GroupEffect;
}

export interface GroupName {
  /** The ID of the group's alert. */
  readonly id: string;
  /** Such as `dc=east,rack=r1`. */
  readonly group: string;
  /** Only those that the handler groups by. One that the alert lacks is empty. */
  readonly tags: Readonly<Record<string, string>>;
}

/** `all` are the alert's tags. */
export function nameOf({ queue, effect }: GroupHandler, all: Readonly<Record<string, string>>): GroupName {
  const pairs = effect.by.map((tag) => [tag, ownOf(all, tag) ?? ''] as const);
  const group = pairs
    .map(([tag, value]) => `${tag.replace(/[\\,=:]/g, '\\$&')}=${value.replace(/[\\,=]/g, '\\$&')}`)
    .join(',');
  const id = `${queue.spec.topic}:${queue.spec.id}${group === '' ? '' : `:${group}`}`;

  return { id, group, tags: Object.fromEntries(pairs) };
}

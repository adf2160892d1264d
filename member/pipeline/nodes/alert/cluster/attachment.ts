/** What the member can ask of a running alert node, and tell it. */
import { levelRank } from '../../../../alerts/model/level.ts';
import { never } from '../../../../base/time/deadline.ts';
import type { AttachedAlert } from '../../../ports/attached-run.ts';
import type { AlertScope } from '../definition/alert-scope.ts';
import { critical } from '../definition/levels.ts';
import type { AlertEvents } from '../events/alert-events.ts';
import type { EventRenderer } from '../events/event-renderer.ts';
import type { AlertGroups } from '../groups/alert-groups.ts';
import { opinionOf } from './opinion.ts';

interface AttachedParts extends Pick<AttachedAlert, 'globals' | 'tagNames'> {
  readonly groups: AlertGroups;
  readonly events: AlertEvents;
  readonly renderer: EventRenderer;
}

export function attachmentOf(scope: AlertScope, parts: AttachedParts): AttachedAlert {
  const { groups, events, renderer, globals, tagNames } = parts;
  const { context, topics } = scope;
  const { states } = groups;

  return {
    ...topics,
    name: context.name,
    globals,
    tagNames,
    hasWindow: scope.traits.windowMs !== null,
    isCritical: () => [...states.values()].some(({ published }) => published.sent === critical),
    ruleHash: context.memory?.upstreamHash ?? '',
    openGroups: () =>
      [...states.values()]
        .filter(({ published }) => published.sent > levelRank('INFO'))
        .map(({ identity, group, data }) => {
          const subject = { name: identity.name, group: group.id, tags: group.tags.toRecord() };
          return { ...subject, event: identity.id, groupEvent: renderer.supposedId(subject), untilMs: data.absentMs };
        }),
    hasIdOf: (other) => renderer.supposedId(other) === other.groupEvent,
    opinion: (question) => opinionOf(scope, groups, question),
    absentMs: (group) => groups.find(group)?.data.absentMs ?? never,
    reportingGroups: (nowMs) => groups.reporting(nowMs),
    waiting: (listed) => groups.carried?.waiting(listed) ?? [],
    *known() {
      for (const { identity, group } of states.peekAll()) yield { id: identity.id, tags: group.tags.toRecord() };
    },
    inhibitsUntilMs: (nowMs) => groups.inhibitsUntilMs(nowMs),
    judgeHeld: (held, lastNotified) => events.judgeHeld(groups.find(held.group), held, lastNotified),
    isCatchingUp: (group) => groups.find(group)?.consultation.isIdle === false,
    borrowInhibitors: () => groups.borrowInhibitors(),
    noteJoined: () => {
      for (const { published } of states.values()) published.noteJoined();
    },
    forget: (topic, event, clearNs) => context.outside(() => groups.forgetCleared(topic, event, clearNs)),
  };
}

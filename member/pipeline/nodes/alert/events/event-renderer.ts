/** Renders an event's ID, its texts and its data. */
import { levelOfRank } from '../../../../alerts/model/level.ts';
import type { Publication } from '../../../../alerts/model/publication.ts';
import { areEqual, type TagSet } from '../../../../influx/tag-table.ts';
import type { Group } from '../../../engine/groups.ts';
import { tagsAt, type Rows } from '../../../engine/rows.ts';
import type { AlertScope } from '../definition/alert-scope.ts';
import { allTopicsOf, nodeIn } from '../definition/node-topics.ts';
import type { AlertTemplates, EventSubject } from '../definition/templates.ts';
import { testedNames } from '../definition/terms.ts';
import type { AlertState } from '../state/alert-state.ts';
import type { Evaluation } from '../state/evaluation.ts';
import type { NamedEvent } from '../state/identity.ts';
import { batchSeries, dataFields, pointSeries, shownFields } from './alert-data.ts';

/** Where an event stands among those of its source. */
export type EventOrder = Pick<Publication, 'placeNs' | 'kind' | 'afterNs'>;

export class EventRenderer {
  readonly #scope: AlertScope;
  readonly #templates: AlertTemplates;
  /** An event is rendered for this topic. Empty if the node has none. */
  readonly #firstTopic: string;
  /** The fields that the levels compare. */
  readonly #tested: readonly string[];

  constructor(scope: AlertScope, templates: AlertTemplates) {
    this.#scope = scope;
    this.#templates = templates;
    this.#firstTopic = allTopicsOf(scope.topics)[0] ?? '';
    this.#tested = testedNames(scope.node);
  }

  idOf(group: Group, name: string, tags: Readonly<Record<string, string>>): string {
    return this.#templates.renderId({ name, group: group.id, tags }, this.#scope.report);
  }

  /** The same for an event that isn't made, so a failure is no error of the task. */
  supposedId(subject: EventSubject): string {
    return this.#templates.renderId(subject, () => undefined);
  }

  /** The same for a point. Most IDs only join some tags, which needs neither a record of them nor a template. */
  idAt(group: Group, rows: Rows, row: number): string {
    const { name, tagTable, tagIds } = rows;
    const { plainId } = this.#templates;
    if (plainId === undefined) return this.idOf(group, name, tagsAt(rows, row).toRecord());

    const tagId = tagIds[row] ?? 0;
    return plainId({ name, group, tagKeys: tagTable.keysOf(tagId), tagValues: tagTable.valuesOf(tagId) });
  }

  /** Gives the group the ID of this evaluation's event. Returns it with the values that it was rendered from. */
  name(state: AlertState, evaluation: Evaluation): NamedEvent {
    const named = this.#findNamed(state, evaluation);

    // Many groups are never heard of again after their recovery. With a category, other members ask about the tags.
    const isWorthKeeping = state.level.current !== 0 || this.#scope.traits.category !== '';
    state.identity.noteEvent(named, { isWorthKeeping, isGone: evaluation.goneFor !== undefined });
    return named;
  }

  #findNamed({ identity, group }: AlertState, { name, tags }: Evaluation): NamedEvent {
    const { clusterId } = this.#scope.context.environment.server;
    const last = identity.named;
    if (last?.clusterId === clusterId && last.subject.name === name && areSameTags(last.tags, tags)) return last;

    const subject: EventSubject = { name, group: group.id, tags: tags.toRecord() };
    return { clusterId, tags, subject, id: this.#templates.renderId(subject, this.#scope.report) };
  }

  /** The event has the group's current level. */
  render(
    state: AlertState,
    { rows, row, batch, eventNs: timeNs, goneFor }: Evaluation,
    { subject }: NamedEvent,
    { placeNs, kind, afterNs }: EventOrder,
  ): Publication {
    const { node, context, topics, traits, report } = this.#scope;
    const { id } = state.identity;
    const level = levelOfRank(state.level.current);
    const durationNs = state.level.durationAt(state.level.lastEventNs);

    const fields = dataFields(rows, row);
    const occurrence = { id, fields: shownFields(rows, row, fields), level, timeNs, durationNs };
    const { message, details } =
      goneFor === undefined
        ? this.#templates.renderTexts(subject, occurrence, report)
        : { message: `OK: ${id} is no longer reported`, details: '' };

    const publication: Publication = {
      topic: this.#firstTopic,
      event: id,
      level,
      timeNs,
      placeNs,
      kind,
      afterNs,
      durationNs,
      message,
      details,
      series: [batch === undefined ? pointSeries(rows, row, fields, subject.tags) : batchSeries(batch)],
      name: subject.name,
      group: subject.group,
      tags: subject.tags,
      fields,
      task: context.environment.taskId,
      node: nodeIn(this.#firstTopic, topics),
      category: node.category,
      recoverable: !node.hasNoRecoveries,
      stateChangesOnly: traits.isStateChangesOnly,
      stateChangesIntervalNs: node.stateChangesIntervalNs,
      replay: context.environment.replay,
      isStateOnly: node.hasNoRecoveries && level === 'OK',
      isCleared: false,
    };

    // A group that is gone has no value that ends its alert.
    const hasValues = this.#tested.length > 0 && goneFor === undefined;
    return hasValues ? Object.assign(publication, { tested: this.#tested }) : publication;
  }
}

/** Equal sets are different objects once their table has been replaced. */
function areSameTags(a: TagSet, b: TagSet): boolean {
  return a === b || (areEqual(a.keys, b.keys) && areEqual(a.values, b.values));
}

import { present } from '../../../base/assert.ts';
import { ok } from '../../../base/result.ts';
import type { Result } from '../../../base/result.ts';
import { levelOfRank, levelRank } from '../../../alerts/level.ts';
import type { EventState } from '../../../alerts/alerts-io.ts';
import type { HandlerSpec } from '../../../alerts/event.ts';
import type { Level, Publication } from '../../../alerts/publication.ts';
import { timeNs } from '../../../influx/block.ts';
import type { Batch } from '../../engine/batch.ts';
import { GroupStates } from '../../engine/group-states.ts';
import type { Group } from '../../engine/groups.ts';
import type { KeptPoint } from '../../engine/kept-points.ts';
import { Machine } from '../../engine/machine.ts';
import type { Barrier, MachineContext } from '../../engine/machine.ts';
import { tagsAt, timeNsAt } from '../../engine/rows.ts';
import type { Rows } from '../../engine/rows.ts';
import type { AlertNode } from './alert.ts';
import { batchSeries, dataFields, pointSeries, shownFields } from './alert-data.ts';
import { AlertState, type NamedEvent } from './alert-state.ts';
import { EventMarks } from './event-marks.ts';
import { critical } from './levels.ts';
import type { Levels, LevelRank } from './levels.ts';
import { inlineSpecs } from './inline-handlers.ts';
import type { AlertTemplates, EventSubject } from './templates.ts';

/** Facts about an event that the node can add to its outgoing points as tags or fields. */
export interface EventMark {
  readonly id: string;
  readonly level: Level;
  readonly message: string;
  readonly durationNs: bigint;
}

/** What an event is made from. */
interface Occasion {
  readonly subject: EventSubject;
  readonly id: string;
  readonly timeNs: bigint;
  /** The point whose fields the event shows. */
  readonly rows: Rows;
  readonly row: number;
  /** The batch that the point belongs to. Undefined in a stream. */
  readonly batch: Batch | undefined;
}

const levelStats = {
  OK: 'oks_triggered',
  INFO: 'infos_triggered',
  WARNING: 'warns_triggered',
  CRITICAL: 'crits_triggered',
} as const;

export class AlertMachine extends Machine<AlertNode> {
  private readonly templates: AlertTemplates;
  private readonly levels: Levels;
  private readonly states = new GroupStates<AlertState>();
  private readonly inlineTopic: string;
  private readonly handlers: readonly HandlerSpec[];
  private readonly isStateChangesOnly: boolean;
  private readonly marks = new EventMarks(this.node, this.context.groups);
  /**
   * The error message, if a template has failed. The task stops once the points before the failing one have been
   * emitted.
   */
  private failure: string | undefined;
  override readonly ownStats = {
    alerts_triggered: 0,
    alerts_inhibited: 0,
    oks_triggered: 0,
    infos_triggered: 0,
    warns_triggered: 0,
    crits_triggered: 0,
  };

  constructor(context: MachineContext, node: AlertNode, templates: AlertTemplates, levels: Levels) {
    super(context, node);
    this.templates = templates;
    this.levels = levels;
    const { environment } = context;
    const topic = `${environment.taskMaster}:${environment.taskId}:${context.name}`;
    const globals = environment.alerts.globalHandlers();
    this.handlers = inlineSpecs(node.handlers, globals, topic);
    this.isStateChangesOnly = node.isStateChangesOnly || globals.some((handler) => handler.isStateChangesOnly);
    this.inlineTopic = this.handlers.length === 0 ? '' : topic;
  }

  override start(): Result<void, string> {
    if (this.inlineTopic === '') return ok(undefined);
    return this.context.environment.alerts.registerInlineTopic(this.inlineTopic, this.handlers);
  }

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    const { levels, node } = this;
    levels.begin(rows, selected, count);
    const kept = this.roomFor(count);
    let keptCount = 0;
    const marks: EventMark[] = [];
    const hasInterval = node.stateChangesIntervalNs !== 0n;
    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const state = this.states.get(rows.groups[row] ?? 0) ?? this.beginGroup(rows, row);
      if (state === undefined) break;
      const level = levels.of(row, state.level, this.onLevelError);
      state.addEvent(level);
      if (hasInterval) state.expire(timeNsAt(rows, row));
      if ((level === 0 && !state.hasChanged) || this.holdsBack(state)) continue;
      const at = timeNsAt(rows, row);
      state.trigger(at);
      if (node.hasNoRecoveries && level === 0) continue;
      const named = this.namedOf(state, rows, row);
      if (named === undefined) break;
      const mark = this.publish(state, {
        subject: named.subject,
        id: named.id,
        timeNs: at,
        rows,
        row,
        batch: undefined,
      });
      if (mark === undefined) break;
      kept[keptCount++] = row;
      if (this.marks.areWanted) marks.push(mark);
    }
    if (this.marks.areWanted) this.emitParts(this.marks.onRows(rows, kept, marks));
    else this.emitRows(rows, kept, keptCount);
    if (this.failure !== undefined) this.context.fail(this.failure);
  }

  override onBatch(batch: Batch): void {
    const { header } = batch;
    const { node } = this;
    const subject: EventSubject = { name: header.name, group: header.group.id, tags: header.tags.toRecord() };
    const headerTimeNs = timeNs(header.seconds, header.nanos);
    const state = this.states.get(header.group.number) ?? this.newGroup(header.group, subject);
    if (this.failure !== undefined) this.context.fail(this.failure);
    if (state === undefined || batch.count === 0) return;
    const { lowest, highest, rows, row } = this.levelsOfBatch(batch, state.level);
    const level = node.isAll ? lowest : highest;
    const at = node.isAll || level === 0 ? headerTimeNs : timeNsAt(rows, row);
    state.addEvent(level);
    if (node.stateChangesIntervalNs !== 0n) state.expire(at);
    if (level === 0 ? !state.hasChanged : this.holdsBack(state)) return;
    state.trigger(at);
    if (node.hasNoRecoveries && level === 0) return;
    const id = this.idOf(subject);
    if (id === undefined) return this.context.fail(this.failure ?? '');
    const mark = this.publish(state, { subject, id, timeNs: at, rows, row, batch });
    if (this.failure !== undefined) this.context.fail(this.failure);
    if (mark === undefined) return;
    this.emitBatch(this.marks.areWanted ? this.marks.onBatch(batch, mark) : batch);
  }

  override onBarrier(barrier: Barrier): void {
    const subject = { name: barrier.name, group: barrier.group.id, tags: {} };
    if (this.states.get(barrier.group.number) === undefined && this.newGroup(barrier.group, subject) === undefined)
      return;
    this.emitBarrier(barrier);
  }

  override onDeleteGroup(group: Group): void {
    const state = this.states.delete(group);
    if (state === undefined) return;
    this.removeInhibitors(state);
    this.emitDeleteGroup(group);
  }

  override cardinality(): number {
    return this.states.size;
  }

  override close(): void {
    for (const state of this.states.values()) this.removeInhibitors(state);
    if (this.inlineTopic !== '') this.context.environment.alerts.closeInlineTopic(this.inlineTopic);
  }

  private holdsBack(state: AlertState): boolean {
    return state.isFlapping || (this.isStateChangesOnly && !state.hasChanged && !state.isExpired);
  }

  private readonly onLevelError = (level: LevelRank, message: string, isReset: boolean): void => {
    const text = isReset
      ? 'error evaluating reset expression for current level'
      : 'error evaluating expression for level';
    this.report(text, message, ['level', levelOfRank(level)]);
  };

  private subjectOf(rows: Rows, row: number): EventSubject {
    const group = this.context.groups.at(rows.groups[row] ?? 0);
    return { name: rows.name, group: group.id, tags: tagsAt(rows, row).toRecord() };
  }

  /** Returns the event ID for this point, with the values it was rendered from. Undefined if the ID template fails. */
  private namedOf(state: AlertState, rows: Rows, row: number): NamedEvent | undefined {
    const known = state.named;
    const tags = tagsAt(rows, row);
    const { clusterId } = this.context.environment.server;
    if (known?.tags === tags && known.measurement === rows.name && known.clusterId === clusterId) return known;
    const subject = this.subjectOf(rows, row);
    const id = this.idOf(subject);
    state.named = id === undefined ? undefined : { clusterId, measurement: rows.name, tags, subject, id };
    return state.named;
  }

  private idOf(subject: EventSubject): string | undefined {
    const id = this.templates.renderId(subject);
    if (id.ok) return id.value;
    this.failure = id.error;
    return undefined;
  }

  private beginGroup(rows: Rows, row: number): AlertState | undefined {
    return this.newGroup(this.context.groups.at(rows.groups[row] ?? 0), this.subjectOf(rows, row));
  }

  /**
   * Creates the state for a new group. Its initial level is the one that the node's topics have stored for the group's
   * event ID. Returns undefined if the event ID can't be rendered.
   */
  private newGroup(group: Group, subject: EventSubject): AlertState | undefined {
    const id = this.idOf(subject);
    if (id === undefined) return undefined;
    const inhibitors = this.node.inhibits.map(({ category, equalTags }) => {
      const tags = Object.fromEntries(equalTags.map((tag) => [tag, group.tags.get(tag) ?? '']));
      return this.context.environment.alerts.inhibitors.add(category, tags);
    });
    const state = new AlertState(this.node, inhibitors);
    this.states.set(group.number, state);
    const restored = this.restoredEvent(id);
    if (restored !== undefined && restored.level !== 'OK') {
      state.addEvent(levelRank(restored.level));
      state.expire(restored.timeNs);
      state.trigger(restored.timeNs);
    }
    return state;
  }

  /**
   * Returns an event's stored state, preferring the node's own (inline) topic over the one set with `.topic()`. If
   * their levels differ, the chosen state is copied to the other topic.
   */
  private restoredEvent(id: string): EventState | undefined {
    const { alerts } = this.context.environment;
    const { topic } = this.node;
    const inline = this.inlineTopic === '' ? undefined : alerts.eventState(this.inlineTopic, id);
    const named = topic === '' ? undefined : alerts.eventState(topic, id);
    if ((named?.level ?? 'OK') !== (inline?.level ?? 'OK')) {
      if (inline !== undefined && named !== undefined) alerts.updateEvent(topic, id, inline);
      else if (named !== undefined && this.inlineTopic !== '') alerts.updateEvent(this.inlineTopic, id, named);
    }
    return inline ?? named;
  }

  /** Finds the lowest and highest level in a batch that is not empty, and the first point with the highest level. */
  private levelsOfBatch(batch: Batch, current: LevelRank): { lowest: LevelRank; highest: LevelRank } & KeptPoint {
    let lowest: LevelRank = critical;
    let highest: LevelRank = -1;
    let worst: KeptPoint | undefined;
    for (const { rows, selected, count } of batch.parts()) {
      this.levels.begin(rows, selected, count);
      for (let i = 0; i < count; i++) {
        const row = selected[i] ?? 0;
        const level = this.levels.of(row, current, this.onLevelError);
        lowest = Math.min(lowest, level);
        if (level <= highest) continue;
        highest = level;
        worst = { rows, row };
      }
    }
    return { lowest, highest, ...present(worst, 'a point in the batch') };
  }

  /** Renders and publishes an event with the state's level. Undefined if a template failed, which stops the task. */
  private publish(state: AlertState, { subject, id, timeNs: at, rows, row, batch }: Occasion): EventMark | undefined {
    const fields = dataFields(rows, row);
    const shown = shownFields(rows, row, fields);
    const level = levelOfRank(state.level);
    const { durationNs } = state;
    const texts = this.templates.renderTexts(subject, { id, fields: shown, level, timeNs: at, durationNs });
    if (!texts.ok) {
      this.failure = texts.error;
      return undefined;
    }
    const { message, details } = texts.value;
    const { node, context } = this;
    const publication = (topic: string): Publication => ({
      topic,
      event: id,
      level,
      timeNs: at,
      durationNs,
      message,
      details,
      series: [batch === undefined ? pointSeries(rows, row, fields, subject.tags) : batchSeries(batch)],
      name: subject.name,
      group: subject.group,
      tags: subject.tags,
      fields,
      task: context.environment.taskId,
      category: node.category,
      recoverable: !node.hasNoRecoveries,
      stateChangesOnly: this.isStateChangesOnly,
      stateChangesIntervalNs: node.stateChangesIntervalNs,
      replay: context.environment.replay,
    });
    const mark: EventMark = { id, level, message, durationNs };
    this.handle(publication, mark, subject.tags);
    return mark;
  }

  private handle(
    publication: (topic: string) => Publication,
    mark: EventMark,
    tags: Readonly<Record<string, string>>,
  ): void {
    const { alerts } = this.context.environment;
    const topics = [this.inlineTopic, this.node.topic].filter((topic) => topic !== '');
    if (alerts.inhibitors.isInhibited(this.node.category, tags)) {
      this.ownStats.alerts_inhibited++;
      for (const topic of topics) alerts.inhibited(publication(topic));
      return;
    }
    this.ownStats.alerts_triggered++;
    this.ownStats[levelStats[mark.level]]++;
    this.logTriggered(mark);
    for (const topic of topics) {
      const published = alerts.publish(publication(topic));
      if (!published.ok) this.report('encountered error collecting event', published.error);
    }
  }

  /**
   * Logs a triggered alert. For a node with no topic, such as a global deadman, this line is the only record of the
   * event.
   */
  private logTriggered({ id, level, message }: EventMark): void {
    this.context.environment.log({
      level: 'debug',
      message: 'alert triggered',
      node: this.context.name,
      fields: [
        ['level', level],
        ['id', id],
        ['event_message', message],
      ],
    });
  }

  private removeInhibitors(state: AlertState): void {
    for (const inhibitor of state.inhibitors) this.context.environment.alerts.inhibitors.remove(inhibitor);
  }
}

/**
 * Lets an alert node take over the alerts that were open on another server. A group starts on its carried level, so an
 * alert that goes on does not page again, and one that has ended gets its OK.
 */
import { levelRank } from '../../../../alerts/model/level.ts';
import type { EventState } from '../../../../alerts/model/register.ts';
import { ofNoNode, type Publication } from '../../../../alerts/model/publication.ts';
import type { MachineContext } from '../../../engine/machine.ts';
import type { WaitingAlert, NodeTopics } from '../../../ports/attached-run.ts';
import type { CarriedPort } from '../../../ports/carried-port.ts';
import type { AlertState } from '../state/alert-state.ts';
import type { Evaluation } from '../state/evaluation.ts';
import { allTopicsOf, nodeIn } from '../definition/node-topics.ts';

export class CarriedLevels {
  private readonly context: MachineContext;
  private readonly port: CarriedPort;
  private readonly ofNode: NodeTopics;
  private readonly topics: readonly string[];
  /** The groups whose carried level the topics don't know yet. */
  private readonly pending = new WeakMap<AlertState, EventState>();

  constructor(context: MachineContext, port: CarriedPort, topics: NodeTopics) {
    this.context = context;
    this.port = port;
    this.ofNode = topics;
    this.topics = allTopicsOf(topics);
  }

  /** Call this for a new group. What its topics have heard on this member or its cluster wins. */
  begin(state: AlertState): void {
    const carried = this.topics
      .map((topic) => this.port.stateOf(topic, state.identity.id))
      .find((one) => one !== undefined);
    if (carried === undefined) return;
    // The old server has told the script's handlers of this level.
    if (state.level.current === levelRank(carried.level)) {
      for (const topic of state.published.owedTopics ?? [])
        this.context.environment.alerts.updateEvent(topic, state.identity.id, carried);
      state.published.settleOwed();
    }
    if (state.isOpen || this.topics.some((topic) => this.isOvertaken(topic, state.identity.id, carried)))
      return this.forget(state);
    state.adopt(carried);
    state.published.markAdopted();
    this.pending.set(state, carried);
  }

  /** Call this before an evaluation is taken. */
  settle(state: AlertState, evaluation: Evaluation): void {
    const carried = this.pending.get(state);
    if (carried === undefined) return;
    const isOutdated = this.port.isOutdated();
    const isCold = this.context.warmUp?.isCold(state.group.number, Number(evaluation.timeNs) / 1e9) === true;
    // A cold OK ends no alert (rule D32), so a later evaluation decides.
    if (isOutdated && evaluation.level === 0 && isCold) return;
    this.forget(state);
    if (isOutdated && evaluation.level !== 0) {
      state.adopt({ ...carried, level: 'OK' });
      state.published.endAdoption();
    } else for (const topic of this.topics) this.announce(topic, state, carried, evaluation);
  }

  /**
   * The alerts that no group has taken over, such as those of a host that is still down. Their topics don't get them,
   * because only data tells which group can end one. `listed` has the sets that other nodes have gone through.
   */
  *waiting(listed: Set<ReadonlySet<string>>): Generator<WaitingAlert> {
    const { inlineTopic, scriptTopic } = this.ofNode;
    for (const source of this.topics) {
      const events = this.port.eventsIn(source);
      if (listed.has(events)) continue;
      listed.add(events);
      const topics = source === inlineTopic && scriptTopic !== '' ? [scriptTopic, source] : [source];
      // Any task may have raised an alert of a named topic.
      const task = source === inlineTopic ? this.context.environment.taskId : '';
      for (const event of events) {
        const state = this.waitingState(source, event);
        if (state === undefined) continue;
        for (const topic of topics) yield { topic, event, task, state, clear: () => this.clear(event) };
      }
    }
  }

  private waitingState(source: string, event: string): EventState | undefined {
    const carried = this.port.stateOf(source, event);
    const newer = carried && this.topics.find((topic) => this.isOvertaken(topic, event, carried));
    if (newer === undefined) return carried;
    // Another member has ended it. It must not come back when the topic forgets that OK.
    if (this.context.environment.alerts.eventState(newer, event)?.level === 'OK') this.port.forget(source, event);
    return undefined;
  }

  /** Sends the OK that the old server's receivers are waiting for. */
  private clear(event: string): void {
    const { inlineTopic, scriptTopic } = this.ofNode;
    const task = this.port.stateOf(inlineTopic, event) === undefined ? '' : this.context.environment.taskId;
    const subject = { event, task, name: '', group: '', tags: {} };
    for (const topic of this.topics) {
      const carried = this.port.stateOf(topic === scriptTopic ? inlineTopic : topic, event);
      if (carried === undefined) continue;
      const message = `${event} is OK: it was cleared by hand`;
      this.publish('carried', { ...subject, topic }, carried);
      this.publish('cleared', { ...subject, topic }, { ...carried, level: 'OK', timeNs: carried.timeNs + 1n, message });
      this.port.forget(topic, event);
    }
  }

  /** Gives the topic the level without telling anybody. It then shows the alert, and `changed()` is right. */
  private announce(topic: string, state: AlertState, carried: EventState, { name, tags, eventNs }: Evaluation): void {
    if (this.isOvertaken(topic, state.identity.id, carried)) return;
    const task = this.context.environment.taskId;
    const timeNs = carried.timeNs < eventNs ? carried.timeNs : eventNs - 1n;
    const subject = { topic, event: state.identity.id, task, name, group: state.group.id, tags: tags.toRecord() };
    this.publish('carried', subject, { ...carried, timeNs });
  }

  private publish(
    kind: 'carried' | 'cleared',
    subject: Pick<Publication, 'topic' | 'event' | 'task' | 'name' | 'group' | 'tags'>,
    state: EventState,
  ): void {
    const { alerts, log } = this.context.environment;
    const published = alerts.publish({
      ...ofNoNode,
      ...state,
      ...subject,
      kind,
      placeNs: state.timeNs,
      series: [{ name: subject.name, tags: subject.tags, columns: ['time'], values: [[state.timeNs]] }],
      fields: {},
      node: nodeIn(subject.topic, this.ofNode),
      recoverable: true,
      stateChangesOnly: false,
      isStateOnly: kind === 'carried',
      isCleared: kind === 'cleared',
    });
    if (published.ok) return;
    log({
      level: 'error',
      message: 'failed to carry an alert',
      node: this.context.name,
      fields: [['err', published.error]],
    });
  }

  private isOvertaken(topic: string, id: string, carried: EventState): boolean {
    const known = this.context.environment.alerts.eventState(topic, id);
    return known !== undefined && known.timeNs >= carried.timeNs;
  }

  private forget(state: AlertState): void {
    this.pending.delete(state);
    for (const topic of this.topics) this.port.forget(topic, state.identity.id);
  }
}

/** Makes an accepted evaluation the group's level, and publishes its event or holds it back. */
import { levelRank } from '../../../../alerts/model/level.ts';
import type { InhibitingAlert, Level, NodeKind, Publication } from '../../../../alerts/model/publication.ts';
import type { HeldJudgement } from '../../../ports/attached-run.ts';
import { headOf } from '../cluster/heads.ts';
import type { AlertScope } from '../definition/alert-scope.ts';
import { allTopicsOf, nodeIn } from '../definition/node-topics.ts';
import { formerNumbers } from '../groups/other-nodes.ts';
import type { AlertState } from '../state/alert-state.ts';
import type { Evaluation } from '../state/evaluation.ts';
import type { EventMark } from './event-marks.ts';
import { findReasons, isMeantFor, isNoNews, kindOf } from './event-reasons.ts';
import type { EventOrder, EventRenderer } from './event-renderer.ts';

const levelStats = {
  OK: 'oks_triggered',
  INFO: 'infos_triggered',
  WARNING: 'warns_triggered',
  CRITICAL: 'crits_triggered',
} as const;

/** Where an evaluation's event goes in the order of its source (rule D16). */
export interface Placement {
  readonly placeNs: bigint;
  /** True if the shared topic was last told another level, so that there is an event in any case. */
  readonly differsFromHead: boolean;
}

export class AlertEvents {
  readonly stats = {
    alerts_triggered: 0,
    alerts_inhibited: 0,
    oks_triggered: 0,
    infos_triggered: 0,
    warns_triggered: 0,
    crits_triggered: 0,
  };
  readonly #scope: AlertScope;
  readonly #renderer: EventRenderer;
  readonly #allTopics: readonly string[];

  constructor(scope: AlertScope, renderer: EventRenderer) {
    this.#scope = scope;
    this.#renderer = renderer;
    this.#allTopics = allTopicsOf(scope.topics);
  }

  /** Returns the event if the point or batch is passed on, which is when Kapacitor 1.5.4 has an event. */
  accept(state: AlertState, evaluation: Evaluation, { placeNs, differsFromHead }: Placement): EventMark | undefined {
    const { context, topics, traits } = this.#scope;
    if (evaluation.isAgain !== true) state.level.step(evaluation.level);

    const reasons = findReasons(state, evaluation, differsFromHead, traits);
    if (reasons === undefined) return undefined;

    // An event that is due counts even if it is held back. Any other counts only once it is published.
    if (reasons.isDue) state.trigger(evaluation.eventNs, placeNs);

    const formerId = state.identity.id;
    const named = this.#renderer.name(state, evaluation);
    const kind = kindOf(state, evaluation, reasons, traits);
    const order = this.#orderOf(state, kind, placeNs, formerId);

    const inhibitor = context.environment.alerts.inhibitors.find(traits.category, named.subject.tags);
    if (inhibitor !== undefined || isNoNews(state, traits)) {
      if (!reasons.isDue) return undefined;
      return this.#holdBack(state, this.#renderer.render(state, evaluation, named, order), inhibitor);
    }

    if (!reasons.isDue) state.trigger(evaluation.eventNs, placeNs);

    const publication = this.#renderer.render(state, evaluation, named, order);
    const receivingTopics = this.#allTopics.filter((topic) => isMeantFor(topic, reasons, topics));
    this.#publish(state, publication, receivingTopics);
    return reasons.isDue && !publication.isStateOnly ? markOf(publication) : undefined;
  }

  /**
   * An ID may have a tag that changes with the fault, so that the OK has gone to another ID. A change back to the first
   * one finds its own level as the head. It goes as a repeat, or the owners would drop it as no change.
   */
  #orderOf(state: AlertState, kind: NodeKind, placeNs: bigint, formerId: string): EventOrder {
    const { sentNs } = state.published;
    if (kind === 'change' && state.identity.id !== formerId && this.#hasHeadOnLevel(state))
      return { placeNs, kind: 'repeat', afterNs: sentNs > 0n ? sentNs : placeNs - 1n };

    return { placeNs, kind, afterNs: kind === 'repeat' && sentNs > 0n ? sentNs : 0n };
  }

  #hasHeadOnLevel(state: AlertState): boolean {
    const { live } = this.#scope.context.environment;
    const head = live && headOf({ ...this.#scope, live }, state);
    return head !== undefined && levelRank(head.level) === state.level.current;
  }

  /** Makes this node the source of a level that the handlers already have. Nobody is told. */
  claim(state: AlertState, evaluation: Evaluation, placeNs: bigint): void {
    // It lies just before the evaluation, which may have an event of its own.
    const order = { placeNs: placeNs - 1n, kind: 'carried', afterNs: 0n } as const;
    const rendered = this.#renderer.render(state, evaluation, this.#renderer.name(state, evaluation), order);

    const timeNs = rendered.timeNs - 1n;
    const durationNs = state.level.durationAt(timeNs);
    this.#send(
      { ...rendered, timeNs, durationNs, isStateOnly: true, stateChangesOnly: false },
      this.#scope.topics.topic,
    );
  }

  /**
   * Judges an event whose silence has ended. `lastNotified` is the level that its handlers were last told. If the event must
   * stay quiet, the node owes them its level, and publishes that once nothing inhibits it.
   */
  judgeHeld(state: AlertState | undefined, { level, tags, placeNs }: Publication, lastNotified: Level): HeldJudgement {
    const { context, traits } = this.#scope;
    const by = context.environment.alerts.inhibitors.find(traits.category, tags);
    const isOwnLevel = state?.level.current === levelRank(level);

    // Another member has held it, from data that this one lacks.
    if (state === undefined || (placeNs > state.published.placeNs && !isOwnLevel))
      return { verdict: by === undefined ? 'send' : 'inhibited', by };

    const isSent = by === undefined && isOwnLevel;
    state.published.noteRelease(levelRank(isSent ? level : lastNotified), !isSent);
    context.memory?.saveNow(state.group.number);
    return { verdict: isSent ? 'send' : 'inhibited', by };
  }

  #holdBack(state: AlertState, publication: Publication, by: InhibitingAlert | undefined): EventMark | undefined {
    const { memory, environment } = this.#scope.context;
    state.published.noteInhibited();
    if (state.level.hasChanged) memory?.saveNow(state.group.number);

    for (const topic of this.#allTopics) environment.alerts.inhibited(this.#addressed(publication, topic), by);
    if (publication.isStateOnly) return undefined;

    this.stats.alerts_inhibited++;
    return markOf(publication);
  }

  #publish(state: AlertState, publication: Publication, receivingTopics: readonly string[]): void {
    const { context, topics, traits } = this.#scope;
    const { published, level, group } = state;

    // The interval of `stateChangesOnly` counts from the last event, so each one is worth saving.
    const isNews = level.current !== published.sent || published.wasInhibited || traits.repeatEveryNs !== 0n;
    // A shared topic that doesn't get this event must not seem to lag behind it.
    const isAside = published.owedTopics !== undefined && !receivingTopics.includes(topics.topic);
    state.noteSent(isAside ? published.sentNs : publication.placeNs);
    published.settleOwed();

    if (!isNews) this.#saveRepeat(group.number, publication);
    if (!publication.isStateOnly) this.#count(publication);

    // The state is saved with the event for the last topic, so that a crash before it leaves the event owed.
    for (const topic of receivingTopics.slice(0, -1)) this.#send(publication, topic);
    if (isNews) context.memory?.saveNow(group.number);
    for (const topic of receivingTopics.slice(-1)) this.#send(publication, topic);
    if (publication.level === 'OK') this.#closeFormerRecords(state, publication);
  }

  /** An edit may have renumbered the node since it has raised the alert. Nobody is told a second time. */
  #closeFormerRecords(state: AlertState, ok: Publication): void {
    const { topic } = this.#scope.topics;
    for (const node of formerNumbers(this.#scope, state)) this.#send({ ...ok, topic, node, isStateOnly: true }, topic);
  }

  #saveRepeat(group: number, { placeNs, timeNs }: Publication): void {
    const { memory } = this.#scope.context;
    if (placeNs > timeNs) memory?.touch(group);
    memory?.noteRepeat(group);
  }

  #send(publication: Publication, topic: string): void {
    const published = this.#scope.context.environment.alerts.publish(this.#addressed(publication, topic));
    if (!published.ok) this.#scope.report('encountered error collecting event', published.error);
  }

  #addressed(publication: Publication, topic: string): Publication {
    if (topic === publication.topic) return publication;
    return { ...publication, topic, node: nodeIn(topic, this.#scope.topics) };
  }

  /** For a node with no topic, such as a global deadman, the line in the log is the only record of the event. */
  #count({ event, level, message }: Publication): void {
    const { environment, name } = this.#scope.context;
    this.stats.alerts_triggered++;
    this.stats[levelStats[level]]++;
    environment.log({
      level: 'debug',
      message: 'alert triggered',
      node: name,
      fields: [
        ['level', level],
        ['id', event],
        ['event_message', message],
      ],
    });
  }
}

function markOf({ event, level, message, durationNs }: Publication): EventMark {
  return { id: event, level, message, durationNs };
}

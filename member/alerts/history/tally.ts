/**
 * Collects the steps that a summary of the history is made from, by rule and alert. Steps may come in any order and any
 * number of times, because several members have the same ones. `incidents.ts` then counts them.
 *
 * A million changes must fit, so each is a few numbers in one array, and points to the previous one of its alert.
 */
import { shownTopic, taskOfTopic } from '../../base/rules/script-topic.ts';
import { numbersPerStep, traits, type StoredSteps } from './steps.ts';

/** A task's alerts are one rule, whichever topics they go to. Those that a handler makes have only their topic. */
export type Rule = { readonly task: string; readonly topic: string };

export interface RuleTally extends Rule {
  /** Where the last step of each alert is, by the alert's ID. */
  readonly lastSteps: Map<string, number>;
  /** When somebody acknowledged each alert. */
  readonly acknowledgedMs: Map<string, number[]>;
}

/** What a summary needs of one note about a change. */
export interface Step {
  readonly ms: number;
  /** The place in two parts, because it is too long for one number. */
  readonly placeMs: number;
  readonly placeRestNs: number;
  /** A number for its topic and its member. It is negative if that member keeps the alert for itself. */
  readonly lane: number;
  /** Of `traits`. */
  readonly traits: number;
  /** Negative if the note doesn't say. */
  readonly lastedMs: number;
  /** The value of the tag that the summary is by. Empty if there is none. */
  readonly value: string;
}

/**
 * A step takes this many numbers: the position of its alert's previous step or -1, and then the fields of `Step` in
 * their order.
 */
const stepLength = 8;

/** Which steps count. Those after `untilMs` are kept too, because they tell how long an incident has lasted. */
export interface Choice {
  readonly fromMs: number;
  readonly untilMs: number;
  /** Null for all alerts. */
  readonly isWanted: ((alert: Rule & { readonly id: string }) => boolean) | null;
}

export class Tally {
  /** The rules of tasks, by the task's ID. */
  readonly #tasks = new Map<string, RuleTally>();
  /** The rules of alerts without a task, by their topic. */
  readonly #topics = new Map<string, RuleTally>();
  /** The numbers of `Step.lane`, by member and then by topic. */
  readonly #lanes = new Map<string, Map<string, number>>();
  readonly choice: Choice;
  /** The tag values that steps refer to by position. `#valueNumbers` is the reverse. */
  readonly #values = [''];
  readonly #valueNumbers = new Map([['', 0]]);
  /** The lanes of the handlers in a script: those that the members share, and those that each runs for itself. */
  readonly scriptLanes = { shared: new Set<number>(), own: new Set<number>() };
  /** How many lanes have got a number. */
  #laneCount = 0;
  /** All steps, each as `stepLength` numbers. */
  #numbers = new Float64Array(1_024 * stepLength);
  /** How much of `#numbers` is in use. */
  #end = 0;

  constructor(choice: Choice) {
    this.choice = choice;
  }

  /** Adds the steps of one block, as far as the `choice` wants them. */
  take({ sources, ids, numbers: given, values }: StoredSteps): void {
    const { fromMs, untilMs, isWanted } = this.choice;
    const known = sources.map(([task, topic, member]) => ({
      task,
      topic,
      rule: this.#ruleOf(task, topic),
      lane: this.#laneOf(member, topic),
    }));

    const numbers = this.#withRoomFor(ids.length);
    let ms = 0;
    let placeMs = 0;

    for (let index = 0, from = 0; index < ids.length; index++, from += numbersPerStep) {
      const id = ids[index] ?? '';
      const source = known[given[from] ?? 0];
      const own = given[from + 1] ?? 0;

      ms += given[from + 2] ?? 0;
      placeMs += given[from + 3] ?? 0;
      if (source === undefined || ms < fromMs) continue;
      if (isWanted?.({ task: source.task, topic: source.topic, id }) === false) continue;

      const { lastSteps, acknowledgedMs } = source.rule;
      if (own === traits.isAcknowledgement) {
        if (ms < untilMs && acknowledgedMs.get(id)?.push(ms) === undefined) acknowledgedMs.set(id, [ms]);
        continue;
      }

      const at = this.#end;
      numbers[at] = lastSteps.get(id) ?? -1;
      numbers[at + 1] = ms;
      numbers[at + 2] = placeMs;
      numbers[at + 3] = given[from + 4] ?? 0;
      numbers[at + 4] = source.lane;
      numbers[at + 5] = own;
      numbers[at + 6] = given[from + 5] ?? -1;
      numbers[at + 7] = values === undefined ? 0 : this.#numberOf(values[index] ?? '');
      lastSteps.set(id, at);
      this.#end += stepLength;
    }
  }

  rules(): readonly RuleTally[] {
    return [...this.#tasks.values(), ...this.#topics.values()].filter(({ lastSteps }) => lastSteps.size > 0);
  }

  /** The steps of one alert, in the order in which they were taken. */
  stepsUpTo(last: number): Step[] {
    const steps: Step[] = [];
    const read = (at: number): number => this.#numbers[at] ?? 0;
    for (let at = last; at >= 0; at = read(at))
      steps.push({
        ms: read(at + 1),
        placeMs: read(at + 2),
        placeRestNs: read(at + 3),
        lane: read(at + 4),
        traits: read(at + 5),
        lastedMs: read(at + 6),
        value: this.#values[read(at + 7)] ?? '',
      });

    return steps.reverse();
  }

  #numberOf(value: string): number {
    const known = this.#valueNumbers.get(value);
    if (known !== undefined) return known;
    this.#valueNumbers.set(value, this.#values.length);
    return this.#values.push(value) - 1;
  }

  #withRoomFor(steps: number): Float64Array {
    const needed = this.#end + steps * stepLength;
    if (needed <= this.#numbers.length) return this.#numbers;

    const grown = new Float64Array(2 * needed);
    grown.set(this.#numbers);
    this.#numbers = grown;
    return grown;
  }

  #ruleOf(task: string, topic: string): RuleTally {
    const rules = task === '' ? this.#topics : this.#tasks;
    const known = rules.get(task || topic);
    if (known !== undefined) return known;

    const rule = { task, topic: task === '' ? topic : '', lastSteps: new Map(), acknowledgedMs: new Map() };
    rules.set(task || topic, rule);
    return rule;
  }

  #laneOf(member: string, topic: string): number {
    const known = this.#lanes.get(member)?.get(topic);
    if (known !== undefined) return known;

    this.#laneCount++;
    const lane = member === '' ? this.#laneCount : -this.#laneCount;
    this.#lanes.set(member, (this.#lanes.get(member) ?? new Map<string, number>()).set(topic, lane));
    if (taskOfTopic(shownTopic(topic)) !== undefined)
      this.scriptLanes[topic.startsWith('script:') ? 'shared' : 'own'].add(lane);
    return lane;
  }
}

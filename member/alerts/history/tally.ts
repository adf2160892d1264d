/**
 * Collects the notes that a summary is made from, in any order and any number of times. A million changes must fit, so
 * each is a few numbers in one array, and points to the previous one of its alert.
 */
import type { Change, Note } from './notes.ts';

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
}

export const traits = { opens: 1, ends: 2, isCritical: 4, isHeld: 8, isSent: 16 } as const;

const stepLength = 7;

export class Tally {
  readonly #tasks = new Map<string, RuleTally>();
  readonly #topics = new Map<string, RuleTally>();
  /** By member, and then by topic. */
  readonly #lanes = new Map<string, Map<string, number>>();
  readonly #forwardingKinds: ReadonlySet<string>;
  #laneCount = 0;
  #numbers = new Float64Array(1_024 * stepLength);
  #end = 0;

  /** A handler of one of the `forwardingKinds` tells nobody. */
  constructor(forwardingKinds: ReadonlySet<string>) {
    this.#forwardingKinds = forwardingKinds;
  }

  take(note: Note): void {
    if (note.kind === 'change') return this.#takeChange(note);
    if (note.kind !== 'acknowledged') return;
    const { acknowledgedMs } = this.#ruleOf(note.match);
    if (acknowledgedMs.get(note.match.id)?.push(note.ms) === undefined) acknowledgedMs.set(note.match.id, [note.ms]);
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
      });
    return steps.reverse();
  }

  #takeChange(change: Change): void {
    if (this.#end === this.#numbers.length) {
      const grown = new Float64Array(2 * this.#end);
      grown.set(this.#numbers);
      this.#numbers = grown;
    }
    const [numbers, at, { lastSteps }] = [this.#numbers, this.#end, this.#ruleOf(change)];
    numbers[at] = lastSteps.get(change.event) ?? -1;
    numbers[at + 1] = change.ms;
    numbers[at + 2] = Number(change.placeNs.slice(0, -6)) || 0;
    numbers[at + 3] = Number(change.placeNs.slice(-6));
    numbers[at + 4] = this.#laneOf(change);
    numbers[at + 5] = this.#traitsOf(change);
    numbers[at + 6] = change.lastedMs ?? -1;
    lastSteps.set(change.event, at);
    this.#end += stepLength;
  }

  #traitsOf({ level, previous, isHeld, results }: Change): number {
    const isSent = results.some(({ outcome, kind }) => outcome === 'accepted' && !this.#forwardingKinds.has(kind));
    return (
      (level === 'OK' ? traits.ends : previous === 'OK' ? traits.opens : 0) |
      (level === 'CRITICAL' ? traits.isCritical : 0) |
      (isHeld ? traits.isHeld : 0) |
      (isSent ? traits.isSent : 0)
    );
  }

  #ruleOf({ task, topic }: Rule): RuleTally {
    const rules = task === '' ? this.#topics : this.#tasks;
    const known = rules.get(task || topic);
    if (known !== undefined) return known;
    const rule = { task, topic: task === '' ? topic : '', lastSteps: new Map(), acknowledgedMs: new Map() };
    rules.set(task || topic, rule);
    return rule;
  }

  #laneOf({ member, topic }: Change): number {
    const known = this.#lanes.get(member)?.get(topic);
    if (known !== undefined) return known;
    const lane = member === '' ? ++this.#laneCount : -++this.#laneCount;
    this.#lanes.set(member, (this.#lanes.get(member) ?? new Map<string, number>()).set(topic, lane));
    return lane;
  }
}

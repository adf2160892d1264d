/**
 * The list behind `.inhibit()` and `.category()`: while one alert is open, it suppresses a category of others with the
 * same tags. Alert nodes add their inhibitors, and look here before they publish.
 *
 * Each member decides for itself what is inhibited. While it has no data of the inhibiting alert, or only older data,
 * it goes by what the others have published in that alert's topic. A stale alert (rule D35) inhibits nothing.
 *
 * A task gets a write after the tasks that inhibit it, so one write can both open an alert and hold back what it
 * inhibits. Of tasks that inhibit each other, the same one goes first on every member.
 */
import { ownOf } from '../../base/values/own-members.ts';
import type { InhibitingAlert } from '../model/publication.ts';

/**
 * Suppresses a category of alerts for certain tags (`.inhibit`, `.category`). Each member keeps one list of inhibitors
 * for all its tasks, and never stores the list or sends it to peers. Inhibiting an event only stops this member from
 * publishing it. If another member raises the same event and does not inhibit it, the event is still handled (rule
 * D23).
 */
export interface Inhibitor {
  readonly category: string;
  /** The alert that does the inhibiting. */
  readonly alert: InhibitingAlert;
  /**
   * The tag values that an event must have to be suppressed. They come from the group whose alert does the inhibiting.
   * If that group lacks a tag, the value is an empty string, as in Kapacitor 1.5.4.
   */
  readonly tags: Readonly<Record<string, string>>;
  /** Whether that alert is open, and not stale. */
  readonly isActive: () => boolean;
  /** The place of that alert's last event on this member. */
  readonly lastEventNs?: (() => bigint) | undefined;
}

export class Inhibitors {
  /** No set is empty. */
  readonly #byCategory = new Map<string, Set<Inhibitor>>();

  /** For each `.inhibit` call, an alert node creates one inhibitor per group. */
  add(inhibitor: Inhibitor): Inhibitor {
    const { category } = inhibitor;
    const known = this.#byCategory.get(category);
    if (known === undefined) this.#byCategory.set(category, new Set([inhibitor]));
    else known.add(inhibitor);

    return inhibitor;
  }

  remove(inhibitor: Inhibitor): void {
    const known = this.#byCategory.get(inhibitor.category);
    known?.delete(inhibitor);
    if (known?.size === 0) this.#byCategory.delete(inhibitor.category);
  }

  /**
   * The alert of an active inhibitor for this category whose tags all match the event's. With `sinceNs`, one that has
   * ended since then counts too.
   */
  find(category: string, tags: Readonly<Record<string, string>>, sinceNs?: bigint): InhibitingAlert | undefined {
    const known = this.#byCategory.get(category);
    if (known === undefined) return undefined;

    for (const inhibitor of known) {
      const { isActive, lastEventNs } = inhibitor;
      if (
        (isActive() || (sinceNs !== undefined && lastEventNs !== undefined && lastEventNs() >= sinceNs)) &&
        Object.entries(inhibitor.tags).every(([name, value]) => (ownOf(tags, name) ?? '') === value)
      )
        return inhibitor.alert;
    }

    return undefined;
  }
}

/**
 * Compares one of a member's alert services with its entry in the cluster's table (rule D48). The result says whether
 * the entry must be applied, or why it can't be. `ServiceFollower` asks about every service after each change.
 */
import { isSameJson } from '../../base/values/sorted-json.ts';
import type { TableEntry } from '../../cluster/table-entry.ts';
import type { ConfigState, Override } from '../../config/overrides/config-overrides.ts';
import {
  isSharedSection,
  lacksElement,
  parseSharedOverride,
  sharedOptions,
  type SharedOverride,
} from '../../config/overrides/shared-overrides.ts';
import type { MemberConfig } from '../../config/schema.ts';
import { isChangedSince, planServiceTaking, type ServiceTaking, type TakenService } from './plan-service-taking.ts';
import type { ServiceFinding } from './service-warnings.ts';

/** What the cluster and this member's store say about one service, such as the Slack workspace `ops`. */
interface Element {
  readonly membership: string;
  /** Such as `slack/ops`. */
  readonly key: string;
  /** Undefined if the table has none. */
  readonly entry: TableEntry | undefined;
  /** The last entry that this member has taken. Undefined if there was none. */
  readonly last: TakenService | undefined;
}

/** Both fields are missing if the member has just what the table says. */
interface Review {
  /** Set if the member has yet to apply the entry. */
  readonly taking?: ServiceTaking;
  /** Set if the element differs from the table in a way that applying the entry can't mend. */
  readonly finding?: ServiceFinding | undefined;
}

/** A result, with the inputs that it was computed from. */
interface CachedReview {
  readonly element: Element;
  readonly base: MemberConfig;
  readonly held: Override | undefined;
  readonly review: Review;
}

/** Keeps each result until one of its inputs is replaced, so that a save doesn't parse and compare all other services. */
export class ServiceReviews {
  readonly #cache = new Map<string, CachedReview>();

  of(state: ConfigState, element: Element): Review {
    const held = state.overrides.get(element.key);
    const cached = this.#cache.get(element.key);
    const isCurrent = cached?.base === state.base && cached.held === held && isSameElement(cached.element, element);
    if (isCurrent) return cached.review;

    const review = reviewElement(state, element);
    this.#cache.set(element.key, { element, base: state.base, held, review });
    return review;
  }
}

function isSameElement(a: Element, b: Element): boolean {
  return a.entry === b.entry && a.last === b.last && a.membership === b.membership;
}

function reviewElement(state: ConfigState, { membership, key, entry, last }: Element): Review {
  const { base } = state;
  const held = state.overrides.get(key);
  if (entry === undefined) return { finding: findUnshared(base, held, undefined) };

  const shared = parseSharedOverride(key, entry.save?.row ?? '');
  if (shared === undefined) return { finding: 'unreadable' };
  if (!isSharedSection(base, shared.section)) return {};
  if (lacksElement(base, held, shared)) return { finding: 'not-in-file' };

  const taking = planServiceTaking(state, { membership, key, entry, shared }, last);
  const differs = !isSameJson(taking.next, held);
  if (differs && isChangedSince(entry, last)) return { finding: 'changed-here' };

  const finding = findUnshared(base, held, shared);
  return differs || !isSameJson(taking.taken, last) ? { taking, finding } : { finding };
}

/** Whether the member has set options that the entry lacks. */
function findUnshared(
  base: MemberConfig,
  held: Override | undefined,
  shared: SharedOverride | undefined,
): 'unshared' | undefined {
  if (held === undefined || !isSharedSection(base, held.section)) return undefined;

  const names = Object.keys(sharedOptions(base, held));
  return names.every((name) => Object.hasOwn(shared?.options ?? {}, name)) ? undefined : 'unshared';
}

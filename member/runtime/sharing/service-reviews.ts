/** Compares each of a member's alert services with its entry in the cluster's table (rule D48). */
import { isSameJson } from '../../base/sorted-json.ts';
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

/** What the cluster and this member's store say about one element. */
interface Element {
  readonly membership: string;
  readonly key: string;
  readonly entry: TableEntry | undefined;
  readonly last: TakenService | undefined;
}

interface Review {
  /** Set if the member has yet to apply the entry. */
  readonly taking?: ServiceTaking;
  /** Set if the element differs from the table in a way that applying the entry can't mend. */
  readonly finding?: ServiceFinding | undefined;
}

interface KeptReview {
  readonly element: Element;
  readonly base: MemberConfig;
  readonly held: Override | undefined;
  readonly review: Review;
}

/** Keeps each result until one of its inputs is replaced, so that a save doesn't parse and compare all other services. */
export class ServiceReviews {
  readonly #kept = new Map<string, KeptReview>();

  of(state: ConfigState, element: Element): Review {
    const held = state.overrides.get(element.key);
    const kept = this.#kept.get(element.key);
    const isCurrent = kept?.base === state.base && kept.held === held && isSameElement(kept.element, element);
    if (isCurrent) return kept.review;

    const review = reviewElement(state, element);
    this.#kept.set(element.key, { element, base: state.base, held, review });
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

function findUnshared(
  base: MemberConfig,
  held: Override | undefined,
  shared: SharedOverride | undefined,
): 'unshared' | undefined {
  if (held === undefined || !isSharedSection(base, held.section)) return undefined;

  const names = Object.keys(sharedOptions(base, held));
  return names.every((name) => Object.hasOwn(shared?.options ?? {}, name)) ? undefined : 'unshared';
}

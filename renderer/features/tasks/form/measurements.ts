/** What a rule's form knows about a measurement, and what it proposes for it. This module has no side effects. */
import type { StoredMeasurement } from '../../../../electron/contract/requests.ts';
import { withField, type Rule } from '../../../shared/rules/rule.ts';

export interface KnownMeasurement {
  readonly db: string;
  readonly rp: string;
  readonly name: string;
  readonly points: number;
  /** True if points come so rarely that a window would wait long for the next one. */
  readonly isSparse: boolean;
  /** The names of the numeric fields. Those that occur in the most points come first. */
  readonly fields: readonly string[];
  /** The fields that have kept rising, and have never fallen. */
  readonly counters: readonly string[];
  /** All values for each tag, keyed by tag name. */
  readonly tags: ReadonlyMap<string, readonly string[]>;
}

/** Adds the measurements of which only the names are known. */
export function withStored(
  read: readonly KnownMeasurement[],
  stored: readonly StoredMeasurement[],
): readonly KnownMeasurement[] {
  const unread = stored
    .filter(({ db, rp, name }) => !read.some((other) => other.db === db && other.rp === rp && other.name === name))
    .map(({ fields, tags, ...place }) => ({
      ...place,
      points: 0,
      isSparse: false,
      fields: fields.filter(({ type }) => type === 'float' || type === 'int').map(({ name }) => name),
      counters: [],
      tags: new Map(tags.map((tag) => [tag, []])),
    }));
  return [...read, ...unread];
}

/** Undefined if the rule's measurement has not arrived. */
export function measurementOf(rule: Rule, known: readonly KnownMeasurement[]): KnownMeasurement | undefined {
  return known.find(({ name, db, rp }) => name === rule.measurement && db === rule.db && rp === rule.rp);
}

/** Matches the name of a field that holds a duration. */
const latency = /latency|duration|elapsed|response_?time|(^|_)([mun]s|millis|micros|nanos|secs?|seconds|took|rtt)$/i;
/** A tag with more values names users or requests, which nobody wants one alert each for. */
const mostGroups = 50;
/** The fields that people usually alert on, and the tags that they group by. The most likely come first. */
const usualFields = [latency, /error|fail/i];
const usualTags = [/endpoint|route|handler|operation|^ur[il]$/i, /^host$/, /^path$/];

/**
 * The rule for another measurement. The old filter and grouping are replaced, because they may use tags that the new
 * measurement doesn't have.
 */
export function withMeasurement(rule: Rule, measurement: KnownMeasurement): Rule {
  const totalTag = findTotalTag(measurement);
  const groupTag = proposeGroupTag([...measurement.tags].filter(([tag]) => tag !== totalTag));
  const field = likeliest(measurement.fields, usualFields) ?? '';

  // Testing each point may have been proposed for the old measurement, so the proposal starts from the mean again.
  const windowedRule: Rule = rule.take === 'point' ? { ...rule, take: 'mean' } : rule;

  return {
    ...withField(rule, field),
    take: takeFor(windowedRule, field, measurement),
    whole: '',
    isCounter: measurement.counters.includes(field),
    db: measurement.db,
    rp: measurement.rp,
    measurement: measurement.name,
    only: totalTag === undefined ? null : { tag: totalTag, value: 'cpu-total' },
    each: groupTag === undefined ? [] : [groupTag],
  };
}

/** Telegraf reports each CPU core separately, plus a total for all cores, which it tags `cpu-total`. */
function findTotalTag({ name, tags }: KnownMeasurement): string | undefined {
  for (const [tag, values] of tags) {
    const areValuesUnread = values.length === 0;
    const hasTotal = areValuesUnread
      ? tag === 'cpu' && name === 'cpu'
      : values.length > 1 && values.includes('cpu-total');
    if (hasTotal) return tag;
  }

  return undefined;
}

/** The tag to have one alert for each value of: a usual one, or else the one with the most values. */
function proposeGroupTag(tags: readonly (readonly [tag: string, values: readonly string[]])[]): string | undefined {
  // A tag with a single value, such as the host of a developer's application, tells no alerts apart.
  const varying = tags.filter(([, values]) => values.length !== 1);
  const usefulGroups = ({ length }: readonly string[]): number => (length > mostGroups ? 0 : length);
  const ranked = (varying.length > 0 ? varying : tags).toSorted(([, a], [, b]) => usefulGroups(b) - usefulGroups(a));

  const names = ranked.map(([tag]) => tag);
  return likeliest(names, usualTags);
}

/** The name that matches the earliest pattern, or else the first name. */
function likeliest(names: readonly string[], patterns: readonly RegExp[]): string | undefined {
  const matching = patterns.flatMap((pattern) => names.filter((name) => pattern.test(name)));
  return matching[0] ?? names[0];
}

/** The sets of tags to offer for one alert each: none, each tag, each two that tell series apart, and all of those. */
export function groupingsOf({ tags }: KnownMeasurement): readonly (readonly string[])[] {
  const names = [...tags.keys()];
  const others = names.filter((tag) => tag !== 'host');

  // A tag with a single value tells no series apart. Just two tags are offered as a pair all the same.
  const varying = others.filter((tag) => others.length === 2 || tags.get(tag)?.length !== 1);

  // A host has several disks or interfaces, so each tag is offered together with it.
  const host = tags.has('host') ? ['host'] : [];
  const hostPairs = tags.has('host') ? others.map((tag) => ['host', tag]) : [];
  const otherPairs = varying.flatMap((first, at) => varying.slice(at + 1).map((second) => [first, second]));
  const combined = [...host, ...varying];

  const groupings = [[], ...names.map((tag) => [tag]), ...hostPairs, ...otherPairs];
  if (combined.length > 2) groupings.push(combined);
  return groupings;
}

/** The calculation to propose for a field. A mean hides the slow requests, and says nothing about a running total. */
export function takeFor(
  { kind, take, isCounter }: Rule,
  field: string,
  measurement: KnownMeasurement | undefined,
): Rule['take'] {
  // Any other calculation is the user's own choice, and stays.
  const isProposed = take === 'mean' || (take === 'rate' && isCounter);
  if (!isProposed || measurement === undefined) return take;
  if (measurement.isSparse && kind === 'threshold') return 'point';
  if (measurement.counters.includes(field)) return 'rate';
  return latency.test(field) ? 'p99' : 'mean';
}

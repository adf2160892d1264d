/** Says which rules and hosts a maintenance window selects, and what looks wrong with that (project-files.md#maintenance-windows). */
import { pattern, type Match } from '../../../../member/alerts/matchers/matching.ts';
import { tagTermsOf, type TagTerm } from '../../../../member/alerts/matchers/tag-terms.ts';
import type { ReachJob, WindowFinding } from '../../../contract/jobs/trial.ts';
import { fewNames } from '../../../../member/base/text/few-names.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { ownOf } from '../../../../member/base/values/own-members.ts';
import { nearest } from '../../../../member/base/text/nearest.ts';
import { possibleAlerts, unknownText, type PossibleAlert } from './possible-alerts.ts';
import type { RecentPoints } from './recent-points.ts';

type Alerts = readonly PossibleAlert[];

const mostNamed = 20;

export async function windowReach(
  job: ReachJob,
  recent: RecentPoints | undefined,
): Promise<readonly (readonly WindowFinding[])[]> {
  const { alerts, failure } = await possibleAlerts(job, recent);
  return job.windows.map((match) => {
    const terms = tagTermsOf(match);
    const scope = alerts.filter((one) =>
      scopes.every((key) => textsOf(one, key).some((text) => mayFit(match[key], text))),
    );
    const selected = scope.filter((one) => hasTags(one, terms));
    const foreign = job.foreignTasks.filter((task) => mayFit(match.task, task));
    const misses = missesOf(match, alerts, scope, selected);
    const isUnproven = foreign.length > 0 || (failure !== undefined && selected.length > 0);
    return [
      ...reachOf(selected, terms, failure),
      ...(foreign.length === 0
        ? []
        : [{ text: `It may also select tasks that have no file here: ${named(foreign)}.` }]),
      ...misses.map((text) => ({ text, rule: 'selects-nothing', isUnproven }) as const),
      ...(misses.length > 0 ? [] : lackingTags(scope, terms)),
      ...widthOf(match, alerts, selected),
    ];
  });
}

const scopes = ['task', 'topic', 'id'] as const;
const textsOf = (alert: PossibleAlert, key: (typeof scopes)[number]) => (key === 'topic' ? alert.topics : [alert[key]]);
const hasData = ({ isStandIn }: PossibleAlert): boolean => !isStandIn;
const rulesOf = (alerts: Alerts): readonly string[] => distinct(alerts.map(({ rule }) => rule));
const valuesOf = (alerts: Alerts, tag: string): readonly string[] =>
  distinct(alerts.flatMap(({ tags }) => ownOf(tags, tag) ?? []));

function distinct(texts: readonly string[]): readonly string[] {
  return [...new Set(texts)].filter((text) => text !== '' && !text.includes(unknownText)).sort();
}

const named = (texts: readonly string[]): string => fewNames(texts, mostNamed);

/** Of a text that is partly unknown, only the start can contradict a pattern. */
function mayFit(wanted: string, text: string): boolean {
  if (!text.includes(unknownText)) return pattern(wanted || '*')(text);
  const [[known = ''], [start = '']] = [text.split(unknownText), wanted.split('*')];
  return start.startsWith(known) || (start !== wanted && known.startsWith(start)) || wanted === '';
}

function hasTags({ tags, isOpen }: PossibleAlert, terms: readonly TagTerm[]): boolean {
  return terms.every(([name, operator, wanted]) => {
    const value = ownOf(tags, name) ?? (isOpen ? unknownText : undefined);
    if (value === undefined) return false;
    if (operator === '!=') return value !== '' && !pattern(wanted)(value);
    return terms.some(([tag, sign, one]) => tag === name && sign === '=' && mayFit(one, value));
  });
}

function reachOf(selected: Alerts, terms: readonly TagTerm[], failure: string | undefined): readonly WindowFinding[] {
  const [seen, unseen] = [selected.filter(hasData), selected.filter((one) => !hasData(one))];
  const values = [...new Set(['host', ...terms.map(([name]) => name)])].flatMap((tag) => {
    const own = valuesOf(seen, tag);
    return own.length === 0
      ? []
      : [` Their ${tag} is ${own.length > 1 ? `one of these ${own.length}: ` : ''}${named(own)}.`];
  });
  const cause = failure ?? 'no series of the last day are known for them';
  return [
    ...(seen.length === 0 ? [] : [`It selects alerts of ${named(rulesOf(seen))}.${values.join('')}`]),
    ...(unseen.length === 0
      ? []
      : [`It may select alerts of ${named(rulesOf(unseen))}. Their hosts are unknown, because ${cause}.`]),
  ].map((text) => ({ text }));
}

/** Names the parts of the match that fit nothing. A rule without data excuses one only if no rule in the scope has data. */
function missesOf(match: Match, alerts: Alerts, scope: Alerts, selected: Alerts): readonly string[] {
  const but = (wanted: string, known: readonly string[]): string => {
    const meant = nearest(wanted, known);
    return meant === null ? (known.length === 0 ? '' : ` They have ${named(known)}.`) : ` Did you mean ${meant}?`;
  };
  let left = alerts;
  for (const key of scopes) {
    const known = distinct(left.flatMap((one) => textsOf(one, key)));
    const among = left.length < alerts.length ? ` of ${named(rulesOf(left))}` : '';
    left = left.filter((one) => textsOf(one, key).some((text) => mayFit(match[key], text)));
    if (left.length === 0 && match[key] !== '')
      return [`It selects no alert, because none${among} has the ${key} ${match[key]}.${but(match[key], known)}`];
  }
  const evidence = scope.some(hasData) ? scope.filter(hasData) : scope;
  const misses = tagTermsOf(match).flatMap(([name, , value]) => {
    if (evidence.some((one) => hasTags(one, [[name, '=', value]]))) return [];
    const [values, names] = [valuesOf(evidence, name), distinct(evidence.flatMap(({ tags }) => Object.keys(tags)))];
    return values.length > 0
      ? [`${name}=${value} matches no series of the last day. The tag has the values ${named(values)}.`]
      : [
          `It selects no alert, because those of ${named(rulesOf(evidence)) || 'this project'} have no tag "${name}".${but(name, names)}`,
        ];
  });
  const isEmpty = !selected.some((one) => hasData(one) || evidence === scope);
  return misses.length === 0 && isEmpty
    ? ['It selects no alert, because none has all these tags at once.']
    : [...new Set(misses)];
}

/** The window may be meant for the other rules only, and at worst this costs a needless page. So it stops nothing. */
function lackingTags(scope: Alerts, terms: readonly TagTerm[]): readonly WindowFinding[] {
  const ofTasks = scope.filter(({ task }) => task !== '');
  return [...new Set(terms.map(([name]) => name))].flatMap((name) => {
    const having = new Set(rulesOf(ofTasks.filter(({ tags, isOpen }) => isOpen || Object.hasOwn(tags, name))));
    const lacking = rulesOf(ofTasks).filter((rule) => !having.has(rule));
    const text = `The alerts of ${named(lacking)} have no tag "${name}", so they are still sent.`;
    return lacking.length === 0 ? [] : [{ text, rule: 'missing-tag', isUnproven: true }];
  });
}

function widthOf(match: Match, alerts: Alerts, selected: Alerts): readonly WindowFinding[] {
  const isAny = (text: string): boolean => /^\**$/.test(text);
  const narrowsTags = [...grouped(tagTermsOf(match), ([name, operator]) => name + operator).values()].some(
    (own) => !own.some(([, , value]) => isAny(value)),
  );
  const found = (text: string) => [{ text, rule: 'selects-everything' } as const];
  if (isAny(match.task) && isAny(match.id) && !narrowsTags)
    return isAny(match.topic)
      ? found('It selects all topics.')
      : selected.length === 0
        ? []
        : found(`It selects the whole topic ${match.topic}.`);
  const [hosts, rules] = [
    valuesOf(selected, 'host'),
    rulesOf(selected.filter((one) => one.task !== '' && hasData(one))),
  ];
  const isFleet = isAny(match.task) && hosts.length > 2 && hosts.length === valuesOf(alerts, 'host').length;
  const chosen = new Set(selected);
  const isWhole = rules.length > 1 && alerts.every((one) => chosen.has(one) || !rules.includes(one.rule));
  return isFleet && isWhole ? found('It selects every host.') : [];
}

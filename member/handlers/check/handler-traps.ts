/**
 * The mistakes in a topic handler that need no test (findings.md). `check`, `plan`, the language server and the handler form
 * all use these rules. The handler must be one that a member accepts.
 */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { levels } from '../../alerts/model/publication.ts';
import { listed } from '../../base/text/few-names.ts';
import { utc } from '../../base/time/time-zone.ts';
import { assumedEnvironment } from '../assumed-services.ts';
import { listOf, textOf } from '../json-parts.ts';
import { parseOptionDuration } from '../options.ts';
import { handlerKind } from '../registry.ts';
import { retirementNote } from '../../health/warnings/retired-services.ts';
import { isUntilOk } from '../until-ok.ts';
import { optionObstacle, type Obstacle } from './cannot-send.ts';
import type { AlertSource } from '../../health/routes/outline.ts';
import { anyAlert, lacks, MatchOutcome } from './match-outcome.ts';
import { fedTopics, optionOf } from './routes.ts';

export interface HandlerTrap extends Pick<Obstacle, 'lacksAddress'> {
  readonly severity: 'warning' | 'note';
  readonly rule: 'cannot-send' | 'never-matches' | 'missing-tag' | 'level-name' | 'no-recovery' | 'retired-service';
  /** `match`, `kind`, or the name of an option. */
  readonly key: string;
  readonly message: string;
  /** True if `until-ok` in this handler's own options is the remedy. */
  readonly lacksUntilOk?: boolean;
}

/** These services keep an incident open until they get an OK. */
const keepsIncidents = new Set([
  'pagerduty',
  'pagerduty2',
  'opsgenie',
  'opsgenie2',
  'victorops',
  'alerta',
  'bigpanda',
  'sensu',
  'servicenow',
  'zenoss',
]);

const warning = (rule: HandlerTrap['rule'], key: string, message: string): HandlerTrap => ({
  severity: 'warning',
  rule,
  key,
  message,
});

/** `known` are the alerts that reach the handler's topic. Without any, they could be anything. */
export function handlerTraps(spec: HandlerSpec, known: readonly AlertSource[] = []): readonly HandlerTrap[] {
  const sources = known.length === 0 ? [anyAlert] : known;
  const outcome = new MatchOutcome(spec.match);
  const obstacle = optionObstacle(spec, assumedEnvironment(spec, utc), true);
  const ofMatch = matchTraps(spec, outcome, sources);
  return [
    ...(obstacle === undefined ? shortTimeout(spec) : [cannotSend(obstacle)]),
    ...levelNames(spec),
    ...retiredService(spec),
    ...ofMatch,
    ...groupTraps(spec, passing(spec, outcome, sources)),
    ...(ofMatch.some(({ severity }) => severity === 'warning') ? [] : recoveryTraps(spec, outcome, sources)),
  ];
}

/** Why the `match` fails for every event. Undefined if it need not. */
export function matchFailure(outcome: MatchOutcome): string | undefined {
  const error = outcome.certainError();
  if (error === undefined) return undefined;
  const isLevelText = outcome.conditions.some(
    ({ calls, node }) =>
      calls.includes('level') &&
      node.kind === 'binary' &&
      [node.left, node.right].some(({ kind }) => kind === 'string'),
  );

  // This reason is part of an alert's ID, so its wording must stay.
  return isLevelText
    ? 'level() is not a text. Write the level without quotes, as in level() == CRITICAL'
    : error.replace(/\.$/, '');
}

function matchTraps(spec: HandlerSpec, outcome: MatchOutcome, sources: readonly AlertSource[]): readonly HandlerTrap[] {
  const never = (message: string): readonly HandlerTrap[] => [warning('never-matches', 'match', message)];
  const failure = matchFailure(outcome);
  if (failure !== undefined) return never(`The match fails for every alert: ${failure}.`);
  const missing = missingNames(outcome, sources);
  if (missing.some(({ severity }) => severity === 'warning')) return missing;
  for (const condition of outcome.conditions) {
    const { calls, references, node } = condition;
    if (node.kind !== 'binary' || references.length > 0) continue;
    if (calls.length === 0 && node.left.kind === 'string')
      return never(`'${node.left.value}' is a string, so this does not depend on the alert. Tags take double quotes.`);
    const call = calls.find((name) => name === 'taskName' || name === 'name');
    const isNever = (source: AlertSource): boolean => outcome.valueOf(condition, source, 'CRITICAL') === false;
    if (call === undefined || !/^=[=~]$/.test(node.operator) || !sources.every(isNever)) continue;
    const values = [...new Set(sources.map(({ task, name }) => `'${(call === 'name' ? name : task) ?? ''}'`))];
    return never(`The condition on ${call}() is never true. In this topic, it is ${named(values, 'or')}.`);
  }
  // A handler with `match: FALSE` is switched off on purpose.
  const isOff = outcome.conditions.length === 1 && outcome.conditions[0]?.node.kind === 'bool';
  if (isOff || passing(spec, outcome, sources).length > 0) return [...missing, ...durationTraps(outcome, sources)];
  const reached = levels.filter((level) => sources.some((source) => source.levels.includes(level)));
  const isOfLevels = levels.some((level) => outcome.maySelect(anyAlert, level));
  return never(
    `The match selects no alert.${isOfLevels ? ` The alerts of this topic can only be ${named(reached, 'or')}.` : ''}`,
  );
}

/** A match is tried only when an event comes. An alert that is not repeated has none while it lasts. */
function durationTraps(outcome: MatchOutcome, sources: readonly AlertSource[]): readonly HandlerTrap[] {
  const openLevels = ({ levels: own }: AlertSource) => own.filter((level) => level !== 'OK');
  const wanted = sources.filter((source) => openLevels(source).some((level) => outcome.maySelect(source, level)));
  const unmet = wanted.filter((source) => source.isSentOnce === true && outcome.needsDuration(source));
  if (unmet.length === 0) return [];
  const isNever = unmet.every((source) => openLevels(source).length === 1);
  const from = named(
    unmet.map((source) => source.from),
    'and',
  );
  const when = isNever ? 'never met by an open alert' : 'met only at a change of level';
  const message = `The condition on alertDuration() is ${when} of ${from}, which is not repeated. Give stateChangesOnly() an interval, such as 5m.`;
  return [
    { ...warning('never-matches', 'match', message), severity: unmet.length === wanted.length ? 'warning' : 'note' },
  ];
}

/** A condition on a name that an alert lacks fails, and the alert is not sent. */
function missingNames(outcome: MatchOutcome, sources: readonly AlertSource[]): readonly HandlerTrap[] {
  const guarded = outcome.conditions.flatMap(({ calls, references }) =>
    calls.includes('isPresent') ? references : [],
  );
  const wanted = sources.filter((source) => source.levels.some((level) => outcome.maySelect(source, level)));
  return [...new Set(outcome.conditions.flatMap(({ references }) => references))].flatMap(
    (name): readonly HandlerTrap[] => {
      const lacking = wanted.filter((source) => lacks(source, name));
      const [first] = lacking;
      if (first === undefined || guarded.includes(name)) return [];
      const advice = first.task === '' ? 'A group keeps only the tags in its "by"' : 'Add it to groupBy()';
      const message = `The match fails for the alerts of ${named(
        lacking.map(({ from }) => from),
        'and',
      )}, because they have no "${name}". ${advice}.`;
      return [
        {
          ...warning('missing-tag', 'match', message),
          severity: lacking.length === wanted.length ? 'warning' : 'note',
        },
      ];
    },
  );
}

function groupTraps(spec: HandlerSpec, sources: readonly AlertSource[]): readonly HandlerTrap[] {
  return (spec.kind === 'group' ? listOf(optionOf(spec, 'by')).map(textOf) : []).flatMap((tag) => {
    const lacking = sources.filter(({ tags }) => tags?.includes(tag) === false).map(({ from }) => from);
    if (/,|^\.\.\.$/.test(tag))
      return [
        warning('missing-tag', 'by', `"${tag}" is the name of one tag. List each tag by itself, as in [dc, rack].`),
      ];
    const message = `The alerts of ${named(lacking, 'and')} have no tag "${tag}", so they all form one group. Add it to groupBy().`;
    return lacking.length === 0 ? [] : [warning('missing-tag', 'by', message)];
  });
}

function cannotSend({ key, reason, lacksAddress }: Obstacle): HandlerTrap {
  return { ...warning('cannot-send', key, `This handler can't send, because ${reason}.`), lacksAddress };
}

/** Only a receiver on the same computer answers that fast, so a member doesn't warn of it. */
function shortTimeout(spec: HandlerSpec): readonly HandlerTrap[] {
  const given = spec.kind === 'post' ? optionOf(spec, 'timeout') : undefined;
  const ms = Number(typeof given === 'string' ? (parseOptionDuration(given) ?? 0) : (given ?? 0)) / 1e6;
  const message = `Hardly any receiver answers within ${ms} ms. Give the timeout in seconds, as in 10s.`;
  return ms > 0 && ms < 100 ? [warning('cannot-send', 'timeout', message)] : [];
}

function retiredService({ kind, options }: HandlerSpec): readonly HandlerTrap[] {
  const message = retirementNote(kind, options);
  return message === undefined ? [] : [{ severity: 'note', rule: 'retired-service', key: 'kind', message }];
}

function levelNames({ options }: HandlerSpec): readonly HandlerTrap[] {
  return Object.entries(options ?? {}).flatMap(([key, value]) => {
    const compared = JSON.stringify(value).matchAll(/\b(?:eq|ne) +\.(?:Previous)?Level(?:\.String)? +\\"(\w*)\\"/g);
    const word = [...compared].map(([, one = '']) => one).find((one) => !levels.some((level) => level === one));
    return word === undefined
      ? []
      : [warning('level-name', key, `The level is never "${word}". It is one of ${levels.join(', ')}.`)];
  });
}

function recoveryTraps(
  spec: HandlerSpec,
  outcome: MatchOutcome,
  sources: readonly AlertSource[],
): readonly HandlerTrap[] {
  if (fedTopics(spec).length > 0) return [];
  const isIncident = keepsIncidents.has(spec.kind);
  const endless = passing(spec, outcome, sources).find(
    ({ levels: own, noRecovery }) => !own.includes('OK') && (isIncident || noRecovery?.cause !== 'script'),
  );
  if (endless === undefined) return [];
  const effect = isIncident
    ? `${handlerKind(spec.kind)?.form.title ?? spec.kind} never gets an OK, so its incidents stay open`
    : 'This handler never gets an OK, so nobody is notified when the problem is over';
  const trap = warning(
    'no-recovery',
    spec.match === '' ? 'kind' : 'match',
    `${effect}. ${endless.noRecovery?.remedy ?? ''}.`,
  );
  return [{ ...trap, severity: isIncident ? 'warning' : 'note', lacksUntilOk: endless.noRecovery?.cause === 'match' }];
}

/** The sources of which the handler may get something, with the levels that it may get. */
export function passing(
  spec: HandlerSpec,
  outcome: MatchOutcome,
  sources: readonly AlertSource[],
): readonly AlertSource[] {
  return sources.flatMap((source): readonly AlertSource[] => {
    const selected = source.levels.filter((level) => outcome.maySelect(source, level));
    if (selected.length === 0) return [];
    if (isUntilOk(spec) && selected.some((level) => level !== 'OK')) return [source];
    const cause = fedTopics(spec).length === 0 ? 'match' : 'forwarding';
    const remedy = `Set until-ok: true in the options${cause === 'match' ? '' : ` of ${spec.topic}/${spec.id}`}`;
    return [{ noRecovery: { cause, remedy }, ...source, levels: selected }];
  });
}

function named(all: readonly string[], word: 'and' | 'or'): string {
  return listed([...new Set(all)], { most: 5, kept: 4, beforeLast: ` ${word} ` });
}

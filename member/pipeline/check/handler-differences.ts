/** Finds what a release of the original Kapacitor would refuse in a handler, or send differently (differences.md). */
import { findOwnOption } from '../../api/own-options.ts';
import { ownOf } from '../../base/values/own-members.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import { recordOf, textOf, type JsonObject } from '../../handlers/json-parts.ts';
import type { AlertNode } from '../nodes/alert/alert.ts';
import { refused, warning, type Checked, type Finding, type Original } from './finding.ts';

export interface HandlerToCheck {
  readonly kind: string;
  readonly match?: string;
  readonly options?: JsonValue;
}

/** The kinds of handlers, and the options of older kinds, that came after 1.5.4. */
const laterKinds = ['teams', 'discord', 'bigpanda', 'servicenow', 'zenoss'];
const laterOptions: Readonly<Record<string, readonly string[]>> = {
  alerta: ['correlate', 'attributes'],
  kafka: ['disablePartitionById', 'partitionAlgorithm'],
  opsgenie2: ['recovery_action', 'details'],
  pushover: ['user-key'],
  smtp: ['to-field'],
};

/** The options that 1.5.4 takes only in nanoseconds. */
const durationOptions: Readonly<Record<string, string>> = { aggregate: 'interval', alerta: 'timeout', post: 'timeout' };

/** In 1.8, OpsGenie's own `details()` hides that of the alert. */
const detailsAfterOpsGenie =
  /\.opsGenie2\(\)(\s*\.(teams|recipients|recoveryAction)\([^()]*\))*\s*\.details\(\s*[^\s)]/;

/** For an alert node. `laterCallsIn` finds the handlers and properties that 1.5.4 doesn't know by name. */
export function* alertDifferences(node: AlertNode, { text, spanOf }: Checked, original: Original): Generator<Finding> {
  const span = spanOf(node);
  if (original === '1.8' && detailsAfterOpsGenie.test(text.script.slice(span.from, text.endOf(span))))
    yield refused(original, span, 'details() with a string after opsGenie2(). Set the details before the handler');
  if (original === '1.5' && /\bjsonCompact\b/.test(actionsIn(node.details)))
    yield refused(original, span, 'jsonCompact, which came with a later release. Use json');
  for (const { kind, options } of node.handlers) {
    if (original === '1.8' && kind === 'post' && options['url'] === undefined && options['endpoint'] === undefined)
      yield refused(original, span, '.post() without a URL or an endpoint');
    if (original === '1.5' && options['details'] === true) yield refused(original, span, 'details() without a string');
    for (const difference of sendingDifferences(kind, options, original))
      yield warning('original', span, `In Kapacitor ${original}, ${difference}.`);
  }
}

/** For a topic handler. */
export function handlerDifferences(
  { kind, match = '', options }: HandlerToCheck,
  original: Original,
): readonly Finding[] {
  const span = { from: 0, to: 0 };
  const given = recordOf(options);
  const isUnknown = kind === 'group' || (original === '1.5' && laterKinds.includes(kind));
  if (isUnknown) return [refused(original, span, `the handler ${kind}`)];
  const ownOption = findOwnOption({ kind, options: given });
  if (ownOption !== null) return [refused(original, span, ownOption)];
  const unknown = original === '1.5' ? (ownOf(laterOptions, kind) ?? []) : kind === 'opsgenie2' ? ['details'] : [];
  const option = unknown.find((name) => Object.hasOwn(given, name));
  if (option !== undefined) return [refused(original, span, `the option ${option}`)];
  const duration = original === '1.5' ? ownOf(durationOptions, kind) : undefined;
  if (duration !== undefined && typeof given[duration] === 'string')
    return [refused(original, span, `a string as ${duration}. Give it in nanoseconds`)];
  return [...matchDifferences(match, original), ...sendingDifferences(kind, given, original)].map((difference) =>
    warning('original', span, `In Kapacitor ${original}, ${difference}.`),
  );
}

function* matchDifferences(match: string, original: Original): Generator<string> {
  if (/\bduration\(\)/.test(match))
    yield `a match with duration() lets no alert through${original === '1.8' ? '. Use alertDuration() there' : ''}`;
  if (original === '1.5' && /\balertDuration\(\)/.test(match))
    yield 'a match with alertDuration() lets no alert through';
}

function* sendingDifferences(kind: string, options: JsonObject, original: Original): Generator<string> {
  const url = kind === 'post' ? textOf(options['url']) : '';
  if (kind === 'slack' && textOf(options['channel']).includes('{{'))
    yield 'a Slack channel is not a template, so its braces are sent as they are';
  if (kind === 'telegram' && textOf(options['parse-mode']).toLowerCase() === 'markdownv2')
    yield 'every Telegram message with MarkdownV2 fails';
  if (original === '1.5') {
    if (url.includes('{{')) yield 'a URL is not a template, so its braces are sent as they are';
    if (kind === 'pushover' && options['user-key'] !== undefined)
      yield 'Pushover ignores this userKey, and sends to the configured user';
    if (
      ['alerta', 'pagerduty2', 'sensu', 'snmptrap'].includes(kind) &&
      /\.Details\b/.test(actionsIn(JSON.stringify(options)))
    )
      yield "a handler's template fails if it uses .Details";
    return;
  }
  const [, field] = /(?<![\w)])\.(Tags|Fields|Name|TaskName|Group)\b/.exec(actionsIn(url)) ?? [];
  if (field !== undefined && !url.includes('.Series'))
    yield `the template of a URL fails if it uses .${field}. Use .Data.Series there`;
  if (kind === 'opsgenie2' && options['details'] === true)
    yield 'details() has no effect. Set details in [opsgenie2] there';
  if (kind === 'teams')
    yield 'Teams gets a MessageCard, which workflow webhooks do not accept. Here it gets an Adaptive Card';
}

/** A template without its plain text. */
function actionsIn(template: string): string {
  return template.match(/\{\{[^}]*/g)?.join('') ?? '';
}

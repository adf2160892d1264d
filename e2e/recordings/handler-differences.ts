/** Where our handlers follow Kapacitor 1.8 instead of a recording of 1.5.4. */
import type { IntendedDifference } from './amend.ts';

const laterServices = ['bigpanda', 'discord', 'servicenow', 'teams', 'zenoss'];
const listed = 'The services that came after 1.5.4 are listed too, because Chronograf shows only listed ones.';

/** Adds the later services whose names match the pattern of the request. */
const withLater = (names: readonly string[], pattern: RegExp): string[] =>
  [...names, ...laterServices.filter((name) => pattern.test(name))].toSorted();

function inList(path: RegExp, pattern: RegExp): IntendedDifference {
  type Service = { readonly name: string };
  const value = (services: readonly Service[]) =>
    withLater(
      services.map(({ name }) => name),
      pattern,
    ).map((name) => services.find((service) => service.name === name) ?? { link: '@ANY@', name, options: '@ANY@' });
  return {
    recordings: 'api/service-tests',
    where: { method: 'GET', path },
    field: 'expect.json.services',
    value,
    reason: listed,
  };
}

function inNames(path: RegExp, pattern: RegExp): IntendedDifference {
  const key = 'services.*.name';
  const value = (json: Readonly<Record<typeof key, readonly string[]>>) => ({ [key]: withLater(json[key], pattern) });
  return { recordings: 'api/v2-service-tests-patterns', where: { path }, field: 'expect.json', value, reason: listed };
}

function inOutput(args: readonly string[], pattern: RegExp): IntendedDifference {
  const value = (text: string): string => {
    const [title, ...names] = text.trimEnd().split('\n');
    return `${[title, ...withLater(names, pattern)].join('\n')}\n`;
  };
  return { where: { args: ['list', 'service-tests', ...args] }, field: 'expect.stdout', value, reason: listed };
}

const confirmed = 'Unless a QoS is set, the broker must confirm each message.';
const closed = 'A recovery closes the alert in Opsgenie, or its next fault would page nobody.';

const resolved = { payload: '@ANY@', images: null, links: null, client: 'kapacitor', client_url: '@STR@' };

export const handlerDifferences: readonly IntendedDifference[] = [
  {
    recordings: 'handlers/mqtt/',
    where: { transport: 'mqtt', topic: 'alerts' },
    field: 'qos',
    value: 1,
    reason: confirmed,
  },
  {
    where: { name: 'mqtt', 'options.qos': 'at-most-once' },
    field: 'options.qos',
    value: 'at-least-once',
    reason: confirmed,
  },
  { where: { 'options.recovery_action': 'notes' }, field: 'options.recovery_action', value: 'close', reason: closed },
  {
    recordings: 'handlers/opsgenie2/',
    where: { path: /\/notes\?/ },
    field: 'path',
    value: (path: string) => path.replace('/notes?', '/close?'),
    reason: closed,
  },
  { where: { as_user: false }, field: 'as_user', value: undefined, reason: 'Slack apps refuse this field.' },
  {
    recordings: 'handlers/alerta',
    where: { 'rawData.series.0.name': 'cpu' },
    field: 'correlate',
    value: ['cpu'],
    reason: "The measurement's name is the default for related events.",
  },
  ...Object.entries(resolved).map(([field, value]) => ({
    where: { event_action: 'resolve' },
    field,
    value,
    reason: 'PagerDuty gets the whole event for a recovery too.',
  })),
  {
    recordings: 'handlers/pushover/inline',
    where: { user: 'confuser' },
    field: 'user',
    value: 'other',
    reason: 'userKey chooses the recipient.',
  },
  {
    recordings: 'cases/handler/options-invalid',
    where: { 'body.error': /invalid keys: user-key$/ },
    field: 'status',
    value: 200,
    reason: 'A Pushover handler takes a user-key.',
  },
  {
    recordings: 'cases/handler/options-invalid',
    where: { 'body.error': /invalid keys: user-key$/ },
    field: 'body',
    value: { link: '@ANY@', id: 'n25', kind: 'pushover', options: { 'user-key': 'x' }, match: '' },
    reason: 'A Pushover handler takes a user-key.',
  },
  {
    recordings: 'cases/topic/topic-not-templated',
    where: { 'expected.executing': true },
    field: 'expected',
    value: { defineError: { status: 400, error: '@ERROR@' } },
    reason: "A template in a new task's topic is refused, because it would never be filled in.",
  },
  inList(/service-tests$/, /^/),
  inList(/pattern=s\*$/, /^s/),
  inNames(/service-tests$/, /^/),
  inNames(/t-v/, /^[t-v]/),
  inOutput([], /^/),
  inOutput(['s*'], /^s/),
  inOutput(['[a-d]*'], /^[a-d]/),
];

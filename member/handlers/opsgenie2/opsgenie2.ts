/**
 * `opsgenie2`: creates an alert through version 2 of OpsGenie's API. On recovery, it either adds a note to the alert or
 * closes it.
 */
import { encodeBase64 } from '../../base/bytes/base64.ts';
import { bool, hiddenUntilSet, list, needed, secret, text } from '../../base/config/config-fields.ts';
import { ok } from '../../base/errors/result.ts';
import { alertService, notEnabled } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { jsonPost, withHeader, withPath } from '../http-request.ts';
import { filled, listed } from '../json-parts.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { seriesJsonWithin, shortId, shortText } from '../shorten.ts';
import { longest } from '../opsgenie/limits.ts';
import { always, alwaysUrl, global, serviceSection } from '../section-fields.ts';

export const opsgenie2 = alertService({
  kind: 'opsgenie2',
  role: 'pager',
  section: serviceSection({
    'api-key': secret('The API key of the integration.', '', needed),
    teams: list('The default teams for alerts.'),
    recipients: list('The default recipients for alerts.'),
    url: text('The address of OpsGenie.', 'https://api.opsgenie.com/v2/alerts', alwaysUrl),
    recovery_action: text(
      'What happens when an alert recovers. `close` closes it. `notes` only adds a note, so the next fault may page nobody.',
      'close',
      always,
    ),
    details: bool("Sends the alert's details as the description, instead of its data.", false, hiddenUntilSet),
    ...global,
  }),
  address: ['url'],
  options: {
    'teams-list': option.list(option.text()),
    'recipients-list': option.list(option.text()),
    recovery_action: option.text(),
    details: option.flag(),
  },
  needs: [
    { what: 'URL', setting: 'url', form: 'url' },
    { what: 'API key', setting: 'api-key', form: 'key' },
  ],
  form: {
    title: 'OpsGenie v2',
    labels: {
      'teams-list': 'Teams',
      'recipients-list': 'Recipients',
      recovery_action: { label: 'On recovery', help: 'close or notes. Leave empty to use the configured action.' },
      details: { label: 'Send the details as the description', isRare: true },
    },
  },
  script: {
    name: 'opsGenie2',
    goType: '*pipeline.OpsGenie2Handler',
    help: {
      opsGenie2: ['Sends the event to OpsGenie.', '.opsGenie2()'],
      teams: ['The teams to notify.', ".teams('ops')"],
      recipients: ['The people to notify.', ".recipients('anna')"],
      recoveryAction: ['What a recovery does in OpsGenie: close or notes.', ".recoveryAction('close')"],
      details: ["Sends the alert's details as the description. With an argument, it sets them instead.", '.details()'],
    },
    create: script.withoutArguments,
    properties: {
      teams: script.list('teams-list'),
      recipients: script.list('recipients-list'),
      recoveryAction: script.text('recovery_action'),
      details: { ...script.switchOn('details'), rest: 'string', alertProperty: 'details' },
    },
  },
  prepare: (options) =>
    ok((event, service) => {
      const { level, message, id, series, link, isGroup = false } = event;
      const longText = isGroup ? fullMessage(event) : event.details;
      const description =
        (isGroup || options.details || service.details) && longText !== ''
          ? ok(shortText(longText, longest.description))
          : seriesJsonWithin(series, longest.description);
      if (!description.ok) return description;
      const encoded = encodeBase64(new TextEncoder().encode(id)).replaceAll('+', '-').replaceAll('/', '_');
      const alias = shortId(encoded, longest.alias);
      const post = (url: string, body: object) =>
        ok(withHeader(jsonPost(url, JSON.stringify(body)), 'Authorization', `GenieKey ${service['api-key']}`));
      const action = ['close', 'notes'].includes(options.recovery_action)
        ? options.recovery_action
        : service.recovery_action;
      if (level === 'OK')
        return post(withPath(service.url, [alias, action], 'identifierType=alias'), {
          note: shortText(message, longest.note),
        });
      const teams = options['teams-list'].length === 0 ? service.teams : options['teams-list'];
      const recipients = options['recipients-list'].length === 0 ? service.recipients : options['recipients-list'];
      const responders = [
        ...teams.map((name) => ({ name, type: 'team' })),
        ...recipients.map((username) => ({ username, type: 'user' })),
      ];
      const [first] = series;
      const details = first === undefined ? {} : { ...first.tags, 'Kapacitor Task Name': first.name };
      return post(service.url, {
        entity: shortText(id, longest.entity),
        alias,
        message: shortText(message, longest.message),
        note: '',
        priority: priorities.get(level),
        description: description.value,
        details: fittingDetails({
          'Monitoring Tool': 'Kapacitor',
          Level: level,
          ...filled({ Link: link ?? '' }),
          ...details,
        }),
        ...(responders.length === 0 ? {} : { responders }),
      });
    }),
  testOptions: ({ teams, recipients }) => ({
    teams: listed(teams),
    recipients: listed(recipients),
    'message-type': 'CRITICAL',
    message: 'test opsgenie message',
    'entity-id': 'testEntityID',
  }),
  testNames: {
    teams: 'teams-list',
    recipients: 'recipients-list',
    'message-type': 'level',
    'entity-id': 'id',
  },
  notEnabled: `failed to prepare API request: ${notEnabled}`,
  accepted: [202],
});

/** Leaves out the details that would exceed the limit for all names and values together. */
function fittingDetails(details: Readonly<Record<string, string>>): Record<string, string> {
  let room = longest.details;
  const fitting = Object.entries(details).filter(([name, value]) => {
    const length = name.length + value.length;
    if (length > room) return false;
    room -= length;
    return true;
  });
  return Object.fromEntries(fitting);
}

const priorities: ReadonlyMap<string, string> = new Map([
  ['INFO', 'P5'],
  ['WARNING', 'P3'],
  ['CRITICAL', 'P1'],
]);

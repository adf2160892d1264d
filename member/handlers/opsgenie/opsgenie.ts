/** `opsgenie`: creates an alert through version 1 of OpsGenie's API. */
import { list, needed, secret, text } from '../../base/config/config-fields.ts';
import { ok } from '../../base/errors/result.ts';
import { alertService } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { jsonPost } from '../http-request.ts';
import { filled, listed } from '../json-parts.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { seriesJsonWithin, shortId, shortText } from '../shorten.ts';
import { longest } from './limits.ts';
import { alwaysUrl, global, serviceSection } from '../section-fields.ts';
import { errorIn } from '../web-answer.ts';

export const opsgenie = alertService({
  kind: 'opsgenie',
  role: 'pager',
  section: serviceSection({
    'api-key': secret('The API key of the integration.', '', needed),
    teams: list('The default teams for alerts.'),
    recipients: list('The default recipients for alerts.'),
    url: text('The address of OpsGenie.', 'https://api.opsgenie.com/v1/json/alert', alwaysUrl),
    recovery_url: text(
      'The address for alerts that have recovered.',
      'https://api.opsgenie.com/v1/json/alert/note',
      alwaysUrl,
    ),
    ...global,
  }),
  address: ['url', 'recovery_url'],
  options: { 'teams-list': option.list(option.text()), 'recipients-list': option.list(option.text()) },
  needs: [
    { what: 'URL', setting: 'url', form: 'url' },
    { what: 'API key', setting: 'api-key', form: 'key' },
  ],
  form: { title: 'OpsGenie', labels: { 'teams-list': 'Teams', 'recipients-list': 'Recipients' } },
  script: {
    name: 'opsGenie',
    goType: '*pipeline.OpsGenieHandler',
    help: {
      opsGenie: ['Sends the event to OpsGenie, with the old API.', '.opsGenie()'],
      teams: ['The teams to notify.', ".teams('ops')"],
      recipients: ['The people to notify.', ".recipients('anna')"],
    },
    create: script.withoutArguments,
    properties: { teams: script.list('teams-list'), recipients: script.list('recipients-list') },
  },
  prepare: (options) =>
    ok((event, service) => {
      const { level, message, id, series, link = '' } = event;
      const description =
        event.isGroup === true
          ? ok(shortText(fullMessage(event), longest.description))
          : seriesJsonWithin(series, longest.description);
      if (!description.ok) return description;
      const isRecovery = level === 'OK';
      const teams = options['teams-list'].length === 0 ? service.teams : options['teams-list'];
      const recipients = options['recipients-list'].length === 0 ? service.recipients : options['recipients-list'];
      const body = {
        apiKey: service['api-key'],
        entity: shortText(id, longest.entity),
        alias: shortId(id, longest.alias),
        message: shortText(message, longest.message),
        note: isRecovery ? shortText(message, longest.note) : '',
        monitoring_tool: 'kapacitor',
        details: { Level: isRecovery ? 'RECOVERY' : level, 'Monitoring Tool': 'Kapacitor', ...filled({ Link: link }) },
        description: description.value,
        ...(teams.length === 0 ? {} : { teams }),
        ...(recipients.length === 0 ? {} : { recipients }),
      };
      return ok(jsonPost(`${isRecovery ? service.recovery_url : service.url}/`, JSON.stringify(body)));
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
  refusalIn: errorIn,
});

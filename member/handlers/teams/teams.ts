/**
 * `teams`: posts a card to a Microsoft Teams channel. The options have the same names as in Kapacitor 1.6. The URL must
 * belong to a workflow ("Post to a channel when a webhook request is received"), because the connectors that 1.6 used
 * no longer exist.
 */
import { secret } from '../../base/config/config-fields.ts';
import { ok } from '../../base/errors/result.ts';
import { alertService } from '../alert-service.ts';
import { kindOfStatus } from '../failure.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { jsonPost } from '../http-request.ts';
import { linkTitle } from '../linked-event.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { textWithin } from '../shorten.ts';
import { globalWithState, serviceSection, urlWhenEnabled } from '../section-fields.ts';

/** Teams drops a card of more than 28 KB, even after the workflow has accepted it. */
const mostBytes = { name: 1_000, text: 25_000 } as const;

export const teams = alertService({
  kind: 'teams',
  role: 'chat',
  section: serviceSection({
    'channel-url': secret('The webhook of the Teams channel.', '', urlWhenEnabled),
    ...globalWithState,
  }),
  address: ['channel-url'],
  // A webhook takes only a few messages a second.
  concurrency: 1,
  example: { 'channel-url': 'https://example.environment.api.powerplatform.com/powerautomate/example' },
  options: { 'channel-url': option.secret() },
  needs: [{ what: 'URL', options: ['channel-url'], setting: 'channel-url', form: 'url' }],
  form: {
    title: 'Microsoft Teams',
    labels: { 'channel-url': { label: 'Channel URL', help: 'Leave empty to use the configured one.' } },
  },
  script: {
    name: 'teams',
    goType: '*pipeline.TeamsHandler',
    help: {
      teams: ['Sends a message to Microsoft Teams.', '.teams()'],
      channelURL: ['The channel URL, instead of the configured one.', ".channelURL('https://…')"],
    },
    create: script.withoutArguments,
    properties: { channelURL: script.text('channel-url') },
  },
  prepare: ({ 'channel-url': url }) =>
    ok((event, service) => {
      const { topic, id, level, link } = event;
      // A card shows a single line break as a space.
      const text = fullMessage(event, '\n\n');
      const name = textWithin(id || topic, mostBytes.name);
      const title = name === '' ? level : `${level}: [${name}]`;
      const content = {
        $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
        type: 'AdaptiveCard',
        version: '1.4',
        body: [
          { type: 'TextBlock', text: title, weight: 'Bolder', size: 'Medium', color: colors.get(level), wrap: true },
          { type: 'TextBlock', text: textWithin(text, mostBytes.text), wrap: true },
        ],
        ...(link !== undefined && { actions: [{ type: 'Action.OpenUrl', title: linkTitle, url: link }] }),
      };
      const attachments = [{ contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content }];
      return ok(jsonPost(url || service['channel-url'], JSON.stringify({ type: 'message', attachments })));
    }),
  testOptions: () => ({
    channel_url: '',
    alert_topic: 'test kapacitor alert topic',
    alert_id: 'foo/bar/bat',
    message: 'test teams message',
    level: 'CRITICAL',
  }),
  testNames: { channel_url: 'channel-url', alert_topic: 'topic', alert_id: 'id' },
  accepted: [200, 202],
  // A connector's webhook answers with 200, and puts the real status into its text.
  refusalIn: (_json, { body }) => {
    const status = /Microsoft Teams endpoint returned HTTP error (\d{3})/.exec(body)?.[1];
    return status === undefined ? null : { reason: body, kind: kindOfStatus(Number(status)) };
  },
});

const colors: ReadonlyMap<string, string> = new Map([
  ['OK', 'Good'],
  ['INFO', 'Accent'],
  ['WARNING', 'Warning'],
  ['CRITICAL', 'Attention'],
]);

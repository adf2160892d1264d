/** `victorops`: creates an alert in VictorOps. */
import { bool, secret, text } from '../../base/config/config-fields.ts';
import { jsonText } from '../../base/go/json-text.ts';
import { ok } from '../../base/errors/result.ts';
import { seriesJson } from '../event-json.ts';
import { alertService } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { jsonPost, withPath } from '../http-request.ts';
import { withTarget } from '../json-parts.ts';
import { linkTitle } from '../linked-event.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { shortText } from '../shorten.ts';
import { alwaysUrl, global, serviceSection } from '../section-fields.ts';
import { verdictIn } from '../web-answer.ts';

const longestMessage = 20_480;

export const victorops = alertService({
  kind: 'victorops',
  role: 'pager',
  section: serviceSection({
    'api-key': secret('The API key of the integration.'),
    'routing-key': text('The default team for alerts.'),
    url: text(
      'The address of VictorOps.',
      'https://alert.victorops.com/integrations/generic/20131114/alert',
      alwaysUrl,
    ),
    ...global,
    'json-data': bool('Sends the data as JSON instead of as text.'),
  }),
  address: ['url'],
  options: { 'routing-key': option.text() },
  needs: [
    { what: 'URL', setting: 'url', form: 'url' },
    { what: 'API key', setting: 'api-key', form: 'key' },
  ],
  form: {
    title: 'VictorOps',
    about: (options) => withTarget('VictorOps', options['routing-key']),
    labels: { 'routing-key': 'Routing key' },
  },
  script: {
    name: 'victorOps',
    goType: '*pipeline.VictorOpsHandler',
    help: {
      victorOps: ['Sends the event to VictorOps.', '.victorOps()'],
      routingKey: ['The routing key to use instead of the configured one.', ".routingKey('ops')"],
    },
    create: script.withoutArguments,
    properties: { routingKey: script.text('routing-key') },
  },
  prepare: ({ 'routing-key': routingKey }) =>
    ok((event, service) => {
      const { id, level, timeNs, series, link } = event;
      const data = seriesJson(series);
      if (!data.ok) return data;
      const rest = JSON.stringify({
        entity_id: id,
        message_type: level === 'OK' ? 'RECOVERY' : level,
        monitoring_tool: 'kapacitor',
        state_message: shortText(fullMessage(event), longestMessage),
        timestamp: Number(timeNs / 1_000_000_000n),
        [`vo_annotate.u.${linkTitle}`]: link,
      });
      const shown = service['json-data'] ? data.value : jsonText(data.value);
      const url = withPath(service.url, [service['api-key'], routingKey || service['routing-key']]);
      return ok(jsonPost(url, `{"data":${shown},${rest.slice(1)}`));
    }),
  testOptions: (service) => ({
    routingKey: service['routing-key'],
    messageType: 'CRITICAL',
    message: 'test victorops message',
    entityID: 'testEntityID',
  }),
  testNames: { routingKey: 'routing-key', messageType: 'level', entityID: 'id' },
  refusalIn: verdictIn('result', 'success'),
});

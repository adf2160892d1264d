/** `servicenow`: creates an event in ServiceNow's Event Management. */
import { text } from '../../base/config/config-fields.ts';
import { ok } from '../../base/errors/result.ts';
import { alertService } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { jsonPost, withLogin } from '../http-request.ts';
import { asTexts, filled } from '../json-parts.ts';
import { withTemplates } from '../option-templates.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { globalWithState, login, serviceSection, urlWhenEnabled } from '../section-fields.ts';
import { shortId, shortText } from '../shorten.ts';
import { errorIn } from '../web-answer.ts';

const longest = { name: 100, key: 1_024, description: 4_000 } as const;
/** Only 0 closes an alert. ServiceNow calls 5 "OK", but keeps such an alert open. */
const severities = { OK: '0', INFO: '5', WARNING: '4', CRITICAL: '1' } as const;

export const servicenow = alertService({
  kind: 'servicenow',
  role: 'unknown',
  section: serviceSection({
    url: text('The address for events, which ends in `/api/global/em/jsonv2`.', '', urlWhenEnabled),
    source: text('The sender that ServiceNow shows.'),
    ...login,
    ...globalWithState,
  }),
  address: ['url'],
  example: { url: 'https://servicenow.example.com/api/global/em/jsonv2', source: 'Kapacitor' },
  options: {
    url: option.text(),
    source: option.text(),
    node: option.text(),
    type: option.text(),
    resource: option.text(),
    metricName: option.text(),
    messageKey: option.text(),
    additional_info: option.anyMap(),
  },
  needs: [{ what: 'URL', options: ['url'], setting: 'url', form: 'url' }],
  form: {
    title: 'ServiceNow',
    labels: {
      node: 'Node',
      type: 'Type',
      resource: 'Resource',
      metricName: 'Metric',
      messageKey: { label: 'Message key', help: 'Leave empty to use the alert ID.', isRare: true },
      additional_info: { label: 'Additional information', isRare: true },
      source: { label: 'Source', help: 'Leave empty to use the configured one.', isRare: true },
      url: { label: 'URL', help: 'Leave empty to use the configured one.', isRare: true },
    },
  },
  script: {
    name: 'serviceNow',
    goType: '*pipeline.ServiceNowHandler',
    help: {
      serviceNow: ['Sends the event to ServiceNow.', `.serviceNow()\n    .node('{{ index .Tags "host" }}')`],
      uRL: ['The address, instead of the configured one.', ".URL('https://…')"],
      source: ['The sender, instead of the configured one.', ".source('Kapacitor')"],
      node: ['The host that the event is about, as a template.', `.node('{{ index .Tags "host" }}')`],
      type: ['The type of the event, as a template.', ".type('CPU')"],
      resource: ['The part of the host, as a template.', `.resource('{{ index .Tags "cpu" }}')`],
      metricName: ['The name of the metric, as a template.', ".metricName('usage_idle')"],
      messageKey: ['Events with the same key belong to one alert. Defaults to the ID.', ".messageKey('{{ .ID }}')"],
      additionalInfo: ['Adds a value. A string is a template.', ".additionalInfo('task', '{{ .TaskName }}')"],
      username: ['Has no effect. Set it in the configuration.', ".username('…')"],
      password: ['Has no effect. Set it in the configuration.', ".password('…')"],
    },
    create: script.withoutArguments,
    properties: {
      uRL: script.text('url'),
      source: script.text('source'),
      node: script.text('node'),
      type: script.text('type'),
      resource: script.text('resource'),
      metricName: script.text('metricName'),
      messageKey: script.text('messageKey'),
      additionalInfo: script.entryOf('additional_info'),
      // Accepted but ignored, as in Kapacitor 1.8.
      username: script.ignored,
      password: script.ignored,
    },
  },
  prepare: ({ url, source, ...templates }, { zone }) =>
    withTemplates(templates, zone, (own, event, service) => {
      const { id, level, link = '' } = event;
      const info = { ...filled({ link }), ...own.additional_info };
      const record = {
        source: shortText(source || service.source, longest.name),
        ...filled({
          node: shortText(own.node, longest.name),
          type: shortText(own.type, longest.name),
          resource: shortText(own.resource, longest.name),
          metric_name: shortText(own.metricName, longest.name),
          message_key: shortId(own.messageKey || id, longest.key),
          severity: severities[level],
          description: shortText(fullMessage(event), longest.description),
          additional_info: Object.keys(info).length === 0 ? '' : JSON.stringify(asTexts(info)),
        }),
      };
      return ok(withLogin(jsonPost(url || service.url, JSON.stringify({ records: [record] })), service));
    }),
  testOptions: () => ({
    alert_id: '1001',
    message: 'test servicenow message',
    level: 'CRITICAL',
    source: 'Kapacitor',
    node: '',
    type: '',
    resource: '',
    metric_name: '',
    message_key: '',
    additional_info: {},
  }),
  testNames: { alert_id: 'id', metric_name: 'metricName', message_key: 'messageKey' },
  accepted: [200, 201],
  refusalIn: errorIn,
});

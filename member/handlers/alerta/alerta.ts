/** `alerta`: creates an alert in Alerta. */
import { duration, secret, text, tlsClient } from '../../base/config/config-fields.ts';
import { err, ok } from '../../base/errors/result.ts';
import { seriesJson } from '../event-json.ts';
import { alertService } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { jsonPost, withHeader, withPath } from '../http-request.ts';
import { htmlLink } from '../linked-event.ts';
import { withTemplates } from '../option-templates.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { serviceSection, urlWhenEnabled } from '../section-fields.ts';
import { verdictIn } from '../web-answer.ts';

const oneDayNs = 86_400_000_000_000n;
const secondNs = 1_000_000_000n;

export const alerta = alertService({
  kind: 'alerta',
  role: 'unknown',
  section: serviceSection({
    url: text('The address of Alerta.', '', urlWhenEnabled),
    'insecure-skip-verify': tlsClient['insecure-skip-verify'],
    token: secret('The API key.'),
    'token-prefix': text('The word before the key in the request. Empty means `Bearer`.'),
    environment: text('The environment of the alerts, such as `Production`.'),
    origin: text('The sender that Alerta shows.'),
    timeout: duration('Has no effect here. Set it in the script or the handler.', '0s'),
  }),
  address: ['url'],
  example: { url: 'https://alerta.example.com', environment: 'Production' },
  options: {
    token: option.secret(),
    'token-prefix': option.text(),
    resource: option.text('{{ .Name }}'),
    event: option.text('{{ .ID }}'),
    environment: option.text(),
    group: option.text('{{ .Group }}'),
    value: option.text(),
    origin: option.text(),
    service: option.list(option.text()),
    correlate: option.list(option.text()),
    attributes: option.anyMap(),
    timeout: option.duration(oneDayNs),
  },
  needs: [{ what: 'URL', setting: 'url', form: 'url' }],
  form: {
    title: 'Alerta',
    labels: {
      environment: 'Environment',
      resource: 'Resource',
      event: 'Event',
      group: 'Group',
      value: 'Value',
      service: 'Services',
      correlate: { label: 'Related events', isRare: true },
      attributes: { label: 'Attributes', isRare: true },
      origin: { label: 'Origin', isRare: true },
      timeout: { label: 'Expires after', isRare: true },
      token: { label: 'Token', isRare: true },
      'token-prefix': { label: 'Token prefix', isRare: true },
    },
  },
  script: {
    name: 'alerta',
    goType: '*pipeline.AlertaHandler',
    help: {
      alerta: ['Sends the event to Alerta.', `.alerta()\n    .resource('{{ index .Tags "host" }}')`],
      token: ['The token to use instead of the configured one.', ".token('…')"],
      resource: ['What the alert is about.', `.resource('{{ index .Tags "host" }}')`],
      event: ['The name of the event. Defaults to its ID.', ".event('CPU')"],
      environment: ['The environment, such as Production.', ".environment('Production')"],
      group: ['The group of the event.', ".group('Web')"],
      value: ['The value that Alerta shows.', `.value('{{ index .Fields "idle" }}')`],
      origin: ['The origin of the event.', ".origin('kapacitor')"],
      services: ['The affected services.', ".services('web')"],
      correlated: ['The names of related events. Defaults to the measurement.', ".correlated('CPU', 'Load')"],
      attribute: ['Adds an attribute. A string is a template.', `.attribute('region', '{{ index .Tags "region" }}')`],
      timeout: ['After this time, Alerta closes the alert.', '.timeout(24h)'],
    },
    create: script.withoutArguments,
    properties: {
      token: script.text('token'),
      resource: script.text('resource'),
      event: script.text('event'),
      environment: script.text('environment'),
      group: script.text('group'),
      value: script.text('value'),
      origin: script.text('origin'),
      services: script.list('service'),
      correlated: script.list('correlate'),
      attribute: script.entryOf('attributes'),
      timeout: script.span('timeout'),
    },
  },
  prepare: (options, { zone }) => {
    const { resource, event: name, environment, group, value, service, correlate, attributes } = options;
    const templates = { resource, event: name, environment, group, value, service, correlate, attributes };
    return withTemplates(templates, zone, (message, event, configured) => {
      const data = seriesJson(event.series);
      if (!data.ok) return data;
      if (message.resource === '' || message.event === '')
        return err('Resource and Event are required to send an alert');
      const services = service.length === 0 ? [event.name] : message.service;
      const related = correlate.length === 0 ? [event.name].filter((one) => one !== '') : message.correlate;
      const all = { ...(event.link !== undefined && { moreInfo: htmlLink(event.link) }), ...message.attributes };
      const body = JSON.stringify({
        ...message,
        severity: severities.get(event.level) ?? event.level,
        text: fullMessage(event),
        tags: Object.entries(event.tags).map(([tag, held]) => `${tag}=${held}`),
        environment: message.environment || configured.environment,
        origin: options.origin || configured.origin,
        service: services,
        correlate: related.length === 0 ? undefined : related,
        attributes: Object.keys(all).length === 0 ? undefined : all,
        timeout: Number(options.timeout / secondNs),
      });
      const post = jsonPost(withPath(configured.url, ['alert']), `{"rawData":${data.value},${body.slice(1)}`);
      const prefix = options['token-prefix'] || configured['token-prefix'] || 'Bearer';
      const tls = { ca: '', cert: '', key: '', isInsecure: configured['insecure-skip-verify'] };
      return ok({ ...withHeader(post, 'Authorization', `${prefix} ${options.token || configured.token}`), tls });
    });
  },
  testOptions: ({ environment, origin }) => ({
    resource: 'testResource',
    event: 'testEvent',
    environment,
    severity: 'critical',
    group: 'testGroup',
    value: 'testValue',
    message: 'test alerta message',
    origin,
    service: ['testServiceA', 'testServiceB'],
    timeout: '24h0m0s',
  }),
  testNames: { severity: 'level' },
  // 202 means that Alerta has taken the alert, and holds it back during a blackout.
  accepted: [201, 202],
  refusalIn: verdictIn('status', 'ok'),
});

const severities: ReadonlyMap<string, string> = new Map([
  ['OK', 'ok'],
  ['INFO', 'informational'],
  ['WARNING', 'warning'],
  ['CRITICAL', 'critical'],
]);

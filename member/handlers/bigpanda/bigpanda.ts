/** `bigpanda`: sends an alert to BigPanda, as one flat object. */
import { unescapeHtml } from '../../base/text/html-text.ts';
import { needed, secret, text, tlsClient } from '../../base/config/config-fields.ts';
import { ok } from '../../base/errors/result.ts';
import { alertService } from '../alert-service.ts';
import { jsonPost, withHeader } from '../http-request.ts';
import { asTexts, filled } from '../json-parts.ts';
import { withTemplates } from '../option-templates.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { globalWithState, serviceSection, urlWhenEnabled } from '../section-fields.ts';

export const bigpanda = alertService({
  kind: 'bigpanda',
  role: 'unknown',
  section: serviceSection({
    url: text('The address of BigPanda.', 'https://api.bigpanda.io/data/v2/alerts', urlWhenEnabled),
    token: secret('The token of your organization.', '', needed),
    'app-key': text('The key of the integration in BigPanda.', '', needed),
    'auto-attributes': text(
      'What becomes an attribute of each alert: `tags`, `fields`, both or neither.',
      'tags,fields',
    ),
    'insecure-skip-verify': tlsClient['insecure-skip-verify'],
    ...globalWithState,
  }),
  address: ['url'],
  example: { 'app-key': 'example' },
  options: {
    'app-key': option.text(),
    url: option.text(),
    host: option.text(),
    'primary-property': option.text(),
    'secondary-property': option.text(),
    attributes: option.anyMap(),
  },
  needs: [
    { what: 'URL', options: ['url'], setting: 'url', form: 'url' },
    { what: 'token', setting: 'token', form: 'key' },
    { what: 'app key', options: ['app-key'], setting: 'app-key', form: 'key' },
  ],
  form: {
    title: 'BigPanda',
    labels: {
      host: { label: 'Host', help: 'A template. Leave empty to use the tag host.' },
      'app-key': { label: 'App key', help: 'Leave empty to use the configured one.' },
      'primary-property': { label: 'Primary property', isRare: true },
      'secondary-property': { label: 'Secondary property', isRare: true },
      attributes: { label: 'Attributes', isRare: true },
      url: { label: 'URL', help: 'Leave empty to use the configured one.', isRare: true },
    },
  },
  script: {
    name: 'bigPanda',
    goType: '*pipeline.BigPandaHandler',
    help: {
      bigPanda: ['Sends the event to BigPanda.', `.bigPanda()\n    .host('{{ index .Tags "host" }}')`],
      appKey: ['The key of the integration, instead of the configured one.', ".appKey('…')"],
      host: ['The host that the alert is about, as a template.', `.host('{{ index .Tags "host" }}')`],
      primaryProperty: ['The attribute that BigPanda shows as the title.', ".primaryProperty('host')"],
      secondaryProperty: ['The attribute that BigPanda shows as the subtitle.', ".secondaryProperty('check')"],
      attribute: ['Adds an attribute. A string is a template.', `.attribute('region', '{{ index .Tags "region" }}')`],
    },
    create: script.withoutArguments,
    properties: {
      appKey: script.text('app-key'),
      host: script.text('host'),
      primaryProperty: script.text('primary-property'),
      secondaryProperty: script.text('secondary-property'),
      attribute: script.entryOf('attributes'),
    },
  },
  prepare: (options, { zone }) =>
    withTemplates(
      { host: options.host, attributes: options.attributes },
      zone,
      ({ host, attributes }, event, service) => {
        const automatic = service['auto-attributes'].toLowerCase();
        const details = unescapeHtml(event.details);
        const body = {
          task: `${event.task}:${event.name}`,
          ...filled({
            check: event.id,
            description: event.message,
            link: event.link ?? '',
            // The default details are the whole event as JSON, which helps nobody in BigPanda.
            details: details.startsWith('{') ? '' : details,
            primary_property: options['primary-property'],
            secondary_property: options['secondary-property'],
          }),
          ...(automatic.includes('tags') ? event.tags : {}),
          ...(automatic.includes('fields') ? asTexts(event.fields) : {}),
          // These come after the tags and fields. Otherwise a field named `status` would replace the alert's level.
          app_key: options['app-key'] || service['app-key'],
          status: event.level === 'INFO' ? 'ok' : event.level.toLowerCase(),
          timestamp: Number(event.timeNs / 1_000_000_000n),
          ...filled({ host }),
          ...asTexts(attributes),
        };
        const post = jsonPost(options.url || service.url, JSON.stringify(withPrimary(body, event.task || event.id)));
        const tls = { ca: '', cert: '', key: '', isInsecure: service['insecure-skip-verify'] };
        return ok({ ...withHeader(post, 'Authorization', `Bearer ${service.token}`), tls });
      },
    ),
  testOptions: () => ({
    app_key: '',
    message: 'test bigpanda message',
    level: 'CRITICAL',
    host: 'serverA',
    primary_property: '',
    secondary_property: '',
  }),
  testNames: { app_key: 'app-key', primary_property: 'primary-property', secondary_property: 'secondary-property' },
  testEvent: () => ({ name: 'testBigPanda' }),
  accepted: [200, 201, 202, 204],
});

const usualPrimaries = ['host', 'service', 'application', 'device'];

/** BigPanda refuses an alert without a primary property. The fallback must be the same for an alert and its recovery. */
function withPrimary(alert: Readonly<Record<string, string | number>>, fallback: string): object {
  const { primary_property: named, ...rest } = alert;
  if (named !== undefined && alert[named]) return alert;
  return usualPrimaries.some((name) => alert[name]) ? rest : { ...rest, service: fallback || 'Kapacitor' };
}

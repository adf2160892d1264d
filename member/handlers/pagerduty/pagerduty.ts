/** `pagerduty`: sends an event through version 1 of PagerDuty's API, which does not accept INFO events. */
import { secret, text } from '../../base/config/config-fields.ts';
import { err, ok } from '../../base/errors/result.ts';
import { alertService } from '../alert-service.ts';
import { jsonPost } from '../http-request.ts';
import { linkTitle } from '../linked-event.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { shortId, shortText, textWithin } from '../shorten.ts';
import { alwaysUrl, global, serviceSection } from '../section-fields.ts';
import { verdictIn } from '../web-answer.ts';

/** PagerDuty refuses longer fields, and a body of more than 512 KB. */
const longest = { description: 1024, key: 255, detailsBytes: 500_000 } as const;

export const pagerduty = alertService({
  kind: 'pagerduty',
  role: 'pager',
  section: serviceSection({
    url: text(
      'The address of PagerDuty.',
      'https://events.pagerduty.com/generic/2010-04-15/create_event.json',
      alwaysUrl,
    ),
    'service-key': secret('The key of the service in PagerDuty.'),
    ...global,
  }),
  address: ['url'],
  concurrency: 16,
  options: { 'service-key': option.secret() },
  needs: [
    { what: 'URL', setting: 'url', form: 'url' },
    { what: 'service key', options: ['service-key'], setting: 'service-key', form: 'key' },
  ],
  form: {
    title: 'PagerDuty v1',
    about: () => 'PagerDuty incident',
    labels: { 'service-key': { label: 'Service key', help: 'Leave empty to use the configured one.' } },
  },
  script: {
    name: 'pagerDuty',
    goType: '*pipeline.PagerDutyHandler',
    help: {
      pagerDuty: ['Sends the event to PagerDuty, with the old API.', '.pagerDuty()'],
      serviceKey: ['The key of the service, instead of the configured one.', ".serviceKey('…')"],
    },
    create: script.withoutArguments,
    properties: { serviceKey: script.text('service-key') },
  },
  ignoresInfo: true,
  prepare: ({ 'service-key': serviceKey }) =>
    ok(({ id, message, details, level, link }, service, { apiUrl }) => {
      if (level === 'INFO') return err("AlertLevel 'info' is currently ignored by the PagerDuty service");
      const body = {
        service_key: serviceKey || service['service-key'],
        event_type: level === 'OK' ? 'resolve' : 'trigger',
        description: shortText(message, longest.description),
        incident_key: shortId(id, longest.key),
        client: 'kapacitor',
        client_url: link ?? apiUrl,
        ...(link !== undefined && { contexts: [{ type: 'link', href: link, text: linkTitle }] }),
        details: textWithin(details, longest.detailsBytes),
      };
      return ok(jsonPost(service.url, JSON.stringify(body)));
    }),
  testOptions: () => ({
    'incident-key': 'testIncidentKey',
    description: 'test pagerduty message',
    details: '',
    level: 'CRITICAL',
  }),
  testNames: { 'incident-key': 'id', description: 'message' },
  refusalIn: verdictIn('status', 'success'),
  // This version of the API reports its rate limit with 403.
  retry: (_json, { status }) => (status === 403 ? { kind: 'throttled' } : undefined),
});

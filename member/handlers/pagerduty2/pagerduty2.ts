/** `pagerduty2`: sends an event through version 2 of PagerDuty's API. */
import { secret, text } from '../../base/config/config-fields.ts';
import { ok } from '../../base/errors/result.ts';
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import { utf8Length } from '../../base/bytes/utf8.ts';
import { alertService } from '../alert-service.ts';
import { alertLines } from '../group/alert-lines.ts';
import { jsonPost, withHeader } from '../http-request.ts';
import { listOf, recordOf, textOf } from '../json-parts.ts';
import { linkTitle } from '../linked-event.ts';
import { withTemplates } from '../option-templates.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { seriesJsonWithin, shortId, shortText } from '../shorten.ts';
import { alwaysUrl, global, serviceSection } from '../section-fields.ts';
import { verdictIn } from '../web-answer.ts';

/** PagerDuty refuses longer fields, and a body of more than 512 KB. */
const longest = { summary: 1024, key: 255, source: 255, bodyBytes: 510_000 } as const;

export const pagerduty2 = alertService({
  kind: 'pagerduty2',
  role: 'pager',
  section: serviceSection({
    url: text('The address of PagerDuty.', 'https://events.pagerduty.com/v2/enqueue', alwaysUrl),
    'routing-key': secret('The key of the integration in PagerDuty.'),
    ...global,
  }),
  address: ['url'],
  concurrency: 16,
  options: {
    'routing-key': option.secret(),
    links: option.list(option.group({ href: option.text(), text: option.text() })),
  },
  needs: [
    { what: 'URL', setting: 'url', form: 'url' },
    { what: 'routing key', options: ['routing-key'], setting: 'routing-key', form: 'key' },
  ],
  form: {
    title: 'PagerDuty',
    about: () => 'PagerDuty incident',
    labels: {
      'routing-key': { label: 'Routing key', help: 'Leave empty to use the configured one.' },
      links: { label: 'Links', isRare: true },
    },
  },
  script: {
    name: 'pagerDuty2',
    goType: '*pipeline.PagerDuty2Handler',
    help: {
      pagerDuty2: ['Sends the event to PagerDuty.', '.pagerDuty2()'],
      routingKey: ['The key of the service, instead of the configured one.', ".routingKey('…')"],
      serviceKey: ['The same as routingKey.', ".serviceKey('…')"],
      link: ['Adds a link, with an optional text.', ".link('https://example.com/cpu', 'Dashboard')"],
    },
    create: script.withoutArguments,
    properties: {
      routingKey: script.text('routing-key'),
      serviceKey: script.call(['string'], ([key = '']) => ({ 'routing-key': key })),
      link: script.call(
        ['string'],
        ([href = '', label = ''], options) => ({ links: [...listOf(options['links']), { href, text: label }] }),
        'string',
      ),
    },
  },
  prepare: ({ 'routing-key': routingKey, links }, { zone }) => {
    const templates = { href: links.map(({ href }) => href), text: links.map((link) => link.text) };
    return withTemplates(templates, zone, ({ href: addresses, text: labels }, event, service, { apiUrl }) => {
      const post = (body: string) =>
        ok(withHeader(jsonPost(service.url, body), 'Accept', 'application/vnd.pagerduty+json;version=2'));
      const head = { routing_key: routingKey || service['routing-key'], dedup_key: shortId(event.id, longest.key) };
      const isOver = event.level === 'OK';
      const payload = JSON.stringify({
        summary: shortText(event.message, longest.summary),
        source: shortText(event.tags['host'] ?? 'unknown', longest.source),
        severity: isOver ? 'info' : event.level.toLowerCase(),
        timestamp: withNanoseconds(event.timeNs),
        class: event.task,
        component: '',
        group: '',
      });
      const allLinks = [
        // A link with no text shows its URL instead.
        ...addresses.map((href, index) => ({ href, text: labels[index] || href })),
        ...(event.link === undefined || addresses.includes(event.link) ? [] : [{ href: event.link, text: linkTitle }]),
      ];
      const rest = JSON.stringify({
        ...head,
        event_action: isOver ? 'resolve' : 'trigger',
        images: null,
        links: allLinks.length === 0 ? null : allLinks,
        client: 'kapacitor',
        client_url: event.link ?? apiUrl,
      });
      const lines = alertLines(event);
      const alerts = lines.length === 0 ? '' : `"alerts":${JSON.stringify(lines)},`;
      const result = seriesJsonWithin(event.series, longest.bodyBytes - utf8Length(payload + alerts + rest));
      if (!result.ok) return result;
      return post(
        `{"payload":${payload.slice(0, -1)},"custom_details":{${alerts}"result":${result.value}}},${rest.slice(1)}`,
      );
    });
  },
  testOptions: () => ({
    alert_id: 'testAlertID',
    description: 'test pagerduty2 message',
    level: 'CRITICAL',
    event_data: {
      Name: 'testPagerDuty2',
      TaskName: '',
      Category: '',
      Group: '',
      Tags: {},
      Fields: {},
      Recoverable: false,
      Result: { series: null },
    },
    timestamp: '2014-11-12T11:45:26.371Z',
    links: [
      { href: 'https://example.com/a', text: 'a' },
      { href: 'https://example.com/b', text: 'b' },
    ],
  }),
  testEvent: ({ event_data: data }) => {
    const { TaskName: task, Tags: tags } = recordOf(data);
    const host = textOf(recordOf(tags)['host']);
    return { task: textOf(task), tags: host === '' ? {} : { host } };
  },
  testNames: { alert_id: 'id', description: 'message', timestamp: 'timeNs' },
  accepted: [200, 202],
  refusalIn: verdictIn('status', 'success'),
});

/** Formats a timestamp with exactly nine decimal places in the seconds. */
function withNanoseconds(timeNs: bigint): string {
  const [seconds = '', fraction = ''] = formatRfc3339(timeNs).slice(0, -1).split('.');
  return `${seconds}.${fraction.padEnd(9, '0')}Z`;
}

/** `zenoss`: creates an event through the JSON API of Zenoss. */
import { mapValues } from '../../alerts/wire/events.ts';
import { int, map, text, type Check, type MapValue } from '../../base/config/config-fields.ts';
import { ok } from '../../base/errors/result.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import { alertService } from '../alert-service.ts';
import { alertLines } from '../group/alert-lines.ts';
import { jsonPost, withLogin } from '../http-request.ts';
import { filled, jsonIn, recordOf, textOf } from '../json-parts.ts';
import { withTemplates } from '../option-templates.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { globalWithState, login, serviceSection, urlWhenEnabled } from '../section-fields.ts';
import { shortText } from '../shorten.ts';

const longest = { summary: 256, message: 4_096 } as const;
const severities: MapValue = { ok: 'Clear', info: 'Info', warning: 'Warning', critical: 'Critical' };

const ofSeverities: Check<MapValue> = (given) =>
  Object.entries(given).every(
    ([level, value]) => Object.hasOwn(severities, level) && ['string', 'number'].includes(typeof value),
  )
    ? null
    : 'a table with a name or a number for OK, Info, Warning and Critical';

export const zenoss = alertService({
  kind: 'zenoss',
  role: 'unknown',
  section: serviceSection({
    url: text('The address of the event router, which ends in `/zport/dmd/evconsole_router`.', '', urlWhenEnabled),
    ...login,
    action: text('The router in Zenoss.', 'EventsRouter'),
    method: text('The method of that router.', 'add_event'),
    type: text('The type of the request.', 'rpc'),
    tid: int('The transaction ID of the request.', 1),
    collector: text('The collector that Zenoss shows.', 'Kapacitor'),
    'severity-map': map('The severity in Zenoss for each level, as a name or a number.', severities, {
      check: ofSeverities,
      keys: Object.keys(severities),
    }),
    ...globalWithState,
  }),
  address: ['url'],
  example: { url: 'https://zenoss.example.com/zport/dmd/evconsole_router' },
  options: {
    action: option.text(),
    method: option.text(),
    type: option.text(),
    tid: option.whole(),
    summary: option.text(),
    device: option.text(),
    component: option.text(),
    eventClassKey: option.text(),
    eventClass: option.text(),
    collector: option.text(),
    message: option.text(),
    customField: option.anyMap(),
  },
  needs: [{ what: 'URL', setting: 'url', form: 'url' }],
  form: {
    title: 'Zenoss',
    labels: {
      device: 'Device',
      component: 'Component',
      eventClass: 'Event class',
      eventClassKey: { label: 'Event class key', isRare: true },
      summary: { label: 'Summary', help: "Leave empty to use the alert's message.", isRare: true },
      message: { label: 'Message', isRare: true },
      collector: { label: 'Collector', isRare: true },
      customField: { label: 'Custom fields', isRare: true },
      action: { label: 'Router', isRare: true },
      method: { label: 'Method', isRare: true },
      type: { label: 'Request type', isRare: true },
      tid: { label: 'Transaction ID', isRare: true },
    },
  },
  script: {
    name: 'zenoss',
    goType: '*pipeline.ZenossHandler',
    help: {
      zenoss: ['Sends the event to Zenoss.', `.zenoss()\n    .device('{{ index .Tags "host" }}')`],
      action: ['The router, instead of the configured one.', ".action('EventsRouter')"],
      method: ['The method, instead of the configured one.', ".method('add_event')"],
      type: ['The type of the request, instead of the configured one.', ".type('rpc')"],
      tid: ['The transaction ID, instead of the configured one.', '.tid(1)'],
      summary: ["The short text, as a template. Defaults to the alert's message.", ".summary('{{ .ID }}')"],
      device: ['The device that the event is about, as a template.', `.device('{{ index .Tags "host" }}')`],
      component: ['The part of the device, as a template.', ".component('CPU')"],
      eventClassKey: ['The key that Zenoss maps to an event class, as a template.', ".eventClassKey('cpu')"],
      eventClass: ['The event class, as a template.', ".eventClass('/Perf/CPU')"],
      collector: ['The collector, instead of the configured one.', ".collector('Kapacitor')"],
      message: [
        "The long text in Zenoss. To set the alert's message, do so before zenoss().",
        ".message('{{ .Details }}')",
      ],
      customField: [
        'Adds a field. A string is a template, and may give JSON.',
        ".customField('task', '{{ .TaskName }}')",
      ],
      uRL: ['Has no effect. Set it in the configuration.', ".URL('https://…')"],
      username: ['Has no effect. Set it in the configuration.', ".username('…')"],
      password: ['Has no effect. Set it in the configuration.', ".password('…')"],
    },
    create: script.withoutArguments,
    properties: {
      action: script.text('action'),
      method: script.text('method'),
      type: script.text('type'),
      tid: script.whole('tid'),
      summary: script.text('summary'),
      device: script.text('device'),
      component: script.text('component'),
      eventClassKey: script.text('eventClassKey'),
      eventClass: script.text('eventClass'),
      collector: script.text('collector'),
      message: script.text('message'),
      customField: script.entryOf('customField'),
      // Accepted but ignored, as in Kapacitor 1.8.
      uRL: script.ignored,
      username: script.ignored,
      password: script.ignored,
    },
  },
  prepare: ({ action, method, type, tid, ...templates }, { zone }) =>
    withTemplates(templates, zone, (own, event, service) => {
      const level = event.level.toLowerCase();
      const data = {
        summary: shortText(own.summary || event.message, longest.summary),
        device: own.device,
        component: own.component,
        severity: service['severity-map'][level] ?? severities[level],
        evclasskey: own.eventClassKey,
        evclass: own.eventClass,
        ...filled({
          collector: own.collector || service.collector,
          message: shortText(own.message || alertLines(event).join('\n'), longest.message),
        }),
        ...mapValues(own.customField, embedded),
      };
      const body = {
        action: action || service.action,
        method: method || service.method,
        data: [data],
        type: type || service.type,
        tid: tid || service.tid,
      };
      return ok(withLogin(jsonPost(service.url, JSON.stringify(body)), service));
    }),
  testOptions: ({ action, method, type, tid, collector }) => ({
    alert_id: '1001',
    level: 'CRITICAL',
    message: 'test zenoss message',
    action,
    method,
    type,
    tid,
    summary: '',
    device: '',
    component: '',
    eventclasskey: '',
    eventclass: '',
    collector,
    custom_fields: {},
  }),
  testNames: { alert_id: 'id', eventclasskey: 'eventClassKey', eventclass: 'eventClass', custom_fields: 'customField' },
  testEvent: ({ message }) => ({ message: textOf(message) }),
  refusalIn: ({ type, message, result }) => {
    const { success, msg } = recordOf(result);
    return type === 'exception' || success === false ? { reason: textOf(msg ?? message) } : null;
  },
});

/** A text that holds a JSON object or array is sent as that value. */
function embedded(value: JsonValue): JsonValue {
  return typeof value === 'string' && /^[{[]/.test(value) ? (jsonIn(value) ?? value) : value;
}

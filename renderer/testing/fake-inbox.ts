/**
 * Fake deliveries for tests and demo scenes (`scenes.ts`). They contain the events from `fakeEvents`, as each handler
 * in `fakeTopicApi` would send them.
 */
import type { InboxDelivery, InboxPage } from '../../electron/contract/inbox.ts';
import type { Change } from '../../electron/contract/notices.ts';
import type { AlertRecord, Lab } from '../../electron/contract/state.ts';
import { idOf } from '../../electron/contract/testing/states.ts';
import { fakeEvents } from './fake-topics.ts';

export class FakeInbox {
  isEmpty = false;
  private readonly deliveries: readonly InboxDelivery[];

  constructor(deliveries: readonly InboxDelivery[]) {
    this.deliveries = deliveries;
  }

  read(after: number): InboxPage {
    if (this.isEmpty) return { first: Number.MAX_SAFE_INTEGER, deliveries: [] };
    return { first: 0, deliveries: this.deliveries.filter(({ seq }) => seq > after) };
  }
}

export function withSwitch(lab: Lab, isOn: boolean): Change {
  return { part: 'lab', value: { ...lab, plan: { ...lab.plan, catchesAlerts: isOn } } };
}

type Sent = Pick<InboxDelivery, 'handler' | 'kind' | 'to' | 'line' | 'headers' | 'body'> & { readonly delayMs: number };

const http = (host: string): InboxDelivery['headers'] => [
  ['Host', host],
  ['User-Agent', 'Kapacitor'],
  ['Content-Type', 'application/json'],
];

function slack({ event, level }: AlertRecord): Sent {
  const text = `${event} is ${level}`;
  const color = level === 'CRITICAL' ? 'danger' : level === 'WARNING' ? 'warning' : 'good';
  const attachments = [{ fallback: text, color, text, mrkdwn_in: ['text'] }];
  const body = { attachments, channel: '#ops', icon_emoji: ':fire:', text: '', username: 'kapacitor' };
  return {
    handler: 'slack-ops',
    kind: 'slack',
    to: 'hooks.slack.com',
    line: 'POST /services/••••••••',
    headers: http('hooks.slack.com'),
    body: JSON.stringify(body),
    delayMs: 41,
  };
}

function post({ event, level, at }: AlertRecord): Sent {
  const time = new Date(at).toISOString();
  const body = { id: event, message: `${event} is ${level}`, details: '', time, duration: 0, level };
  return {
    handler: 'pager',
    kind: 'post',
    to: 'pager.example.com',
    line: 'POST /pager',
    headers: http('pager.example.com'),
    body: JSON.stringify(body),
    delayMs: 39,
  };
}

function mail({ event, level }: AlertRecord): Sent {
  return {
    handler: 'mail-lead',
    kind: 'smtp',
    to: 'smtp.example.com',
    line: 'MAIL FROM kapacitor@example.com',
    headers: [
      ['From', 'kapacitor@example.com'],
      ['To', 'lead@example.com'],
      ['Subject', `${event} is ${level}`],
      ['Content-Type', 'text/html; charset=UTF-8'],
    ],
    body: `<h1>${event}</h1>\n<p>The host has 4.6 % of its CPU idle.</p>\n<p>Critical below 10 %.</p>`,
    delayMs: 64,
  };
}

function pagerduty({ event, level, at }: AlertRecord): Sent {
  const summary = `${event} is ${level}`;
  const payload = { summary, severity: 'critical', source: 'web-03', timestamp: new Date(at).toISOString() };
  const body = { event_action: 'trigger', dedup_key: event, routing_key: '••••••••', client: 'kapacitor', payload };
  return {
    handler: 'pagerduty',
    kind: 'pagerduty2',
    to: 'events.pagerduty.com',
    line: 'POST /v2/enqueue',
    headers: http('events.pagerduty.com'),
    body: JSON.stringify(body),
    delayMs: 58,
  };
}

/** Oldest first. */
export function fakeDeliveries(now: number): InboxDelivery[] {
  const sent = fakeEvents(now)
    .toReversed()
    .flatMap((alert) =>
      (alert.topic === 'on-call' ? [pagerduty(alert), mail(alert)] : [slack(alert), post(alert)]).map((one) => ({
        alert,
        one,
      })),
    );
  return sent.map(({ alert, one: { delayMs, ...request } }, index) => ({
    ...request,
    seq: index + 1,
    at: alert.at + delayMs,
    topic: alert.topic,
    event: alert.event,
    level: alert.level,
    eventAt: alert.at,
    message: `${alert.event} is ${alert.level}`,
    fields: [
      ['Series', 'cpu, host web-03'],
      ['idle', '4.6'],
    ],
    member: idOf(alert.topic === 'on-call' ? 3 : 2),
    from: '127.0.0.1:52114',
    isExample: false,
    url: request.kind === 'smtp' ? null : `https://${request.to ?? ''}${request.line.replace('POST ', '')}`,
    isCut: false,
    status: 200,
    tookMs: 2,
  }));
}

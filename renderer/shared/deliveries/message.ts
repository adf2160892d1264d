/** Extracts the message from a delivery, as its recipient would see it: a chat message, an email or an incident. */
import type { InboxDelivery } from '../../../electron/contract/inbox.ts';
import { commandLine, curl } from '../../../electron/contract/shell-word.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';

/** The `event` kind covers messages that are meant for programs or have no preview. */
export type Message =
  | { readonly kind: 'chat'; readonly place: string; readonly author: string; readonly text: string }
  | {
      readonly kind: 'mail';
      readonly from: string;
      readonly to: string;
      readonly subject: string;
      readonly html: string;
    }
  | {
      readonly kind: 'incident';
      readonly title: string;
      readonly isOver: boolean;
      readonly fields: readonly (readonly [string, string])[];
    }
  | { readonly kind: 'event' };

type Json = Readonly<Record<string, unknown>>;

export function messageOf(delivery: InboxDelivery): Message {
  const { kind, headers, body, message } = delivery;
  const header = (name: string): string => headers.find(([known]) => known === name)?.[1] ?? '';
  if (kind === 'smtp')
    return { kind: 'mail', from: header('From'), to: header('To'), subject: header('Subject'), html: body };
  const json = jsonOf(body);
  if (json === null) return kind === 'pushover' ? formMessage(body) : { kind: 'event' };
  const text = (value: unknown): string => (typeof value === 'string' ? value : '');
  const chat = (place: unknown, author: unknown, said: unknown): Message => ({
    kind: 'chat',
    place: text(place),
    author: text(author) || 'kapacitor',
    text: text(said) || message,
  });
  switch (kind) {
    case 'slack':
      return chat(json['channel'], json['username'], first(json['attachments'])['text']);
    case 'discord':
      return chat('', json['username'], first(json['embeds'])['description']);
    case 'hipchat':
      return chat('', json['from'], json['message']);
    case 'talk':
      return chat('', json['authorName'], json['text']);
    case 'teams':
      return chat('', '', message);
    case 'telegram':
      return chat(json['chat_id'], '', json['text']);
    default:
      return incidentOf(delivery, json);
  }
}

function incidentOf({ kind }: InboxDelivery, json: Json): Message {
  switch (kind) {
    case 'bigpanda':
      return incident(json['description'], json['status'] === 'ok', [
        ['Source', json['host']],
        ['Same incident', json['check']],
      ]);
    case 'servicenow': {
      const record = first(json['records']);
      // Only 0 closes an alert. InfluxData's Kapacitor sends 5 for a recovery, which leaves it open.
      return incident(record['description'], record['severity'] === '0', [
        ['Node', record['node']],
        ['Severity', record['severity']],
        ['Same incident', record['message_key']],
      ]);
    }
    case 'zenoss': {
      const data = first(json['data']);
      // The configuration may map a level to any severity, by name or by number.
      const severity = String(data['severity']);
      return incident(data['summary'], /^(clear|0)$/i.test(severity), [
        ['Device', data['device']],
        ['Severity', severity],
      ]);
    }
    case 'pagerduty2': {
      const payload = recordOf(json['payload']);
      return incident(payload['summary'], json['event_action'] === 'resolve', [
        ['Source', payload['source']],
        ['Client', json['client']],
        ['Same incident', json['dedup_key']],
      ]);
    }
    case 'pagerduty':
      return incident(json['description'], json['event_type'] === 'resolve', [
        ['Client', json['client']],
        ['Same incident', json['incident_key']],
      ]);
    case 'opsgenie':
    case 'opsgenie2':
      return incident(json['message'], false, [
        ['Source', json['source']],
        ['Same incident', json['alias']],
      ]);
    case 'victorops':
      return incident(json['state_message'], json['message_type'] === 'RECOVERY', [
        ['Same incident', json['entity_id']],
      ]);
    default:
      return { kind: 'event' };
  }
}

function incident(title: unknown, isOver: boolean, fields: readonly (readonly [string, unknown])[]): Message {
  const known = fields.flatMap(([name, value]): (readonly [string, string])[] =>
    typeof value === 'string' && value !== '' ? [[name, value]] : [],
  );
  return { kind: 'incident', title: typeof title === 'string' ? title : '', isOver, fields: known };
}

function formMessage(body: string): Message {
  const form = new URLSearchParams(body);
  const place = form.get('device') ?? '';
  return { kind: 'chat', place, author: form.get('title') ?? 'kapacitor', text: form.get('message') ?? '' };
}

export function jsonOf(text: string): Json | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Json) : null;
  } catch {
    return null;
  }
}

function recordOf(value: unknown): Json {
  return typeof value === 'object' && value !== null ? (value as Json) : {};
}

function first(list: unknown): Json {
  return Array.isArray(list) ? recordOf(list[0]) : {};
}

/** For example `Slack, #ops`, `Mail to lead@example.com` or `POST to /pager`. */
export function titleOf(delivery: InboxDelivery): string {
  const { kind, line } = delivery;
  if (kind === 'post') return line.replace(/^POST /, 'POST to ');
  const message = messageOf(delivery);
  if (message.kind === 'mail') return `Mail to ${message.to}`;
  const title = handlerKind(kind)?.form.title ?? kind;
  if (message.kind === 'incident') return `${title} incident`;
  const place = message.kind === 'chat' ? message.place : (delivery.to ?? '');
  return place === '' ? title : `${title}, ${place}`;
}

/** The caption above the preview, which says who sees the message. */
export function readerOf(delivery: InboxDelivery): string {
  const message = messageOf(delivery);
  switch (message.kind) {
    case 'chat':
      return `What ${message.place || 'the channel'} sees`;
    case 'mail':
      return `What ${message.to} sees`;
    case 'incident':
      return 'What the person on call sees';
    case 'event':
      return 'What a program receives';
  }
}

/** Headers that curl adds automatically. */
const ownHeaders = new Set(['host', 'content-length', 'connection', 'user-agent']);

/** The equivalent curl command, with secrets still masked. Null for protocols other than HTTP. */
export function curlOf({ url, line, headers, body }: InboxDelivery): string | null {
  if (url === null) return null;
  const [method = 'POST'] = line.split(' ');
  const given = headers.filter(([name]) => !ownHeaders.has(name.toLowerCase()));
  const named = given.flatMap(([name, value]) => ['-H', `${name}: ${value}`]);
  return commandLine(curl, '-X', method, url, ...named, '--data-raw', body.trimEnd());
}

/**
 * Decides which requests go to a lab's inbox instead of their targets, and creates the posts for the inbox. Handler
 * definitions are not modified.
 */
import { feedOf } from '../alerts/model/script-topic.ts';
import type { CaughtRequest } from '../api/caught-request.ts';
import { shownTopic } from '../base/rules/script-topic.ts';
import { eventJson } from './event-json.ts';
import type { AlertEvent, HandlerSpec } from '../alerts/model/event.ts';
import { formatRfc3339 } from '../base/time/rfc3339.ts';
import { describeRequest, hostsOf } from './describe-request.ts';
import type { HandlerEnvironment, Inbox } from './environment.ts';
import { failureOf } from './failure.ts';
import type { Delivery } from './handler-kind.ts';
import { jsonPost, withHeader } from './http-request.ts';
import type { OutgoingRequest } from './ports.ts';
import { alertServices } from './registry.ts';

/**
 * Where a request is sent. `both` is used for log files: each line is written as usual, and the inbox gets a copy,
 * because the lab doesn't show these lines anywhere else.
 */
export type Way = 'target' | 'inbox' | 'both';

export function wayOf(request: OutgoingRequest, { isHere }: Inbox): Way {
  if (isHere === null) return 'inbox';
  if (request.port === 'append') return 'both';
  return hostsOf(request).every(isHere) ? 'target' : 'inbox';
}

/**
 * Builds the request that posts an alert to the inbox. `delivery` is what the handler would have sent, or null if that
 * could not be built.
 */
export function toInbox(
  spec: HandlerSpec,
  event: AlertEvent,
  delivery: Delivery | null,
  { inbox, memberId, isExample }: InboxSender,
): Delivery {
  const caught: CaughtRequest | null =
    delivery === null
      ? null
      : { handler: spec.id, kind: spec.kind, isExample, ...describeRequest(delivery.request, delivery.secrets) };
  const json = eventJson(event);
  const { id, message, level, timeNs } = event;
  const known = json.ok ? json.value : JSON.stringify({ id, message, time: formatRfc3339(timeNs), level });
  const body = caught === null ? known : `${known.slice(0, -1)},"caught":${JSON.stringify(caught)}}`;
  const post = jsonPost(`${inbox}/t/${encodeURIComponent(shownTopic(feedOf(spec)))}`, `${body}\n`);
  const request = withHeader(post, 'X-Kapacitor-Handler', spec.kind);
  return {
    request: memberId === null ? request : withHeader(request, 'X-Kapacitor-Member', memberId),
    judge: (answer) =>
      answer !== null && 'status' in answer && answer.status === 200
        ? null
        : failureOf(
            answer,
            `the lab's inbox refused the alert: ${answer !== null && 'body' in answer ? answer.body : ''}`,
          ),
    failed: (reason) => `cannot reach the lab's inbox: ${reason}`,
    secrets: [],
  };
}

interface InboxSender {
  /** The inbox's base URL. */
  readonly inbox: string;
  readonly memberId: string | null;
  readonly isExample: boolean;
}

/**
 * Redirects a service test to the inbox, without credentials. The inbox accepts the request but stores nothing, because
 * a test contains no alert.
 */
export function testToInbox(request: OutgoingRequest, inbox: string): OutgoingRequest {
  return jsonPost(`${inbox}/posts`, 'message' in request ? JSON.stringify(request.message) : '{}');
}

type Config = HandlerEnvironment['config'];

/**
 * Returns the configuration as it would be if every service were set up. Disabled services get example values for their
 * required options. This lets the inbox show what a handler would send, even before the user has an account with the
 * service.
 */
export function withExamples(config: Config): Config {
  const services = Array.from(alertServices.values(), ({ name, section, example }) => {
    const complete = (element: unknown): unknown => {
      if (typeof element !== 'object' || element === null || Reflect.get(element, 'enabled') !== false) return element;
      const missing = Object.entries(example).filter(
        ([option]) => JSON.stringify(Reflect.get(element, option)) === JSON.stringify(section.fields[option]?.default),
      );
      return { ...element, ...Object.fromEntries(missing), enabled: true };
    };
    const value = config[name];
    return [name, Array.isArray(value) ? value.map(complete) : complete(value)] as const;
  });
  return { ...config, ...Object.fromEntries(services) };
}

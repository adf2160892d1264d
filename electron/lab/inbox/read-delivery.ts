/**
 * Parses a delivery to the inbox: the alert and its HTTP request. The request may have been meant for another service
 * and redirected by a member.
 */
import type { IncomingMessage } from 'node:http';
import { z } from 'zod';
import { caughtRequest } from '../../../member/api/caught-request.ts';
import { isSecret } from '../../../member/base/secrets/secret.ts';
import type { InboxDelivery as EventDelivery } from '../../watch/alert-log.ts';
import { instantMs } from '../../watch/instant.ts';
import type { InboxDelivery } from '../../contract/inbox.ts';
import { level } from '../../contract/state.ts';

const row = z.array(z.unknown());
const alertBody = z.object({
  id: z.string(),
  time: z.string(),
  level,
  message: z.string().catch(''),
  data: z
    .object({
      series: z.array(
        z.object({
          name: z.string().catch(''),
          tags: z.record(z.string(), z.string()).catch({}),
          columns: z.array(z.string()).catch([]),
          values: z.array(row).catch([]),
        }),
      ),
    })
    .catch({ series: [] }),
  link: z.string().optional().catch(undefined),
  caught: caughtRequest.optional().catch(undefined),
});

export type ReadAlert = Omit<z.infer<typeof alertBody>, 'id'> & { readonly event: string };

/** Null if the body is not an alert. */
export function readAlert(body: string): ReadAlert | null {
  let json: unknown;
  try {
    json = JSON.parse(body);
  } catch {
    return null;
  }

  const alert = alertBody.safeParse(json);
  if (!alert.success) return null;

  const { id: event, ...rest } = alert.data;
  return { event, ...rest };
}

/**
 * Builds the delivery shown to the user. If a member redirected the alert, this shows the original request. Otherwise
 * it shows the request sent to the inbox.
 */
export function shownDelivery(
  request: IncomingMessage,
  { body, alert, url }: { readonly body: string; readonly alert: ReadAlert; readonly url: string },
  { topic, member, at, path }: EventDelivery,
): Omit<InboxDelivery, 'seq' | 'isCut' | 'tookMs'> {
  const { event, time, message, link, caught } = alert;
  const headers = maskedHeaders(request);
  const direct = { handler: null, kind: 'post', to: null, isExample: false, line: `POST ${path}`, url, headers, body };

  return {
    at,
    topic,
    event,
    level: alert.level,
    eventAt: instantMs(time) ?? at,
    message,
    ...(link !== undefined && { link }),
    fields: fieldsOf(alert),
    member,
    from: `${request.socket.remoteAddress ?? ''}:${request.socket.remotePort ?? ''}`,
    status: 200,
    ...(caught ?? direct),
  };
}

function maskedHeaders({ rawHeaders }: IncomingMessage): [string, string][] {
  const headers: [string, string][] = [];

  // Names and values alternate.
  for (let index = 0; index < rawHeaders.length; index += 2) {
    const [name = '', value = ''] = rawHeaders.slice(index, index + 2);
    headers.push([name, isSecret(name, value, 'request') ? '••••••••' : value]);
  }
  return headers;
}

/** The name and tags of the series, and the values of its last row. */
function fieldsOf({ data }: ReadAlert): [string, string][] {
  const [series] = data.series;
  if (series === undefined) return [];

  const tags = Object.entries(series.tags).map(([tag, value]) => `${tag} ${value}`);
  const values = series.values.at(-1) ?? [];
  const columns = series.columns.flatMap((name, index): [string, string][] => {
    const value = values[index];
    return name === 'time' ? [] : [[name, typeof value === 'string' ? value : JSON.stringify(value ?? null)]];
  });
  return [['Series', [series.name, ...tags].join(', ')], ...columns];
}

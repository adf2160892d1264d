/** `GET /v1preview/logs`: a log session that continues until its client disconnects (http-api.md#logs). */
import type { ServerResponse } from 'node:http';
import type { Log } from '../../io/log/log.ts';
import { openLogSession, type LogSession } from '../../io/log/log-session.ts';
import { previewPath } from '../../api/paths.ts';
import { prettyJson } from '../../io/documents/go-json.ts';
import type { Route } from '../router.ts';

export interface LogsApi {
  readonly log: Log;
  newId(): string;
}

/** Maximum amount of data to buffer for a slow reader before the session is closed. */
const backlogLimitBytes = 8 * 1024 * 1024;

export function logRoutes(api: LogsApi): readonly Route[] {
  const handle: Route['handle'] = (exchange) => {
    const session = openLogSession(exchange.query.entries(), exchange.header('accept') ?? '');
    if (session.ok) return { kind: 'stream', write: (response) => stream(response, session.value, api) };
    const text = prettyJson({ error: session.error });
    return { kind: 'text', status: 400, text, contentType: 'text/plain; charset=utf-8' };
  };
  return [{ method: 'GET', pattern: `${previewPath}/logs`, isPlain: true, handle }];
}

async function stream(response: ServerResponse, session: LogSession, api: LogsApi): Promise<void> {
  const { contentType } = session;
  response.writeHead(200, { 'Content-Type': contentType });
  response.flushHeaders();
  const logger = api.log.with(['service', 'sessions']);
  const id = api.newId();
  const listening = api.log.listen((event) => {
    const line = session.line(event);
    if (line === undefined || response.destroyed) return;
    response.write(line);
    if (response.writableLength > backlogLimitBytes) response.destroy();
  });
  logger.info('created log session', ['id', id], ['content-type', contentType]);
  await new Promise<void>((resolve) => response.once('close', resolve));
  listening.dispose();
  logger.info('deleted log session', ['id', id], ['content-type', contentType]);
}

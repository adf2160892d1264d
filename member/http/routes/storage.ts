/**
 * `/storage`: lists the stores and provides a consistent backup of all data (http-api.md#storage-and-service-tests).
 */
import type { FileHandle } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { pipeline } from 'node:stream/promises';
import type { Result } from '../../base/errors/result.ts';
import { isWireObject } from '../../base/values/wire-value.ts';
import { basePath } from '../../api/paths.ts';
import { failure, json, noContent, type Exchange, type PlainReply } from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Route } from '../router.ts';
import { selfLink } from './task-view.ts';

export interface StorageApi {
  /** Opens a copy of the store. The route is responsible for closing the file. */
  backup(): Promise<Result<FileHandle, string>>;
}

const storesPath = `${basePath}/storage/stores`;
const storeNames = ['tasks', 'recordings', 'replays', 'handler-specs', 'topic-states', 'overrides', 'load'];

export function storageRoutes(api: StorageApi): readonly Route[] {
  return [
    {
      method: 'GET',
      pattern: storesPath,
      handle: () =>
        json({
          link: selfLink(storesPath),
          storage: storeNames.map((name) => ({ link: selfLink(`${storesPath}/${name}`), name })),
        }),
    },
    { method: 'POST', pattern: `${basePath}/storage/`, handle: act },
    {
      method: 'GET',
      pattern: `${basePath}/storage/backup`,
      isPlain: true,
      isRecorded: true,
      handle: async () => {
        const copy = await api.backup();
        if (!copy.ok) return failure(500, copy.error);
        return { kind: 'stream', write: (response) => sendFile(response, copy.value) };
      },
    },
  ];
}

async function act(exchange: Exchange): Promise<PlainReply> {
  const name = exchange.path.startsWith(`${storesPath}/`) ? exchange.path.slice(storesPath.length + 1) : exchange.path;
  if (!storeNames.includes(name)) return failure(404, `unknown storage ${JSON.stringify(name)}`);
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, `failed to unmarshal storage action ${body.error}`);
  const action = isWireObject(body.value) ? body.value['action'] : undefined;
  // Kapacitor 1.5.4 rebuilds its indexes here. Our store has no separate indexes, so `rebuild` does nothing.
  if (action !== 'rebuild')
    return failure(400, `unknown storage action ${JSON.stringify(action ?? null)}, use "rebuild"`);
  return noContent;
}

async function sendFile(response: ServerResponse, file: FileHandle): Promise<void> {
  try {
    response.writeHead(200, {
      'Content-Type': 'application/octet-stream',
      'Content-Disposition': 'attachment; filename="kapacitor.db"',
      'Content-Length': (await file.stat()).size,
    });
    await pipeline(file.createReadStream({ autoClose: false }), response);
  } finally {
    await file.close();
  }
}

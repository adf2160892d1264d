/** Records what nodes would send or change, without any real side effects. Every request succeeds asynchronously. */
import { ok } from '../../../member/base/errors/result.ts';
import type { WriteBody } from '../../../member/influx/block.ts';
import { formatRow } from '../../../member/influx/line-protocol/write.ts';
import type { EffectPorts, HttpRequest } from '../../../member/pipeline/environment.ts';
import type { SideloadFiles } from '../../../member/pipeline/ports/node-ports.ts';
import type { SideloadFolders } from './input.ts';
import type { Watcher } from './watcher.ts';

const noFiles: SideloadFiles = new Map();

/** `later` queues a simulated response, so that the node receives it only after the current step has finished. */
export function effectPorts(
  node: string,
  watcher: Pick<Watcher, 'sent' | 'wrote' | 'log'>,
  later: (answer: () => void) => void,
  folders: SideloadFolders | undefined,
): EffectPorts {
  return {
    http: {
      // A preview has no access to the member's configured endpoints, so any name is accepted.
      endpoint: () => ({ rowTemplate: '' }),
      post: ({ target, headers, body }, done) => {
        watcher.sent(node, { kind: 'http-post', target: targetText(target), headers, body });
        later(() => done({ kind: 'answer', status: 200, body: '' }));
      },
    },
    influx: {
      check: () => ok(undefined),
      write: ({ consistency: _consistency, ...request }, done) => {
        watcher.sent(node, { kind: 'influx-write', ...request });
        watcher.wrote(() => request);
        later(() => done(null));
      },
      execute: (cluster, statement, done) => {
        watcher.sent(node, { kind: 'influx-query', cluster, statement });
        later(() => done(null));
      },
      // A preview sends no queries, because its sample data already contains their results.
      select: () => () => {},
    },
    loopback: {
      write: (body) => {
        const [first] = body.blocks;
        const { database = '', retentionPolicy = '' } = first ?? {};
        watcher.sent(node, {
          kind: 'loopback',
          database,
          retentionPolicy,
          lines: linesOf(body, linesShown),
          points: body.rowCount,
        });
        watcher.wrote(() => ({ database, retentionPolicy, precision: 'ns', lines: linesOf(body, Infinity) }));
        return ok(undefined);
      },
    },
    // A preview reads no files. Without given ones, every field and tag gets its default.
    sideload: { open: (source) => ok({ files: () => folders?.get(source) ?? noFiles, close: () => {} }) },
    // In a preview, every resource reports one replica, and every scaling request succeeds.
    autoscale: {
      cluster: (system, id) =>
        ok({
          replicas: (_resource, done) => later(() => done(ok(1))),
          setReplicas: ({ namespace, kind, name }, replicas, done) => {
            watcher.sent(node, { kind: 'scale', system, cluster: id, namespace, resourceKind: kind, name, replicas });
            later(() => done(ok(undefined)));
          },
        }),
    },
    log: (entry) => watcher.log(entry),
  };
}

function targetText(target: HttpRequest['target']): string {
  return target.kind === 'url' ? target.url : target.name;
}

/**
 * Maximum number of lines kept for one write. There is no point in formatting more, because the preview truncates long
 * texts.
 */
const linesShown = 100;

function linesOf({ blocks }: WriteBody, most: number): string {
  const lines: string[] = [];
  for (const block of blocks)
    for (let row = 0; row < block.length && lines.length < most; row++) lines.push(formatRow(block, row));
  return lines.join('\n');
}

/**
 * Wraps the ports (the member's interfaces to outside systems) for a lab that runs copies of real tasks. The copies
 * must not affect the systems that the real tasks control, so InfluxDB writes and autoscaling requests are logged
 * instead of sent.
 */
import { maskedText } from '../../base/secrets/find-secrets.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { InfluxPort } from '../../pipeline/environment.ts';
import type { AutoscalePort, ScalingCluster, SideloadPort } from '../../pipeline/ports/node-ports.ts';
import type { Logger } from '../log/log.ts';
import { sourceFolder } from '../sideload/source-folder.ts';
import { isWebSource } from '../sideload/web-sources.ts';

interface Sandbox {
  /**
   * Whether requests are only logged instead of sent. Checked for each request, because the setting may change while
   * tasks run.
   */
  readonly isSandboxed: () => boolean;
  readonly logger: Logger;
}

export function sandboxedInflux(port: InfluxPort, { isSandboxed, logger }: Sandbox): InfluxPort {
  return {
    check: (cluster) => (isSandboxed() ? ok(undefined) : port.check(cluster)),
    serverOf: (cluster) => (isSandboxed() ? undefined : port.serverOf?.(cluster)),
    hasTimeout: (cluster) => port.hasTimeout?.(cluster) === true,
    isAway: (cluster) => port.isAway?.(cluster) === true,
    select: (cluster, statement, receiver) => port.select(cluster, statement, receiver),
    write(request, done) {
      if (!isSandboxed()) return port.write(request, done);
      const { cluster, database, retentionPolicy, points } = request;
      logger.info(
        'points kept in this lab',
        ['cluster', cluster],
        ['database', database],
        ['retention_policy', retentionPolicy],
        ['points', points],
      );
      queueMicrotask(() => done(null));
    },
    execute(cluster, statement, done) {
      if (!isSandboxed()) return port.execute(cluster, statement, done);
      logger.info('statement kept in this lab', ['cluster', cluster], ['statement', statement]);
      queueMicrotask(() => done(null));
    },
  };
}

export function sandboxedScaling(port: AutoscalePort, { isSandboxed, logger }: Sandbox): AutoscalePort {
  return { cluster: (system, id) => (isSandboxed() ? ok(recordingCluster(logger, system)) : port.cluster(system, id)) };
}

/**
 * Prevents tasks that were copied into a lab from reading web addresses and network shares. On Windows, reading a path
 * such as `//host/share` would log in to that host with the user's credentials.
 */
export function sandboxedSideload(port: SideloadPort, { isSandboxed }: Sandbox): SideloadPort {
  return {
    open(url, loaded) {
      if (isSandboxed() && isWebSource(url))
        return err(`imported tasks may not fetch ${maskedText(url)}; use a local folder`);
      const folder = sourceFolder(url);
      const isRefused = isSandboxed() && folder.ok && /^\/[/\\?]/.test(folder.value);
      return isRefused
        ? err(`imported tasks may not read the network share ${url}; use a local folder`)
        : port.open(url, loaded);
    },
  };
}

/**
 * A fake cluster that scales nothing. It logs and remembers the replica counts that tasks set, so that a task reads
 * back the count it last set.
 */
function recordingCluster(logger: Logger, system: string): ScalingCluster {
  const replicas = new Map<string, number>();
  const keyOf = (resource: object): string => JSON.stringify(resource);
  return {
    replicas: (resource, done) => queueMicrotask(() => done(ok(replicas.get(keyOf(resource)) ?? 1))),
    setReplicas(resource, count, done) {
      replicas.set(keyOf(resource), count);
      logger.info('replicas kept in this lab', ['system', system], ['name', resource.name], ['replicas', count]);
      queueMicrotask(() => done(ok(undefined)));
    },
  };
}

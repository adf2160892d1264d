/**
 * Line protocol over UDP. Each datagram is treated like the body of one write request. Invalid lines are logged.
 * The sender never gets a response.
 */
import { existsSync, readFileSync } from 'node:fs';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { WriteBody } from '../../influx/block.ts';
import { siftWrite } from '../../influx/line-protocol/bad-lines.ts';
import type { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import { listenFailure, type ListenAddress } from '../network/listen-address.ts';
import type { Logger } from '../log/log.ts';
import { readDatagrams } from './datagram-reader.ts';

/** Without `read-buffer`, the system is asked for room for as many packets as may wait. macOS refuses over 7 MB. */
const packetBytes = 2048;
const fewestPackets = 100;
const mostUsualBytes = 6 * 1024 * 1024;
const countAfterMs = 1_000;

const troubles = {
  // Linux lowers a size that is above its limit, but macOS refuses it.
  buffer: "the UDP read buffer is too large, so the system's default applies",
  socket: 'udp listener failed',
};

export interface UdpListenerOptions {
  readonly database: string;
  readonly retentionPolicy: string;
  readonly parser: LineProtocolParser;
  readonly nowNs: () => bigint;
  readonly accept: (body: WriteBody, database: string, retentionPolicy: string) => Promise<void> | undefined;
  /** How many packets can wait while the member is busy. */
  readonly bufferPackets: number;
  /** Size of the socket's receive buffer. With 0, it follows from `bufferPackets`. */
  readonly readBufferBytes: number;
  readonly onDropped: (packets: number) => void;
  /** Converts data in another format to line protocol. */
  readonly translate?: (datagram: Buffer) => Buffer;
  readonly logger: Logger;
}

export interface PointListener {
  readonly port: number;
  readonly close: () => Promise<void>;
}

/** Parses complete lines and passes their points to the tasks. Logs an error if some are invalid. */
export function takeLines(lines: Buffer, options: UdpListenerOptions): Promise<void> | undefined {
  const { parser, database, retentionPolicy, nowNs } = options;
  const bytes = options.translate?.(lines) ?? lines;
  const { points, error } = siftWrite(parser, bytes, { database, retentionPolicy, precision: 'n', nowNs: nowNs() });
  if (error !== null) options.logger.error('cannot parse points', ['database', database], ['err', error]);
  return options.accept(points, database, retentionPolicy);
}

export async function openUdpListener(
  address: ListenAddress,
  options: UdpListenerOptions,
): Promise<Result<PointListener, string>> {
  const { bufferPackets: packets, readBufferBytes, logger } = options;
  const type = address.host.includes(':') || address.host === '' ? 'udp6' : 'udp4';
  const bufferBytes = readBufferBytes || Math.min(Math.max(packets, fewestPackets) * packetBytes, mostUsualBytes);

  // Packets are dropped only while others arrive, so an idle listener needs no timer.
  let countTimer: NodeJS.Timeout | undefined;
  let counted = 0;
  const countDrops = (): void => {
    countTimer = undefined;
    if (!opened.ok) return;

    const total = opened.value.dropped() + droppedBySystem(type, opened.value.port);
    if (total <= counted) return;
    logger.error('UDP packets were dropped', ['database', options.database], ['count', total - counted]);
    options.onDropped(total - counted);
    counted = total;
  };

  const opened = await readDatagrams(
    { type, host: address.host || undefined, port: address.port, packets, bufferBytes },
    {
      onDatagram(datagram) {
        countTimer ??= setTimeout(countDrops, countAfterMs).unref();
        void takeLines(datagram, options);
      },
      onTrouble: (kind, message) => logger.error(troubles[kind], ['err', message]),
    },
  );
  if (!opened.ok) return err(listenFailure(opened.error, 'udp', address));

  const { port, close } = opened.value;
  return ok({ port, close: () => close().then(() => clearTimeout(countTimer)) });
}

/** Only Linux tells, in the last column of its table of sockets. */
function droppedBySystem(type: 'udp4' | 'udp6', port: number): number {
  const table = type === 'udp6' ? '/proc/net/udp6' : '/proc/net/udp';
  if (!existsSync(table)) return 0;

  const ownPort = `:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  const sockets = readFileSync(table, 'latin1')
    .split('\n')
    .map((line) => line.trim().split(/ +/));
  return Number(sockets.find(([, local = '']) => local.endsWith(ownPort))?.at(-1) ?? 0);
}

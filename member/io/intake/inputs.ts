/** Data inputs other than the HTTP API: `[[udp]]` with line protocol, and `[[graphite]]` over TCP or UDP. */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { decodeText } from '../../base/files/text-decoding.ts';
import type { MemberConfig } from '../../config/config.ts';
import { createGraphiteReader, type GraphiteReader } from '../../influx/graphite.ts';
import { formatLine } from '../../influx/line-protocol/write.ts';
import { parseListenAddress } from '../network/listen-address.ts';
import type { Logger } from '../log/log.ts';
import { openTcpListener } from './tcp-listener.ts';
import { openUdpListener, takeLines, type PointListener, type UdpListenerOptions } from './udp-listener.ts';

export type InputOptions = Omit<
  UdpListenerOptions,
  'database' | 'retentionPolicy' | 'bufferPackets' | 'readBufferBytes' | 'translate'
>;

type Placed = InputOptions & Pick<UdpListenerOptions, 'database' | 'retentionPolicy'>;
type Opened = Promise<Result<PointListener, string>>;

/** `[[graphite]]` has no option for this. It is the default of `[[udp]]`. */
const graphitePackets = 1000;

/** Opens all enabled inputs. If any of them fails, none is left open. */
export async function openInputs(
  config: MemberConfig,
  options: InputOptions,
): Promise<Result<readonly PointListener[], string>> {
  const elements = [...config.udp, ...config.graphite].filter(({ enabled }) => enabled);
  const opened: PointListener[] = [];
  for (const element of elements) {
    const retentionPolicy = element['retention-policy'] || config['default-retention-policy'];
    const placed = { ...options, database: element.database, retentionPolicy };
    const listener = await ('templates' in element ? openGraphite(element, placed) : openUdp(element, placed));
    if (listener.ok) {
      opened.push(listener.value);
      continue;
    }
    for (const one of opened) await one.close();
    return listener;
  }
  return ok(opened);
}

async function openUdp(element: MemberConfig['udp'][number], options: Placed): Opened {
  const address = parseListenAddress(element['bind-address']);
  if (!address.ok) return address;
  return openUdpListener(address.value, {
    ...options,
    bufferPackets: element.buffer,
    readBufferBytes: element['read-buffer'],
  });
}

async function openGraphite(element: MemberConfig['graphite'][number], options: Placed): Opened {
  const { templates, tags, separator, protocol } = element;
  const reader = createGraphiteReader({ templates, tags, separator: separator === '' ? '.' : separator });
  if (!reader.ok) return err(`[[graphite]] ${reader.error}`);
  const address = parseListenAddress(element['bind-address']);
  if (!address.ok) return err(`[[graphite]] bind-address: ${address.error}`);
  const logger = options.logger.with(['service', 'graphite']);
  const translate = (lines: Buffer): Buffer => toLineProtocol(lines, reader.value, options.nowNs(), logger);
  const buffers = { bufferPackets: graphitePackets, readBufferBytes: element['udp-read-buffer'] };
  const listening = { ...options, ...buffers, logger, translate };
  if (protocol === 'udp') return openUdpListener(address.value, listening);
  return openTcpListener(address.value, (lines) => takeLines(lines, listening));
}

/**
 * Converts Graphite lines to line protocol and skips invalid ones. Only the first invalid line is logged, because a
 * buggy client repeats its mistake on every line.
 */
function toLineProtocol(lines: Buffer, reader: GraphiteReader, nowNs: bigint, logger: Logger): Buffer {
  let text = '';
  let wrong = 0;
  let firstWrong = '';
  for (const line of decodeText(lines).text.split('\n')) {
    const point = reader.read(line, nowNs);
    if (!point.ok) {
      firstWrong ||= `${line.trim().slice(0, 200)}: ${point.error}`;
      wrong++;
    } else if (point.value !== null) text += `${formatLine(point.value, 1n)}\n`;
  }
  if (wrong > 0) logger.error('cannot read Graphite lines', ['count', wrong], ['first', firstWrong]);
  return Buffer.from(text);
}

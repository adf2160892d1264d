/** Data inputs other than the HTTP API: `[[udp]]` with line protocol, and `[[graphite]]` over TCP or UDP. */
import { err, ok, type Result } from '../../base/result.ts';
import type { MemberConfig } from '../../config/config.ts';
import { createGraphiteReader, type GraphiteReader } from '../../influx/graphite.ts';
import { formatLine } from '../../influx/line-protocol/write.ts';
import { parseListenAddress } from '../http/listen-address.ts';
import type { Logger } from '../log/log.ts';
import { openTcpListener } from '../tcp/tcp-listener.ts';
import { openUdpListener, type PointListener, type UdpListenerOptions } from '../udp/udp-listener.ts';

export type InputOptions = Omit<UdpListenerOptions, 'database' | 'retentionPolicy' | 'readBufferBytes' | 'translate'>;

type Opened = Promise<Result<PointListener, string>>;

/** Opens all enabled inputs. If any of them fails, none is left open. */
export async function openInputs(
  config: MemberConfig,
  options: InputOptions,
): Promise<Result<readonly PointListener[], string>> {
  const retentionPolicy = config['default-retention-policy'];
  const withPolicy = <E extends { readonly enabled: boolean; readonly 'retention-policy': string }>(
    elements: readonly E[],
  ): readonly E[] =>
    elements
      .filter(({ enabled }) => enabled)
      .map((element) =>
        element['retention-policy'] === '' ? { ...element, 'retention-policy': retentionPolicy } : element,
      );
  const openers: readonly (() => Opened)[] = [
    ...withPolicy(config.udp).map((element) => () => openUdp(element, options)),
    ...withPolicy(config.graphite).map((element) => () => openGraphite(element, options)),
  ];
  const opened: PointListener[] = [];
  for (const open of openers) {
    const listener = await open();
    if (listener.ok) {
      opened.push(listener.value);
      continue;
    }
    for (const one of opened) await one.close();
    return listener;
  }
  return ok(opened);
}

async function openUdp(element: MemberConfig['udp'][number], options: InputOptions): Opened {
  const address = parseListenAddress(element['bind-address']);
  if (!address.ok) return address;
  return openUdpListener(address.value, {
    ...options,
    database: element.database,
    retentionPolicy: element['retention-policy'],
    readBufferBytes: element['read-buffer'],
  });
}

async function openGraphite(element: MemberConfig['graphite'][number], options: InputOptions): Opened {
  const { database, templates, tags, separator, protocol } = element;
  const reader = createGraphiteReader({ templates, tags, separator: separator === '' ? '.' : separator });
  if (!reader.ok) return err(`[[graphite]] ${reader.error}`);
  const address = parseListenAddress(element['bind-address']);
  if (!address.ok) return err(`[[graphite]] bind-address: ${address.error}`);
  const retentionPolicy = element['retention-policy'];
  const logger = options.logger.with(['service', 'graphite']);
  const translate = (lines: Buffer): Buffer => toLineProtocol(lines, reader.value, options.nowNs(), logger);
  if (protocol === 'udp') {
    const readBufferBytes = element['udp-read-buffer'];
    return openUdpListener(address.value, {
      ...options,
      logger,
      database,
      retentionPolicy,
      readBufferBytes,
      translate,
    });
  }
  return openTcpListener(address.value, (lines) => {
    const parsed = options.parser.parse(translate(lines), {
      database,
      retentionPolicy,
      precision: 'n',
      nowNs: options.nowNs(),
    });
    if (parsed.ok) return options.accept(parsed.value, database, retentionPolicy);
    logger.error('cannot parse points', ['database', database], ['err', parsed.error]);
    return undefined;
  });
}

/**
 * Converts Graphite lines to line protocol and skips invalid ones. Only the first invalid line is logged, because a
 * buggy client repeats its mistake on every line.
 */
function toLineProtocol(lines: Buffer, reader: GraphiteReader, nowNs: bigint, logger: Logger): Buffer {
  let text = '';
  let wrong = 0;
  let firstWrong = '';
  for (const line of lines.toString('utf8').split('\n')) {
    const point = reader.read(line, nowNs);
    if (!point.ok) {
      firstWrong ||= `${line.trim().slice(0, 200)}: ${point.error}`;
      wrong++;
    } else if (point.value !== null) text += `${formatLine(point.value, 1n)}\n`;
  }
  if (wrong > 0) logger.error('cannot read Graphite lines', ['count', wrong], ['first', firstWrong]);
  return Buffer.from(text);
}

/** `/debug/pprof`: profiles with the same names as in 1.5.4, populated with the data that Node provides. */
import { gzipSync } from 'node:zlib';
import { encodePprof, type Profile } from '../../io/profiling/pprof.ts';
import { cpuProfile, momentProfiles, recordCpu } from '../../io/profiling/runtime-profiles.ts';
import { basePath } from '../../api/paths.ts';
import type { Exchange, PlainReply } from '../exchange.ts';
import type { Route } from '../router.ts';

const path = `${basePath}/debug/pprof`;
const plain = 'text/plain; charset=utf-8';
/** Maximum duration of a profile. Kapacitor 1.5.4 has no limit. */
const longestSeconds = 600;

export function pprofRoutes(commandLine: readonly string[]): readonly Route[] {
  const route = (name: string, handle: Route['handle']): Route => ({
    method: 'GET',
    pattern: `${path}/${name}`,
    isDebug: true,
    handle,
  });
  return [
    route('', (exchange) => moment(exchange)),
    route('cmdline', () => text(commandLine.join('\0'))),
    route('profile', async (exchange) => {
      const recorded = await recordCpu(durationMs(exchange, 30));
      return file('profile', gzipSync(encodePprof(cpuProfile(recorded))));
    }),
    route('symbol', () => text('num_symbols: 0\n')),
    // Returns a CPU profile in V8's own JSON format, which Chrome's developer tools can open.
    route('trace', async (exchange) =>
      file('trace', Buffer.from(JSON.stringify(await recordCpu(durationMs(exchange, 1))))),
    ),
  ];
}

function moment(exchange: Exchange): PlainReply {
  const name = exchange.path.slice(path.length + 1);
  if (name === '') return { kind: 'text', status: 200, text: index(), contentType: 'text/html; charset=utf-8' };
  const make = Object.hasOwn(momentProfiles, name) ? momentProfiles[name] : undefined;
  if (make === undefined) return { ...text('Unknown profile\n'), status: 404 };
  const profile = make();
  return Number(exchange.query.get('debug')) > 0
    ? text(readable(name, profile))
    : file(name, gzipSync(encodePprof(profile)));
}

function durationMs({ query }: Exchange, usual: number): number {
  const seconds = Number(query.get('seconds'));
  return 1000 * (seconds > 0 ? Math.min(seconds, longestSeconds) : usual);
}

function index(): string {
  const names = ['cmdline', ...Object.keys(momentProfiles), 'profile', 'symbol', 'trace'];
  const links = names.map((name) => `<a href="${name}">${name}</a><br>\n`).join('');
  return `<html>\n<head>\n<title>/debug/pprof/</title>\n</head>\n<body>\n${links}</body>\n</html>\n`;
}

function readable(name: string, { unit, samples }: Profile): string {
  const total = samples.reduce((sum, { value }) => sum + value, 0);
  const lines = samples.map(({ stack, value }) => `${value} ${stack.map((frame) => frame.name).join(' ')}\n`);
  return `${name} profile: total ${total} ${unit}\n${lines.join('')}`;
}

function text(content: string): PlainReply & { readonly kind: 'text' } {
  return { kind: 'text', status: 200, text: content, contentType: plain };
}

function file(fileName: string, bytes: Uint8Array): PlainReply {
  return { kind: 'bytes', status: 200, bytes, contentType: 'application/octet-stream', fileName };
}

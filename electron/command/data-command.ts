/** Converts the arguments of `kapacitor-lab data` to a host call. Has no side effects. */
import { parse } from 'node:path';
import { err, ok, type Result } from '../../member/base/result.ts';
import { shape } from '../contract/sample-data.ts';
import type { ClientCommand } from './arguments.ts';
import type { FaultCall } from './fault-command.ts';
import { dbrpArgument } from './script-arguments.ts';

type ReadFile = (file: string) => Result<string, string>;

/** If the arguments are invalid, the error shows the correct syntax. */
export function dataCalls(command: ClientCommand, read: ReadFile): Result<FaultCall[], string> {
  const { words, afterSeconds } = command;
  const [host = '', wanted] = words;
  if (command.dbrp !== undefined && host !== 'write') return err('--dbrp applies only to kapacitor-lab data write');
  if (host === 'write' || host === 'stop') return seriesCalls(command, read);
  if (words.length === 1 && (host === 'pause' || host === 'resume'))
    return ok([{ name: 'data.pause', input: { paused: host === 'pause' } }]);
  if (words.length !== 2) return err('usage: kapacitor-lab data HOST SHAPE, as in kapacitor-lab data web-01 spike');
  const chosen = shape.safeParse(wanted);
  if (!chosen.success) return err(`A shape must be ${shape.options.join(', ')}, not ${JSON.stringify(wanted)}.`);
  return ok([{ name: 'data.shape', input: { host, shape: chosen.data, afterSeconds } }]);
}

/** A series is named after its file, so that `stop` takes either. */
function seriesCalls({ words, afterSeconds, dbrp }: ClientCommand, read: ReadFile): Result<FaultCall[], string> {
  const [action = '', file = ''] = words;
  if (words.length !== 2) return err(`usage: kapacitor-lab data ${action} FILE, as in queue.series`);
  if (afterSeconds > 0) return err('--after applies only to a shape. Begin the series with a gap instead');
  const name = parse(file)
    .base.replace(/\.(series|txt)$/i, '')
    .replace(/^\W|[^\w.-]/g, '_')
    .slice(0, 100);
  if (action === 'stop') return ok([{ name: 'data.series', input: { name, text: null } }]);
  const place = dbrp === undefined ? ok({}) : dbrpArgument(dbrp);
  if (!place.ok) return place;
  const text = read(file);
  if (!text.ok) return err(`cannot read ${file}: ${text.error}`);
  return ok([{ name: 'data.series', input: { name, text: text.value, ...place.value } }]);
}

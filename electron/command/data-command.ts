/** Converts the arguments of `kapacitor-lab data` to a host call. Has no side effects. */
import { err, ok, type Result } from '../../member/base/result.ts';
import { shape } from '../contract/sample-data.ts';
import type { ClientCommand } from './arguments.ts';
import type { FaultCall } from './fault-command.ts';

/** If the arguments are invalid, the error shows the correct syntax. */
export function dataCalls({ words, afterSeconds }: ClientCommand): Result<FaultCall[], string> {
  const [host = '', wanted] = words;
  if (words.length === 1 && (host === 'pause' || host === 'resume'))
    return ok([{ name: 'data.pause', input: { paused: host === 'pause' } }]);
  if (words.length !== 2) return err('usage: kapacitor-lab data HOST SHAPE, as in kapacitor-lab data web-01 spike');
  const chosen = shape.safeParse(wanted);
  if (!chosen.success) return err(`A shape must be ${shape.options.join(', ')}, not ${JSON.stringify(wanted)}.`);
  return ok([{ name: 'data.shape', input: { host, shape: chosen.data, afterSeconds } }]);
}

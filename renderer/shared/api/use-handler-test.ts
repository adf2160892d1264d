/** Has one member send a test alert through one handler. */
import type { HostError } from '../../../electron/contract/requests.ts';
import type { LevelName } from '../../../electron/contract/state.ts';
import { testHandler } from '../../../member/api/routes/topics.ts';
import { isErrorOf } from '../../../member/base/error-words.ts';
import { postCommand } from '../../state/selectors/commands.ts';
import { memberOf } from '../../state/selectors/names.ts';
import { useHost } from '../app/lab-context.tsx';
import { useMemberApi } from './member-api.ts';

type Send = (
  test: { readonly member: string; readonly topic: string; readonly handler: string },
  level: LevelName,
) => Promise<{ readonly error: string | null; readonly tookMs: number }>;

export function useHandlerTest(): Send {
  const api = useMemberApi();
  const members = useHost((host) => host.members);
  return async ({ member, topic, handler }, level) => {
    const request = testHandler({ topic, handler, level });
    const done = await api.change(member, { ...request, command: postCommand(memberOf(members, member), request) });
    if (!done.ok) return { error: refusalOf(done.error), tookMs: 0 };
    const data = done.value;
    return data === null ? { error: notOurs, tookMs: 0 } : { error: data.error, tookMs: data['duration-ms'] };
  };
}

const notOurs = 'This member runs InfluxData’s Kapacitor, which can’t test individual handlers.';

/**
 * Only Kapacitor Lab's members have the API route for testing a handler. They report a missing handler as `unknown
 * handler`, so any other `not-found` error means that the member runs a different Kapacitor implementation.
 */
function refusalOf({ code, message }: HostError): string {
  return code === 'not-found' && !isErrorOf('unknown-handler', message) ? notOurs : message;
}

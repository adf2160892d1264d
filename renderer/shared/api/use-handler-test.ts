/** Has one member send a test alert through one handler. */
import type { HostError } from '../../../electron/contract/requests.ts';
import type { LevelName } from '../../../electron/contract/state.ts';
import { testHandler } from '../../../member/api/routes/topics.ts';
import { isErrorOf } from '../../../member/base/errors/error-words.ts';
import { postCommand } from '../../state/selectors/commands.ts';
import { memberOf } from '../../state/selectors/names.ts';
import { useLab } from '../app/lab-context.tsx';
import { confirmation } from './confirm-change.ts';
import { memberApi } from './member-api.ts';

interface Sent {
  readonly error: string | null;
  readonly tookMs: number;
}

interface TestResult extends Sent {
  /** What became of the OK that follows a test page. Null if none was sent. */
  readonly ending: Sent | null;
}

type Send = (
  test: { readonly member: string; readonly topic: string; readonly handler: string },
  alert: { readonly level: LevelName; readonly isFollowedByOk: boolean },
) => Promise<TestResult>;

/** One confirmation covers the alert and its OK, so that the page doesn't stay open while the user is asked again. */
export function useHandlerTest(): Send {
  const { bridge, feed } = useLab();

  return async ({ member, topic, handler }, { level, isFollowedByOk }) => {
    const { host } = feed.store.getState();
    const changeFor = (sentLevel: LevelName) => {
      const request = testHandler({ topic, handler, level: sentLevel });
      return { ...request, command: postCommand(memberOf(host?.members ?? [], member), request) };
    };

    const levels: readonly LevelName[] = isFollowedByOk ? [level, 'OK'] : [level];
    const asked = levels.map((one) => ({ member, command: changeFor(one).command }));
    const confirmed = await confirmation(host, asked);
    const api = memberApi(
      bridge,
      () => host,
      async () => confirmed,
    );

    const send = async (sentLevel: LevelName): Promise<Sent> => {
      const done = await api.change(member, changeFor(sentLevel));
      if (!done.ok) return { error: refusalOf(done.error), tookMs: 0 };

      const data = done.value;
      return data === null ? { error: notOurs, tookMs: 0 } : { error: data.error, tookMs: data['duration-ms'] };
    };

    const raised = await send(level);
    const ending = isFollowedByOk && raised.error === null ? await send('OK') : null;
    return { ...raised, ending };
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

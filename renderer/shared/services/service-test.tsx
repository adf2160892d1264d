import { useState, type ReactElement } from 'react';
import type { LabMember } from '../../../electron/contract/state.ts';
import { isAlertService } from '../../../member/config/schema.ts';
import { postCommand } from '../../state/selectors/commands.ts';
import { confirmation } from '../api/confirm-change.ts';
import { memberApi } from '../api/member-api.ts';
import { useHost, useLab } from '../app/lab-context.tsx';
import { Button } from '../../ui/button.tsx';
import type { EntryName } from './entries.ts';
import { canTest, endsTest, sendTest, testRequests } from './service-calls.ts';

interface ServiceTestProps {
  readonly member: LabMember;
  readonly entry: EntryName;
  readonly onFailed?: (hasFailed: boolean) => void;
}

export function testWords(entry: EntryName) {
  if (!isAlertService(entry.section))
    return { button: 'Test the connection', before: '', good: 'The server has answered.' };

  return {
    button: 'Send a test message',
    before: `It may page somebody, and ${endsTest(entry) ? 'its OK follows at once' : 'no OK follows'}.`,
    good: 'The receiver has accepted it. Check that it has arrived.',
  };
}

/** The function resolves with an error message, or with null for success. */
export function useSendTest(): (member: LabMember, entry: EntryName) => Promise<string | null> {
  const { bridge, feed } = useLab();
  const topics = useHost((host) => host.topics).flatMap(({ topic, handlers }) => (handlers > 0 ? topic : []));
  return (member, entry) => {
    const all = testRequests(entry).map((request) => ({ member: member.name, command: postCommand(member, request) }));

    // One answer covers the alert and its OK. A second question could leave the incident open.
    let answer: ReturnType<typeof confirmation> | undefined;
    const confirmOnce: typeof confirmation = (host, asked) =>
      (answer ??= confirmation(host, all.length > 0 ? all : asked));
    return sendTest(
      memberApi(bridge, () => feed.store.getState().host, confirmOnce),
      member,
      entry,
      topics,
    );
  };
}

/** It sends, so it counts as a change: a read-only connection refuses it, and a production cluster asks first. */
export function ServiceTest({ member, entry, onFailed }: ServiceTestProps): ReactElement {
  const send = useSendTest();
  const [error, setError] = useState<string | null>();
  const words = testWords(entry);
  const run = async (): Promise<void> => {
    const result = await send(member, entry);
    setError(result);
    onFailed?.(result !== null);
  };
  if (!canTest(member, entry))
    return <p className="text-xs text-ink-3">This server can’t send a test through this entry.</p>;
  return (
    <div className="flex items-center gap-3">
      <Button needs="change" onClick={run}>
        {words.button}
      </Button>
      <span role="status" className="min-w-0 text-xs break-words text-ink-2">
        {typeof error === 'string' ? (
          <span className="text-dead">The test has failed: {error}</span>
        ) : error === null ? (
          words.good
        ) : (
          words.before
        )}
      </span>
    </div>
  );
}

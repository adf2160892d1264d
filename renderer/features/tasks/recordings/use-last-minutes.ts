/** Makes a recording at once, from the points that a lab has kept. */
import { commandLine, curl } from '../../../../electron/contract/shell-word.ts';
import { createRecording } from '../../../../member/api/routes/recordings.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import { useLab } from '../../../shared/app/lab-context.tsx';
import { apiUrl } from '../../../state/selectors/commands.ts';
import { showNote } from '../../../ui/toasts.tsx';

/** Returns a function that creates a recording from the data that the lab wrote in the last 5 minutes. */
export function useLastMinutesAsRecording(onRecord: (member: string, id: string) => void): () => Promise<void> {
  const { bridge, feed } = useLab();
  const api = useMemberApi();
  const fail = (original: string): void =>
    showNote({ title: 'Could not create the recording.', original, tone: 'bad' });

  return async () => {
    const member = feed.store.getState().host?.members.find(({ process }) => process === 'running');
    const recent = await bridge.request('data.recent', { seconds: 300 });
    if (!recent.ok) return fail(recent.error.message);
    if (recent.value.writes.length === 0) return fail('The lab has no data from the last 5 minutes.');
    if (member === undefined) return fail('No member is running.');

    const id = 'last_5_minutes';
    const request = createRecording('points', { id, writes: mergeWrites(recent.value.writes) });
    const command = commandLine(curl, '--data-binary', `@${id}.json`, apiUrl(member, request));
    const made = await api.change(member.name, { ...request, command });
    if (made.ok) onRecord(member.name, id);
    else fail(made.error.message);
  };
}

interface Write {
  readonly db: string;
  readonly rp: string;
  readonly lines: string;
}

/**
 * Merges consecutive writes to the same database and retention policy. The lab writes every second, so there are many
 * small writes.
 */
function mergeWrites(writes: readonly Write[]): readonly Write[] {
  const merged: Write[] = [];
  for (const write of writes) {
    const last = merged.at(-1);
    if (last?.db === write.db && last.rp === write.rp)
      merged[merged.length - 1] = { ...last, lines: last.lines + write.lines };
    else merged.push(write);
  }

  return merged;
}

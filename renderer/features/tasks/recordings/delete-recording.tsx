/** The button that deletes one recording. */
import { Trash2 } from 'lucide-react';
import type { ReactElement } from 'react';
import { commandLine, curl } from '../../../../electron/contract/shell-word.ts';
import { createRecording, deleteRecording, getRecordedData } from '../../../../member/api/routes/recordings.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { apiUrl, kapacitorCommand } from '../../../state/selectors/commands.ts';
import { Button } from '../../../ui/button.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import type { Deletion } from './delete-old.tsx';
import { titleOf, type Recorded } from './recorded.ts';

/** A deleted stream recording can be restored for ten seconds, if it has at most this many points. */
const mostRestorablePoints = 50_000;

/** Deletes a recording and offers Undo. If the deletion can't be undone, asks for confirmation first. */
export function DeleteRecording({
  recorded,
  onAsk,
}: {
  readonly recorded: Recorded;
  readonly onAsk: (deletion: Deletion) => void;
}): ReactElement {
  const { member, id, type, status } = recorded;
  const api = useMemberApi();
  const target = useHost((host) => host.members.find(({ name }) => name === member));
  const askFirst = (): void => onAsk({ recordings: [recorded], areOld: false });
  const title = titleOf(id);

  const restore = async (writes: unknown): Promise<void> => {
    const request = createRecording('points', { id, writes });
    const command = commandLine(curl, '--data-binary', `@${id}.json`, apiUrl(target, request));
    const restored = await api.change(member, { ...request, command });
    if (!restored.ok) showNote({ title: `Could not restore ${title}.`, original: restored.error.message, tone: 'bad' });
  };

  const remove = async (): Promise<void> => {
    if (type !== 'stream' || status !== 'finished') return askFirst();

    // Undo needs a copy of the points.
    const data = await api.read(member, getRecordedData(id, mostRestorablePoints));
    if (!data.ok || data.value.points > mostRestorablePoints) return askFirst();

    const command = kapacitorCommand(target, 'delete', 'recordings', id);
    const removed = await api.change(member, { ...deleteRecording(id), command });
    if (!removed.ok)
      return showNote({ title: `Could not delete ${title}.`, original: removed.error.message, tone: 'bad' });

    const undo = { label: 'Undo', run: () => void restore(data.value.writes) };
    showNote({ title: `${title} was deleted.`, icon: Trash2, actions: data.value.points === 0 ? [] : [undo] });
  };

  return (
    <Button
      needs="change"
      look="ghost"
      bare
      icon={Trash2}
      className="ml-auto"
      aria-label={`Delete ${title}`}
      onClick={remove}
    />
  );
}

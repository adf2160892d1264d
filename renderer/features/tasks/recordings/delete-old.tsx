/** Offers to delete old recordings once the total size of all recordings gets large. */
import { Trash2 } from 'lucide-react';
import type { ReactElement } from 'react';
import { deleteRecording } from '../../../../member/api/routes/recordings.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useCanChange, useHost, useLab } from '../../../shared/app/lab-context.tsx';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { bytes, counted, dayAndTime } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { titleOf, type Recorded } from './recorded.ts';

const muchSpace = 1024 ** 3;
const weekMs = 7 * 86_400_000;

const totalSize = (recordings: readonly Recorded[]): number => recordings.reduce((sum, { size }) => sum + size, 0);

/** Recordings that the user must confirm the deletion of. */
export interface Deletion {
  readonly recordings: readonly Recorded[];
  /** True if they were picked for their age. */
  readonly areOld: boolean;
}

interface DeleteOldProps {
  readonly recordings: readonly Recorded[];
  readonly onAsk: (deletion: Deletion) => void;
}

export function DeleteOld({ recordings, onAsk }: DeleteOldProps): ReactElement | null {
  const now = useNow(1000);
  const canChange = useCanChange();
  const { isNarrow } = useFrame();
  const members = useHost((host) => host.members);
  const size = totalSize(recordings);

  const isRunning = (member: string): boolean =>
    members.some(({ name, process }) => name === member && process === 'running');
  const old = recordings.filter(
    ({ member, at, status }) => status !== 'running' && now - at > weekMs && isRunning(member),
  );

  if (!canChange || size < muchSpace || old.length === 0) return null;

  return (
    <div className="border-t border-line-1 px-3 py-2 text-xs text-ink-2">
      <span className="pl-2">Recordings take up {bytes(size)}.</span>
      <Button
        look="ghost"
        {...(isNarrow ? {} : { icon: Trash2 })}
        className={classes('mt-1 px-2!', isNarrow && 'text-xs')}
        onClick={() => onAsk({ recordings: old, areOld: true })}
      >
        Delete old recordings
      </Button>
    </div>
  );
}

interface DeleteDialogProps extends Deletion {
  readonly onClose: () => void;
}

export function DeleteDialog({ recordings, areOld, onClose }: DeleteDialogProps): ReactElement {
  const now = useNow(1000);
  const remove = useRemoveAll();
  const what = counted(recordings.length, 'recording');

  return (
    <Dialog
      label={`Delete ${what}?`}
      isOpen
      onClose={onClose}
      foot={
        <>
          <span className="ml-auto" />
          <Button onClick={onClose}>Cancel</Button>
          <Button
            look="primary"
            icon={Trash2}
            onClick={() => {
              // Close this dialog first: on a production cluster, `remove` opens its own confirmation dialog.
              onClose();
              void remove(recordings);
            }}
          >
            Delete {what}
          </Button>
        </>
      }
    >
      <div className="min-h-0 overflow-y-auto px-[22px] pb-4">
        <p className="mb-3 text-ink-2">
          {areOld && 'Everything below is over a week old. '}Deleting it frees {bytes(totalSize(recordings))} and
          can&apos;t be undone.
        </p>
        <ul className="grid gap-1.5 rounded-sm bg-sunken p-3 text-xs shadow-line">
          {recordings.map((recorded) => (
            <li key={`${recorded.member} ${recorded.id}`} className="flex gap-3">
              <b className="min-w-0 flex-1 truncate font-[550]">{titleOf(recorded.id)}</b>
              <span className="text-ink-2">{dayAndTime(recorded.at, now)}</span>
              <span className="num w-14 text-right text-ink-2">{bytes(recorded.size)}</span>
            </li>
          ))}
        </ul>
      </div>
    </Dialog>
  );
}

function useRemoveAll(): (recordings: readonly Recorded[]) => Promise<void> {
  const api = useMemberApi();
  const { feed } = useLab();

  return async (recordings) => {
    const members = feed.store.getState().host?.members ?? [];
    const removed = await Promise.all(
      recordings.map(async ({ member, id }) => {
        const target = members.find(({ name }) => name === member);
        const command = kapacitorCommand(target, 'delete', 'recordings', id);
        return api.change(member, { ...deleteRecording(id), command });
      }),
    );

    const failed = removed.filter((answer) => !answer.ok);
    const [first] = failed;
    if (first === undefined) showNote({ title: `${counted(removed.length, 'recording')} deleted.`, icon: Trash2 });
    else {
      const title = `${failed.length} of ${counted(removed.length, 'recording')} could not be deleted.`;
      showNote({ title, original: first.error.message, tone: 'bad' });
    }
  };
}

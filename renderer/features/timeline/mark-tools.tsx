/** Lets the user add a named mark at the time being shown, and jump back to a mark later. */
import { Flag, List } from 'lucide-react';
import { useState, type FormEvent, type ReactElement } from 'react';
import { filmMs } from '../../../electron/contract/film.ts';
import { markCommand, markNameLength } from '../../../electron/contract/marks.ts';
import { useLab, useWorldNow } from '../../shared/app/lab-context.tsx';
import { usePresent } from '../../shared/past-view/use-present.ts';
import { clock } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { wallNow } from '../../ui/clock.ts';
import { CopyCommand } from '../../ui/copy-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { TextField } from '../../ui/fields.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';

export function AddMark(): ReactElement {
  const { replay } = useLab().feed;
  // Capture the mark's time when the button is clicked, so that it doesn't matter how long the user takes to type a
  // name.
  const [at, setAt] = useState<number | null>(null);
  return (
    <>
      <Button
        look="ghost"
        bare
        icon={Flag}
        iconSize={14}
        aria-label="Mark this moment"
        title="Mark this moment"
        onClick={() => setAt(Math.floor(replay.moment.getState().at ?? wallNow()))}
      />
      {at !== null && <MarkDialog at={at} onClose={() => setAt(null)} />}
    </>
  );
}

function MarkDialog({ at, onClose }: { readonly at: number; readonly onClose: () => void }): ReactElement {
  const { bridge } = useLab();
  const [typed, setTyped] = useState('');
  const [error, setError] = useState<string | null>(null);
  const name = typed.trim();
  const save = async (): Promise<void> => {
    const answer = await bridge.request('lab.mark', { at, name });
    if (answer.ok) onClose();
    else setError(`Could not add the mark: ${answer.error.message}`);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (name !== '') void save();
  };
  return (
    <Dialog
      label={`Mark ${clock(at, 1)}`}
      isOpen
      onClose={onClose}
      confirm={{ children: 'Add mark', isOff: name === '', onClick: save }}
    >
      <form onSubmit={submit} className="grid grid-cols-1 gap-3.5 px-[22px] pb-[18px]">
        <TextField label="Name" autoFocus maxLength={markNameLength} value={typed} onChange={setTyped} error={error} />
        <CopyCommand line={markCommand({ at, name: name || 'NAME' })} />
      </form>
    </Dialog>
  );
}

/**
 * A menu for jumping to a marked moment. It lists only the last hour's marks, because the film goes back no further.
 */
export function MarkMenu(): ReactElement | null {
  const { replay } = useLab().feed;
  const from = usePresent() - filmMs;
  const marks = useWorldNow((world) => world.host?.marks)?.filter(({ at }) => at >= from) ?? [];
  if (marks.length === 0) return null;
  const show = (at: number): void => {
    replay.pause();
    replay.goTo(at);
  };
  return (
    <ButtonMenu
      label="Marks"
      width={320}
      isLong
      groups={[marks.map(({ at, name }) => ({ name: `${clock(at, 1)} ${name}`, icon: Flag, run: () => show(at) }))]}
      trigger={<Button look="ghost" bare icon={List} iconSize={14} aria-label="Go to a mark" title="Go to a mark" />}
    />
  );
}

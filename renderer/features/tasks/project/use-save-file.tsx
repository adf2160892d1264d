/** Saves a draft to its file. If the file has changed since the draft began, the user sees both and chooses. */
import { useState, type ReactElement } from 'react';
import type { ProjectState } from '../../../../electron/contract/project.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import { changeDraft, draftSaved } from '../../../shared/app/drafts.ts';
import { useLab } from '../../../shared/app/lab-context.tsx';
import { fileDraftName } from '../../../shared/project/use-project.ts';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { TextDiffView } from '../../../ui/text-diff.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import type { ShownFile } from './file-state.ts';

export function useSaveFile(
  project: ProjectState,
  { path, draft, text: saved, isOnDisk }: ShownFile,
): { readonly save: () => Promise<void>; readonly dialog: ReactElement | null } {
  const { bridge } = useLab();
  const name = fileDraftName(project, path);

  // Set while the user must choose. `onDisk` is the file's text now, or null if it has been deleted.
  const [conflict, setConflict] = useState<{ readonly onDisk: string | null } | null>(null);

  /** Writes the draft, but only if the file still has the text `base`. Null expects that there is no file. */
  const write = async (base: string | null): Promise<void> => {
    if (draft === undefined) return;

    const answer = await bridge.request('project.write', { path, text: draft.text, base });
    if (!answer.ok)
      return showNote({
        title: `Could not save ${path}. Your draft is kept.`,
        original: answer.error.message,
        tone: 'bad',
      });

    const isSaved = answer.value.onDisk === draft.text;
    setConflict(isSaved ? null : answer.value);
    if (isSaved) draftSaved(name, draft.text);
    readAgain();
  };

  const discard = (): void => {
    const text = draft?.text ?? '';
    changeDraft(name, saved, () => saved, { isKept: true });
    setConflict(null);

    showNote({
      title: `Your draft of ${path} was discarded.`,
      actions: [{ label: 'Undo', run: () => changeDraft(name, saved, () => text, { isKept: true }) }],
    });
  };

  const foot = (
    <span className="ml-auto flex flex-wrap justify-end gap-2">
      <Button look="ghost" onClick={() => setConflict(null)}>
        Cancel
      </Button>
      <Button onClick={discard}>Keep what is on disk</Button>
      <Button look="danger" onClick={() => write(conflict?.onDisk ?? null)}>
        Keep my draft
      </Button>
    </span>
  );

  const isNewFile = !isOnDisk && draft?.base === '';

  return {
    save: () => write(isNewFile ? null : (draft?.base ?? null)),
    dialog: conflict && (
      <Dialog label={`${path} has changed on disk`} isOpen onClose={() => setConflict(null)} width={680} foot={foot}>
        <p className="px-[22px] pb-3 text-ink-2">
          {conflict.onDisk === null
            ? 'The file was deleted after you began editing.'
            : 'Lines with − are on disk now. Lines with + are in your draft.'}{' '}
          Which do you want to keep?
        </p>
        <div role="group" aria-label="Differences" tabIndex={0} className="min-h-0 overflow-y-auto bg-sunken py-2">
          <TextDiffView before={conflict.onDisk ?? ''} after={draft?.text ?? ''} />
        </div>
      </Dialog>
    ),
  };
}

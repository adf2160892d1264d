/** Chooses a folder on the host's computer, to open it as a project or to export into it. */
import { CircleX, CornerLeftUp, Folder, FolderOpen, FolderOutput } from 'lucide-react';
import { useEffect, useState, type ReactElement } from 'react';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { FolderListing, ProjectState } from '../../../electron/contract/project.ts';
import { commandLine } from '../../../electron/contract/shell-word.ts';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { CopyCommand } from '../../ui/copy-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { CheckField, TextField } from '../../ui/fields.tsx';
import { Icon } from '../../ui/icon.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { moveDrafts } from '../app/drafts.ts';
import { useHost, useLab } from '../app/lab-context.tsx';
import { hostCall } from '../query/question.ts';
import { useQuestion } from '../query/use-question.ts';
import { fileDraftName, useFolderDialog, useProject } from './use-project.ts';

/** The button in the header of a cluster that follows no folder. */
export function FolderDialog(): ReactElement | null {
  const { purpose, picked } = useFolderDialog();
  const { bridge } = useLab();
  const project = useProject();
  useEffect(() => {
    if (picked === null || project === undefined || useFolderDialog.getState().picked === null) return;
    useFolderDialog.setState({ picked: null });
    void openProject(bridge, picked, project).then((original) => {
      if (original !== null) showNote({ title: `Could not open ${picked}.`, original, icon: CircleX, tone: 'bad' });
    });
  }, [bridge, picked, project]);
  return purpose === null ? null : <Chooser key={purpose} isExport={purpose === 'export'} />;
}

/** Returns the error, or null. If the folder `before` is gone, it has probably moved, so its drafts move too. */
async function openProject(bridge: LabBridge, dir: string, before: ProjectState | null): Promise<string | null> {
  const answer = await bridge.request('project.open', { dir, isTrusted: false });
  if (!answer.ok) return answer.error.message;
  if (typeof before?.problem === 'string') moveDrafts(fileDraftName(before, ''), fileDraftName(answer.value, ''));
  window.desktop?.addRecentFolder(answer.value.dir);
  return null;
}

/** Returns the error, or null. */
async function exportProject(bridge: LabBridge, dir: string, withTests: boolean): Promise<string | null> {
  const answer = await bridge.request('project.export', { dir, withTests, withSamples: false });
  if (!answer.ok) return answer.error.message;
  const { files, secrets, notes } = answer.value;
  const text = [...notes, ...secrets.map((place) => `A secret was removed from ${place}.`)].join(' ');
  showNote({
    title: `Wrote ${counted(files.length, 'file')} to ${answer.value.dir}.`,
    text: text || undefined,
    icon: FolderOutput,
    ...(text !== '' && { durationMs: Infinity }),
  });
  return null;
}

const close = (): void => useFolderDialog.setState({ purpose: null });

/** A folder that doesn't exist yet, so that the files don't land among the user's others. */
function newFolderIn({ dir, folders }: FolderListing, stem: string): string {
  let name = stem;
  for (let number = 2; folders.some((folder) => folder.name === name); number++) name = `${stem}-${number}`;

  const separator = dir.startsWith('/') ? '/' : '\\';
  return `${dir}${dir.endsWith(separator) ? '' : separator}${name}`;
}

function Chooser({ isExport }: { readonly isExport: boolean }): ReactElement {
  const { bridge } = useLab();
  const connection = useHost((host) => host.connection?.settings.name ?? null);
  const [typed, setTyped] = useState<string | null>(null);
  const [error, setError] = useState<string | null>(null);
  const [isForOriginal, setForOriginal] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const listing = useListing(typed);
  const project = useProject();
  const name = useHost((host) => host.lab.plan.name);
  const proposed = listing === null || !isExport ? listing?.dir : newFolderIn(listing, `${connection ?? name}-rules`);
  const dir = typed ?? proposed ?? '';
  const choose = (next: string): void => (setTyped(next), setError(null));
  const run = async (): Promise<void> => {
    setBusy(true);
    const problem = await (isExport
      ? exportProject(bridge, dir, !isForOriginal)
      : openProject(bridge, dir, project ?? null));
    setBusy(false);
    if (problem === null) close();
    else setError(problem);
  };
  const labOptions = isForOriginal ? ['--for', '1.5'] : [];
  const options = connection === null ? labOptions : ['--from', connection];
  const found =
    listing === null || (isExport && typed === null)
      ? undefined
      : listing.files === 0
        ? 'This folder has no scripts yet.'
        : `This folder has ${counted(listing.files, 'file')} of a project.`;
  return (
    <Dialog
      label={isExport ? 'Export as a folder' : 'Open folder'}
      isOpen
      onClose={close}
      width={560}
      confirm={{ children: isExport ? 'Export' : 'Open', isOff: dir === '' || isBusy, onClick: run }}
    >
      <div className="grid min-h-0 grid-cols-[minmax(0,1fr)] gap-3 overflow-y-auto px-[22px] pb-4">
        <p className="text-ink-2">
          {isExport
            ? 'Writes the tasks, templates and handlers in the layout of [load], without secrets or untouched samples. Nothing is overwritten.'
            : 'Choose a folder of .tick files, or one with tasks, templates and handlers in it. Saving a file then puts it on every member.'}
        </p>
        <TextField label="Folder" isMono value={dir} error={error} hint={found} onChange={choose} />
        <Browse listing={listing} onChoose={choose} />
        {isExport && connection === null && (
          <CheckField
            label="For InfluxData’s Kapacitor: leave out the tests"
            isOn={isForOriginal}
            onChange={setForOriginal}
          />
        )}
        <CopyCommand
          line={commandLine('kapacitor-lab', ...(isExport ? ['export', dir, ...options] : ['project', dir]))}
        />
      </div>
    </Dialog>
  );
}

/** A browser's picker does not tell the page a folder's path, so there the host lists the folders. */
function Browse({
  listing,
  onChoose,
}: {
  readonly listing: FolderListing | null;
  readonly onChoose: (dir: string) => void;
}): ReactElement {
  const { desktop } = window;
  if (desktop !== undefined) {
    const pick = async (): Promise<void> => {
      const dir = await desktop.chooseFolder('Export as a folder');
      if (dir !== null) onChoose(dir);
    };
    return (
      <Button icon={FolderOpen} className="justify-self-start" onClick={pick}>
        Choose folder…
      </Button>
    );
  }
  const entries = [
    ...(typeof listing?.parent === 'string' ? [{ name: '..', dir: listing.parent }] : []),
    ...(listing?.folders ?? []),
  ];
  return (
    <ul aria-label="Folders" className="h-44 overflow-y-auto rounded-md bg-sunken py-1 shadow-line">
      {entries.map((entry) => (
        <li key={entry.dir}>
          <button
            type="button"
            className="flex h-7 w-full items-center gap-2 px-3 hover:bg-hover"
            onClick={() => onChoose(entry.dir)}
          >
            <Icon of={entry.name === '..' ? CornerLeftUp : Folder} size={14} className="text-ink-3" />
            <span className="truncate">{entry.name === '..' ? 'Parent folder' : entry.name}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}

/** Null while the path is not that of a folder, as happens while it is typed. */
function useListing(dir: string | null): FolderListing | null {
  const { bridge } = useLab();
  return useQuestion(bridge, hostCall('project.browse', { dir }, { afterChange: 'never' }), { keepsPrevious: true })
    .value;
}

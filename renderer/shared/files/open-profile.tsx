import { CircleX, FolderOpen } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ButtonProps } from '../../ui/button.tsx';
import { FileButton } from '../../ui/file-button.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { readChosenFile } from './chosen-file.ts';
import { useTabs } from '../app/cluster-tabs.ts';

/** Opens a lab profile as a new lab in its own tab. Nothing runs until the user starts the lab. */
export function OpenProfile(button: Pick<ButtonProps, 'look' | 'className'>): ReactElement {
  const tabs = useTabs();
  const open = async (file: File): Promise<void> => {
    const text = await readChosenFile(file, 'yaml');
    if (text === null) return;
    const opened = await tabs.window.request('clusters.openProfile', { name: file.name, text });
    if (opened.ok) tabs.open(opened.value.name);
    else
      showNote({ title: `Could not open ${file.name}.`, original: opened.error.message, icon: CircleX, tone: 'bad' });
  };
  return (
    <FileButton {...button} icon={FolderOpen} label="Lab profile to open" accept=".kaplab" onFile={open}>
      Open lab profile
    </FileButton>
  );
}

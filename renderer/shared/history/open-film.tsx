import { Film } from 'lucide-react';
import type { ReactElement } from 'react';
import { openFilm } from '../../state/film-file.ts';
import type { ButtonProps } from '../../ui/button.tsx';
import { FileButton } from '../../ui/file-button.tsx';
import { useTabs } from '../app/cluster-tabs.ts';
import { noteFilmRefused } from './film-tab.ts';

/** Opens a saved history file (`.kapfilm`) in its own tab. This works on any computer and needs no lab. */
export function OpenFilm(button: Pick<ButtonProps, 'look' | 'className'>): ReactElement {
  const tabs = useTabs();
  const open = async (file: File): Promise<void> => {
    const opened = await openFilm(file);
    if (opened.ok) tabs.showFilm(opened.value);
    else noteFilmRefused(file.name, opened.error);
  };
  return (
    <FileButton {...button} icon={Film} label="History file to open" accept=".kapfilm" onFile={open}>
      Open film
    </FileButton>
  );
}

import { Film } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ButtonProps } from '../../ui/button.tsx';
import { FileButton } from '../../ui/file-button.tsx';
import { useTabs } from '../app/cluster-tabs.ts';
import { openFilmFile } from '../files/open-file.ts';

export function OpenFilm(button: Pick<ButtonProps, 'look' | 'className'>): ReactElement {
  const tabs = useTabs();
  return (
    <FileButton
      {...button}
      icon={Film}
      label="History file to open"
      accept=".kapfilm"
      onFile={(file) => openFilmFile(tabs, file)}
    >
      Open film
    </FileButton>
  );
}

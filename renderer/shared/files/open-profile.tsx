import { FolderOpen } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ButtonProps } from '../../ui/button.tsx';
import { FileButton } from '../../ui/file-button.tsx';
import { openProfileFile } from './open-file.ts';
import { useTabs } from '../app/cluster-tabs.ts';

export function OpenProfile(button: Pick<ButtonProps, 'look' | 'className'>): ReactElement {
  const tabs = useTabs();
  return (
    <FileButton
      {...button}
      icon={FolderOpen}
      label="Lab profile to open"
      accept=".kaplab"
      onFile={(file) => openProfileFile(tabs, file)}
    >
      Open lab profile
    </FileButton>
  );
}

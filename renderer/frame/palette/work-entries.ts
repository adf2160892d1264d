/** The palette’s entries for sending a rule’s alerts to a receiver, and for exporting the rules as files. */
import { FolderOutput, Send } from 'lucide-react';
import { openNewHandler } from '../../shared/app/session.ts';
import { chooseFolder } from '../../shared/project/use-project.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import type { PaletteEntry, PaletteSources } from './palette-entry.ts';

export function workEntries({ host, topic }: PaletteSources): readonly PaletteEntry[] {
  const exportFolder: PaletteEntry = {
    id: 'export',
    group: 'Screens',
    icon: FolderOutput,
    title: 'Export as a folder',
    run: () => chooseFolder('export'),
  };

  const newHandler: PaletteEntry = {
    id: 'handler.new',
    group: 'Screens',
    icon: Send,
    title: 'New handler for Slack, email, PagerDuty, Teams or a webhook',
    run: () => openNewHandler(shownTopic(host, topic)?.topic ?? 'alerts'),
  };

  return host.connection?.settings.isReadOnly === true ? [exportFolder] : [newHandler, exportFolder];
}

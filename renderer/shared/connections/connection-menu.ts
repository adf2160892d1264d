/** What can be done with a connection. Its name in the sidebar and its row on Home both offer this. */
import { CircleX, EqualNot, FlaskConical, Pencil, Trash2 } from 'lucide-react';
import type { ConnectionSettings } from '../../../electron/contract/connections.ts';
import type { MenuItem } from '../../ui/menu.tsx';
import { showNote } from '../../ui/toasts.tsx';
import type { ClusterTabs } from '../app/cluster-tabs.ts';
import { connectTo, copyIntoLab, goTo, session } from '../app/session.ts';

export function connectionMenu(tabs: ClusterTabs, settings: ConnectionSettings): readonly (readonly MenuItem[])[] {
  const { name, isReadOnly, notifies } = settings;

  const save = async (part: Partial<ConnectionSettings>): Promise<void> => {
    const saved = await tabs.window.request('connections.save', {
      settings: { ...settings, ...part },
      secrets: {},
      before: name,
    });
    if (!saved.ok)
      showNote({
        title: `Could not save the settings for ${name}.`,
        original: saved.error.message,
        icon: CircleX,
        tone: 'bad',
      });
  };
  const inTab = (run: () => void) => (): void => {
    tabs.open(name);
    run();
  };

  const readOnly = {
    name: 'Read-only',
    hint: 'Blocks every change',
    isOn: isReadOnly,
    run: () => void save({ isReadOnly: !isReadOnly }),
  };
  const replays = {
    name: 'Replay rules',
    hint: 'Charts read InfluxDB',
    isOn: settings.isReplayOff !== true,
    run: () => void save({ isReplayOff: settings.isReplayOff !== true }),
  };
  const notifications = {
    name: 'Notifications',
    hint: 'When an alert fires',
    isOn: notifies,
    run: () => void save({ notifies: !notifies }),
  };

  return [
    window.desktop === undefined ? [readOnly, replays] : [readOnly, notifications, replays],
    [
      { name: 'Compare members', icon: EqualNot, run: inTab(() => goTo('differences')) },
      { name: 'Copy into a lab…', icon: FlaskConical, run: inTab(() => copyIntoLab(name)) },
    ],
    [
      { name: 'Edit connection…', icon: Pencil, run: () => connectTo(settings) },
      {
        name: 'Forget connection…',
        icon: Trash2,
        run: () => session.setState({ connectionDialog: { kind: 'forget', name } }),
      },
    ],
  ];
}

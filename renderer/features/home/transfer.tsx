/** Exports connections to a file, leaving out secrets, and imports such files after showing a preview. */
import { CircleX, Download, Upload } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { ConnectionSettings } from '../../../electron/contract/connections.ts';
import type { HostError } from '../../../electron/contract/requests.ts';
import { readChosenFile } from '../../shared/files/chosen-file.ts';
import { useTabs, useTabsState } from '../../shared/app/cluster-tabs.ts';
import { download } from '../../shared/files/download.ts';
import { SafetyChips } from '../../shared/connections/safety-chips.tsx';
import { counted, listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { FileButton } from '../../ui/file-button.tsx';
import { showNote } from '../../ui/toasts.tsx';

interface Preview {
  readonly added: readonly ConnectionSettings[];
  /** Names in the file that are already taken by a lab or a connection. */
  readonly skipped: readonly string[];
}

const fail = (title: string, { message }: HostError): void =>
  showNote({ title, original: message, icon: CircleX, tone: 'bad' });

export function ExportConnections({ names }: { readonly names: readonly string[] }): ReactElement {
  const { window: link } = useTabs();
  const exportAll = async (): Promise<void> => {
    const answer = await link.request('connections.export', { names: [...names] });
    if (!answer.ok) return fail('Could not export the connections.', answer.error);
    download('kapacitor-connections.json', answer.value.text);
  };

  return (
    <Button look="ghost" icon={Upload} onClick={exportAll}>
      Export
    </Button>
  );
}

export function ImportConnections(): ReactElement {
  const { window: link } = useTabs();
  const list = useTabsState((state) => state.list);
  const [preview, setPreview] = useState<Preview | null>(null);
  const read = async (file: File): Promise<void> => {
    const text = await readChosenFile(file);
    if (text === null) return;
    const answer = await link.request('connections.read', { text });
    if (!answer.ok) return fail(`Could not import ${file.name}.`, answer.error);
    const { connections } = answer.value;
    const taken = new Set(list?.clusters.map(({ name }) => name));
    setPreview({
      // Imported connections are read-only, whatever the file says. Only the local user may allow changes.
      added: connections.filter(({ name }) => !taken.has(name)).map((one) => ({ ...one, isReadOnly: true })),
      skipped: connections.map(({ name }) => name).filter((name) => taken.has(name)),
    });
  };
  return (
    <>
      <FileButton icon={Download} label="Connections file" accept=".json" onFile={read}>
        Import connections
      </FileButton>
      {preview !== null && <ImportDialog {...preview} onClose={() => setPreview(null)} />}
    </>
  );
}

function ImportDialog({ added, skipped, onClose }: Preview & { readonly onClose: () => void }): ReactElement {
  const { window: link } = useTabs();
  const save = async (): Promise<void> => {
    onClose();
    for (const settings of added) {
      const saved = await link.request('connections.save', { settings, secrets: {}, before: null });
      if (!saved.ok) return fail(`Could not import ${settings.name} or any connections listed after it.`, saved.error);
    }
    showNote({ title: `${counted(added.length, 'connection')} imported.`, icon: Download });
  };
  return (
    <Dialog
      label="Import connections"
      isOpen
      onClose={onClose}
      confirm={{ children: `Add ${counted(added.length, 'connection')}`, isOff: added.length === 0, onClick: save }}
    >
      <div className="flex flex-col gap-3 overflow-y-auto px-[22px] pb-4 text-ink-2">
        {added.length === 0 ? (
          <p>The file contains no new connections.</p>
        ) : (
          <ul aria-label="New connections" className="flex flex-col gap-2 pt-px">
            {added.map((settings) => (
              <NewConnection key={settings.name} settings={settings} />
            ))}
          </ul>
        )}
        {skipped.length > 0 && <p>Skipped because the name is in use: {listed(skipped)}.</p>}
      </div>
    </Dialog>
  );
}

function NewConnection({ settings }: { readonly settings: ConnectionSettings }): ReactElement {
  const { name, urls, tunnel, skipVerify, login, certificate } = settings;
  return (
    <li className="flex flex-col gap-1 rounded-md px-3 py-2.5 text-xs shadow-line">
      <span className="flex items-center gap-1.5">
        <b className="mr-auto text-sm font-semibold text-ink-1">{name}</b>
        <SafetyChips settings={settings} />
      </span>
      <span className="mono break-all">{urls.join(' ')}</span>
      {tunnel !== null && <span>Connects through the SSH host {tunnel.host}.</span>}
      {skipVerify && <span className="text-suspect">Does not verify the cluster's certificates.</span>}
      {(login !== 'none' || certificate !== null) && (
        <span>Secrets are not included in the file. Edit the connection to enter them.</span>
      )}
    </li>
  );
}

/** A dialog for a lab that has never run: its name, its size and its source of data. */
import { SlidersHorizontal } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { RequestInput } from '../../../electron/contract/requests.ts';
import type { LabPlan } from '../../../electron/contract/state.ts';
import { useTabs, useTabsState, type ClusterTabs } from '../../shared/app/cluster-tabs.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { CheckField, SelectField, TextField } from '../../ui/fields.tsx';
import { showNote } from '../../ui/toasts.tsx';

const sizes = Array.from({ length: 20 }, (_, index) => ({ value: String(index + 1), name: String(index + 1) }));
const sources: readonly { readonly value: LabPlan['data']; readonly name: string }[] = [
  { value: 'generator', name: 'Sample data' },
  { value: 'spawn', name: 'Sample data, through an InfluxDB of its own (needs influxd)' },
  { value: 'url', name: 'My InfluxDB 1.x' },
  { value: 'none', name: 'No data' },
];

export function LabOptions({ plan }: { readonly plan: LabPlan }): ReactElement | null {
  const [isOpen, setOpen] = useState(false);
  const hasRun = useTabsState(({ list }) =>
    list?.clusters.some(({ name, usedAt }) => name === plan.name && usedAt !== null),
  );
  if (hasRun === true) return null;
  return (
    <>
      <Button look="ghost" icon={SlidersHorizontal} onClick={() => setOpen(true)}>
        Change name, size or data
      </Button>
      {isOpen && <OptionsDialog plan={plan} onClose={() => setOpen(false)} />}
    </>
  );
}

function OptionsDialog({ plan, onClose }: { readonly plan: LabPlan; readonly onClose: () => void }): ReactElement {
  const tabs = useTabs();
  const [name, setName] = useState(plan.name);
  const [size, setSize] = useState(String(plan.members.length));
  const [source, setSource] = useState(plan.data);
  const [isUnjoined, setUnjoined] = useState(plan.isUnjoined === true);
  const [url, setUrl] = useState('');
  const [error, setError] = useState<string | null>(null);
  const apply = async (): Promise<void> => {
    if (source === 'url' && !/^https?:\/\/[^/]/.test(url.trim()))
      return setError('The address must begin with http:// or https://.');
    const data = source === 'url' ? { url: url.trim() } : source;
    const refusal = await replan(tabs, plan.name, name.trim(), { members: Number(size), data, isUnjoined });
    if (refusal === null) onClose();
    else setError(refusal);
  };
  return (
    <Dialog label="New lab" isOpen onClose={onClose} width={480} confirm={{ children: 'Save', onClick: apply }}>
      <div className="grid grid-cols-[1fr_96px] gap-3 px-[22px] pb-[18px]">
        <TextField label="Name" value={name} onChange={setName} maxLength={64} />
        <SelectField label="Members" value={size} options={sizes} onChange={setSize} />
        <SelectField label="Data" className="col-span-2" value={source} options={sources} onChange={setSource} />
        {source === 'url' && (
          <TextField
            label="InfluxDB address"
            className="col-span-2"
            placeholder="http://localhost:8086"
            hint="Each member subscribes to it."
            value={url}
            onChange={setUrl}
            isMono
          />
        )}
        <div className="col-span-2">
          <CheckField label="I join the members myself" isOn={isUnjoined} onChange={setUnjoined} />
        </div>
        {error !== null && (
          <p role="alert" className="col-span-2 text-xs text-dead">
            {error}
          </p>
        )}
      </div>
    </Dialog>
  );
}

/** A lab is known by its name, so a new name means a new lab, which takes over the tab. Returns why it failed, or null. */
async function replan(
  tabs: ClusterTabs,
  old: string,
  name: string,
  options: RequestInput<'lab.plan'>,
): Promise<string | null> {
  if (name !== old) {
    const created = await tabs.window.request('clusters.create', { name });
    if (!created.ok) return created.error.message;
    tabs.open(name);
    tabs.close(old);
  }
  const planned = await tabs.look(name).handle.bridge.request('lab.plan', options);
  if (planned.ok) return null;
  // The dialog has gone with the old tab.
  if (name !== old) showNote({ title: `Could not plan ${name}.`, original: planned.error.message, tone: 'bad' });
  return planned.error.message;
}

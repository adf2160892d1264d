/** A lab's ports and folder. Until it has run, its size and its source of data can be changed too. */
import { useStore } from 'zustand';
import { SlidersHorizontal } from 'lucide-react';
import { useEffect, useMemo, useState, type ReactElement } from 'react';
import type { RequestInput } from '../../../electron/contract/requests.ts';
import type { ClusterSummary, LabPlan } from '../../../electron/contract/state.ts';
import { useTabs, type ClusterTabs } from '../../shared/app/cluster-tabs.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { CheckField, SelectField, TextField } from '../../ui/fields.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { counted, dayAndTime } from '../../state/selectors/words.ts';
import { wallNow } from '../../ui/clock.ts';
import { isLabUp, LabActions } from './lab-actions.tsx';

const sizes = Array.from({ length: 20 }, (_, index) => ({ value: String(index + 1), name: String(index + 1) }));
const sources: readonly { readonly value: LabPlan['data']; readonly name: string }[] = [
  { value: 'generator', name: 'Sample data' },
  { value: 'spawn', name: 'Sample data, through an InfluxDB of its own (needs influxd)' },
  { value: 'url', name: 'My InfluxDB 1.x' },
  { value: 'none', name: 'No data' },
];

export function LabOptions({ lab }: { readonly lab: ClusterSummary }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button look="ghost" icon={SlidersHorizontal} onClick={() => setOpen(true)}>
        Options
      </Button>
      {isOpen && <OptionsDialog lab={lab} onClose={() => setOpen(false)} />}
    </>
  );
}

function OptionsDialog({
  lab,
  onClose,
}: {
  readonly lab: ClusterSummary;
  readonly onClose: () => void;
}): ReactElement | null {
  const tabs = useTabs();
  const looked = useMemo(() => tabs.look(lab.name), [tabs, lab.name]);
  useEffect(() => looked.enter(), [looked]);
  const plan = useStore(looked.handle.feed.live, ({ host }) => host?.lab.plan);
  if (plan === undefined) return null;
  if (lab.usedAt === null && !isLabUp(lab.status)) return <NewLabDialog plan={plan} onClose={onClose} />;
  return (
    <Dialog label={`Options of ${lab.name}`} isOpen onClose={onClose} width={480} foot={<LabActions lab={lab} />}>
      <div className="grid gap-3 overflow-y-auto px-[22px] pb-[18px]">
        {lab.usedAt !== null && (
          <p className="text-ink-2">
            {counted(lab.members, 'member')}, last started {dayAndTime(lab.usedAt, wallNow())}
          </p>
        )}
        <Places plan={plan} />
      </div>
    </Dialog>
  );
}

function Places({ plan }: { readonly plan: LabPlan }): ReactElement {
  return (
    <div className="col-span-full grid gap-2.5">
      <PortTable plan={plan} />
      <p className="text-xs wrap-anywhere text-ink-3">
        Its files are in <span className="mono">{plan.dir}</span>
      </p>
    </div>
  );
}

function PortTable({ plan }: { readonly plan: LabPlan }): ReactElement {
  return (
    <div className="rounded-md bg-raised shadow-line">
      <table aria-label="Ports" className="w-full border-collapse text-xs [&_tr:last-child_td]:border-b-0">
        <thead>
          <tr className="text-2xs text-ink-3 [&_th]:h-7 [&_th]:border-b [&_th]:border-line-1 [&_th]:px-3 [&_th:first-child]:pl-5">
            <th scope="col">Member</th>
            <th scope="col">Gossip</th>
            <th scope="col">RPC</th>
            <th scope="col">API</th>
          </tr>
        </thead>
        <tbody>
          {plan.members.map((member) => (
            <tr
              key={member.name}
              className="[&_td]:h-(--kl-h-row) [&_td]:border-b [&_td]:border-line-1 [&_td]:px-3 [&_td:first-child]:pl-5"
            >
              <td>{member.name}</td>
              <td className="mono">{member.gossip}</td>
              <td className="mono">{member.rpc}</td>
              <td className="mono">{member.api}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function NewLabDialog({ plan, onClose }: { readonly plan: LabPlan; readonly onClose: () => void }): ReactElement {
  const tabs = useTabs();
  const [name, setName] = useState(plan.name);
  const [size, setSize] = useState(String(plan.members.length));
  const [source, setSource] = useState(plan.data);
  const [isUnjoined, setUnjoined] = useState(plan.isUnjoined === true);
  const [sharesTasks, setSharesTasks] = useState(plan.sharesTasks === true);
  const [url, setUrl] = useState('');
  const [error, setError] = useState<string | null>(null);
  const apply = async (): Promise<void> => {
    if (source === 'url' && !/^https?:\/\/[^/]/.test(url.trim()))
      return setError('The address must begin with http:// or https://.');
    const data = source === 'url' ? { url: url.trim() } : source;
    const refusal = await replan(tabs, plan.name, name.trim(), {
      members: Number(size),
      data,
      isUnjoined,
      sharesTasks,
    });
    if (refusal === null) onClose();
    else setError(refusal);
  };
  return (
    <Dialog label="New lab" isOpen onClose={onClose} width={480} confirm={{ children: 'Save', onClick: apply }}>
      <div className="grid grid-cols-[1fr_96px] gap-3 overflow-y-auto px-[22px] pb-[18px]">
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
        <div className="col-span-2 grid">
          <CheckField label="I join the members myself" isOn={isUnjoined} onChange={setUnjoined} />
          {plan.isBundled && (
            <CheckField label="The members share their tasks" isOn={sharesTasks} onChange={setSharesTasks} />
          )}
        </div>
        {error !== null && (
          <p role="alert" className="col-span-2 text-xs text-dead">
            {error}
          </p>
        )}
        <Places plan={plan} />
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

/**
 * Copies definitions from a remote cluster into a lab on this computer. The lab sends all its alerts to its own inbox.
 */
import { BellOff, Check, KeyRound, Minus, TriangleAlert } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import type { ClusterContents, CopyResult, CopyName } from '../../../electron/contract/connections.ts';
import { shellWord } from '../../../electron/contract/shell-word.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { useProgress } from '../../shared/connections/use-progress.ts';
import { hostCall } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';
import { counted, duration } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { CopyCommand } from '../../ui/copy-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { CheckField } from '../../ui/fields.tsx';
import { FoldButton } from '../../ui/fold.tsx';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { CopyCards } from './copy-cards.tsx';
import { positionIn, VisibleRows } from '../../ui/visible-rows.tsx';

type Item = ClusterContents['items'][number];

const keyOf = ({ kind, id, topic }: CopyName): string => JSON.stringify([kind, id, topic]);
const groups = [
  ['task', 'Tasks'],
  ['template', 'Templates'],
  ['handler', 'Handlers'],
  ['config', 'Configuration'],
] as const;

export function CopyDialog({ from, onClose }: { readonly from: string; readonly onClose: () => void }): ReactElement {
  const copy = useCopy(from);
  const { contents, chosen, done, error, isBusy } = copy;
  const progress = useProgress(useTabs().window, from, isBusy || (contents === null && error === null));
  const nameOf = ({ id }: CopyName): string => contents?.items.find((item) => item.id === id)?.name ?? id;
  if (done !== null)
    return <DoneDialog nameOf={nameOf} from={from} lab={done.lab} result={done.result} onClose={onClose} />;
  const target = copy.into === '' ? 'a new lab' : copy.into;
  // The `kapacitor-lab copy` command always copies everything, so it is only shown while every item is ticked.
  const isAll = contents?.items.every((item) => item.problem !== null || chosen.has(keyOf(item))) === true;
  const words = ['--from', from, ...(copy.into === '' ? [] : ['--lab', copy.into])];
  return (
    <Dialog
      label={`Copy ${from} into a lab`}
      isOpen
      onClose={onClose}
      width={820}
      foot={
        <>
          {isAll && !isBusy && <CopyCommand line={`kapacitor-lab copy ${words.map(shellWord).join(' ')}`} />}
          <span className="ml-auto flex items-center gap-2">
            {isBusy && (
              <span role="status" className="flex items-center gap-2 text-xs text-ink-2">
                <StatusGlyph of="starting" size={12} /> {progress ?? 'Copying'}
              </span>
            )}
            <Button look="ghost" onClick={onClose}>
              Cancel
            </Button>
            <Button look="primary" isOff={isBusy || chosen.size === 0} onClick={copy.run}>
              Copy into {target}
            </Button>
          </span>
        </>
      }
    >
      <div className="grid min-h-0 grid-cols-[1fr_280px] gap-x-5 gap-y-3.5 overflow-y-auto px-[22px] pb-[18px]">
        <p className="col-span-full text-ink-2">Copying changes nothing in {from}.</p>
        <CopyCards from={from} into={copy.into} onInto={copy.setInto} />
        <div className="min-w-0">
          {error !== null ? (
            <ErrorPanel title="The copy failed." original={error} onRetry={copy.again} />
          ) : contents === null ? (
            <LoadingPanel what={`Reading ${from}`} note={progress === null ? '' : `${progress}.`} />
          ) : (
            <Checklist items={contents.items} chosen={chosen} onChoose={copy.choose} />
          )}
        </div>
        <aside className="grid content-start gap-4 text-xs">
          <p className="flex gap-2.5 rounded-md bg-alive-soft px-3 py-2.5">
            <Icon of={BellOff} size={15} className="mt-0.5 shrink-0 text-alive" />
            <span>
              <b>Nobody will be paged.</b> All alerts from this lab go to its inbox instead.
            </span>
          </p>
          {contents !== null && contents.secrets.length > 0 && <Secrets from={from} secrets={contents.secrets} />}
          <div>
            <h3 className="mb-1 text-ink-3">Not copied</h3>
            <ul aria-label="Not copied" className="grid gap-1 break-words text-ink-2">
              {contents?.leftBehind.map((text) => (
                <li key={text}>{text}</li>
              ))}
              <li>Data points, recordings, users and the state of alerts</li>
            </ul>
          </div>
        </aside>
      </div>
    </Dialog>
  );
}

function useCopy(from: string) {
  const { window: link } = useTabs();
  const read = useQuestion(link, hostCall('connections.contents', { name: from }, { afterChange: 'never' }));
  const contents = read.value;
  const copyable = useMemo(
    () => new Set(contents?.items.filter(({ problem }) => problem === null).map(keyOf)),
    [contents],
  );
  const [ticked, setChosen] = useState<ReadonlySet<string> | null>(null);
  const chosen = ticked ?? copyable;
  const [into, setInto] = useState('');
  const [error, setError] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [done, setDone] = useState<{ readonly lab: string; readonly result: CopyResult } | null>(null);
  return {
    contents,
    chosen,
    into,
    setInto,
    error: error ?? (read.isReading ? null : (read.error?.message ?? null)),
    isBusy,
    done,
    /**
     * Clears the error. If loading the cluster's definitions failed, they are requested again. If copying failed, the
     * list reappears with the user's selection intact.
     */
    again: (): void => (contents === null ? void read.again() : setError(null)),
    choose: (items: readonly Item[], isOn: boolean): void => {
      const next = new Set(chosen);
      for (const item of items)
        if (isOn) next.add(keyOf(item));
        else next.delete(keyOf(item));
      setChosen(next);
    },
    run: async (): Promise<void> => {
      setBusy(true);
      const items = (contents?.items ?? []).filter((item) => chosen.has(keyOf(item)));
      const answer = await link.request('connections.copy', {
        name: from,
        into: into === '' ? null : into,
        items: items.map(({ kind, id, topic }) => ({ kind, id, topic })),
      });
      setBusy(false);
      if (answer.ok) setDone(answer.value);
      else setError(answer.error.message);
    },
  };
}

interface GroupProps {
  readonly title: string;
  readonly items: readonly Item[];
  readonly chosen: ReadonlySet<string>;
  readonly onChoose: (items: readonly Item[], isOn: boolean) => void;
}

const nouns = { task: 'task', template: 'template', handler: 'handler', config: 'service' };

/** It starts folded, unless something can't be copied. */
function Checklist({ items, chosen, onChoose }: Omit<GroupProps, 'title'>): ReactElement {
  const [isOpen, setOpen] = useState(items.some(({ problem }) => problem !== null));
  const counts = groups.flatMap(([kind]) => {
    const count = items.filter((item) => item.kind === kind && chosen.has(keyOf(item))).length;
    return count === 0 ? [] : counted(count, nouns[kind]);
  });

  return (
    <div role="group" aria-label="What to copy" className="rounded-md shadow-line">
      <FoldButton isOpen={isOpen} onChange={setOpen} className="h-10 rounded-md px-3.5">
        <span className="truncate font-[550] text-ink-1">{counts.join(', ') || 'Nothing'}</span>
      </FoldButton>
      {isOpen &&
        groups.map(([kind, title]) => (
          <Group
            key={kind}
            title={title}
            items={items.filter((item) => item.kind === kind)}
            chosen={chosen}
            onChoose={onChoose}
          />
        ))}
    </div>
  );
}

function Group({ title, items, chosen, onChoose }: GroupProps): ReactElement | null {
  const possible = items.filter(({ problem }) => problem === null);
  const count = possible.filter((item) => chosen.has(keyOf(item))).length;
  if (items.length === 0) return null;
  return (
    <fieldset className="px-3.5 py-2 not-first:border-t not-first:border-line-2">
      <CheckField
        label={`All ${title.toLowerCase()}`}
        isOn={count === possible.length && count > 0}
        onChange={(isOn) => onChoose(possible, isOn)}
      >
        <b className="font-semibold">{title}</b>
        <span className="num text-xs text-ink-3">
          {count} of {items.length}
        </span>
      </CheckField>
      <ul className="max-h-44 overflow-y-auto pl-6">
        <VisibleRows as="li" rows={items} keyOf={keyOf} rowPx={26}>
          {(item, place, index) => (
            <li {...place} {...positionIn(items, index)}>
              <CheckField
                label={item.name ?? item.id}
                isOn={chosen.has(keyOf(item))}
                isOff={item.problem !== null}
                onChange={(isOn) => onChoose([item], isOn)}
              >
                <span className="w-40 shrink-0 overflow-hidden font-[550] text-ellipsis" title={item.id}>
                  {item.name ?? item.id}
                </span>
                <span className="text-xs text-ink-3">
                  {item.problem !== null && <span className="text-suspect">cannot be copied: </span>}
                  {item.problem ?? [item.detail, ...(item.topic === null ? [] : [`topic ${item.topic}`])].join(', ')}
                </span>
              </CheckField>
            </li>
          )}
        </VisibleRows>
      </ul>
    </fieldset>
  );
}

function Secrets({ from, secrets }: { readonly from: string; readonly secrets: readonly string[] }): ReactElement {
  return (
    <div>
      <h3 className="mb-1 flex items-center gap-2 text-ink-3">
        <Icon of={KeyRound} size={13} /> {counted(secrets.length, 'secret')} {secrets.length === 1 ? 'stays' : 'stay'}{' '}
        in {from}
      </h3>
      <ul className="mono max-h-40 overflow-y-auto break-words">
        {secrets.map((secret) => (
          <li key={secret}>{secret}</li>
        ))}
      </ul>
    </div>
  );
}

interface DoneProps {
  readonly from: string;
  readonly lab: string;
  readonly nameOf: (item: CopyName) => string;
  readonly result: CopyResult;
  readonly onClose: () => void;
}

function DoneDialog({ nameOf, from, lab, result, onClose }: DoneProps): ReactElement {
  const tabs = useTabs();
  const failed = result.items.filter(({ outcome }) => outcome === 'failed');
  const copied = result.items.length - failed.length;
  const idle = grouped(
    result.items.filter(({ caveat }) => caveat !== undefined),
    ({ caveat }) => caveat,
  );
  return (
    <Dialog
      label={`${lab} is ready`}
      isOpen
      onClose={onClose}
      width={520}
      foot={
        <span className="ml-auto flex gap-2">
          <Button look="ghost" onClick={onClose}>
            Close
          </Button>
          <Button
            look="primary"
            onClick={() => {
              onClose();
              tabs.open(lab);
            }}
          >
            Open {lab}
          </Button>
        </span>
      }
    >
      <div className="grid gap-3 overflow-y-auto px-[22px] pb-[18px]">
        <p className="text-ink-2">
          {counted(copied, 'item')} copied in {duration(result.ms)}. This lab won't page anyone.
        </p>
        <ul aria-label="What was copied" className="rounded-md shadow-line">
          {groups.map(([kind, title]) => {
            const count = result.items.filter(
              (item) => item.kind === kind && item.outcome !== 'failed' && item.caveat === undefined,
            ).length;
            return (
              <li
                key={kind}
                className="flex h-9 items-center gap-2.5 px-3.5 not-first:border-t not-first:border-line-2"
              >
                <Icon of={Check} size={14} className="text-alive" /> <b className="font-[550]">{title}</b> {count}
              </li>
            );
          })}
          {Array.from(idle, ([caveat, items]) => (
            <li key={caveat} className="flex min-h-9 gap-2.5 border-t border-line-2 px-3.5 py-2">
              <Icon of={TriangleAlert} size={14} className="mt-0.5 shrink-0 text-suspect" />
              <span className="min-w-0">
                <b className="font-[550]">{counted(items.length, 'task')} can’t run here:</b> {caveat}.
                <span className="block max-h-24 overflow-y-auto text-xs text-ink-2">
                  {items.map(nameOf).join(', ')}
                </span>
              </span>
            </li>
          ))}
          <VisibleRows as="li" rows={failed} keyOf={keyOf} rowPx={56}>
            {(item, place) => (
              <li {...place} className="flex min-h-9 items-center gap-2.5 border-t border-line-2 px-3.5 py-2">
                <Icon of={Minus} size={14} className="shrink-0 text-suspect" />
                <span>
                  <b className="font-[550]">{nameOf(item)}</b> was not copied from {from}: {item.reason}
                </span>
              </li>
            )}
          </VisibleRows>
        </ul>
      </div>
    </Dialog>
  );
}

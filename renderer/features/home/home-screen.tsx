/** Where the app begins: one lab to start, the other labs, the connections, and the course. */
import { ArrowRight, FolderOpen, Play, Plug, Plus } from 'lucide-react';
import { useEffect, useRef, type ReactElement } from 'react';
import { portNews } from '../../../electron/contract/busy-ports.ts';
import type { ClusterSummary } from '../../../electron/contract/state.ts';
import { useTabs, useTabsState } from '../../shared/app/cluster-tabs.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost } from '../../shared/app/lab-context.tsx';
import { connectTo, useSession } from '../../shared/app/session.ts';
import { actionsOf } from '../../shared/app/use-actions.tsx';
import { CourseList } from '../../shared/course/course-list.tsx';
import { knownEndings, openFile } from '../../shared/files/open-file.ts';
import { capital, counted, inWords } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { FileButton } from '../../ui/file-button.tsx';
import { Marked } from '../../ui/marked.tsx';
import { Overlays } from '../../ui/overlays.tsx';
import { ConnectionList, LabList } from './cluster-lists.tsx';
import { DamagedFiles } from './damaged-files.tsx';
import { isLabUp } from './lab-actions.tsx';
import { LabOptions } from './lab-options.tsx';
import { ImportConnections } from './transfer.tsx';

export function HomeScreen(): ReactElement {
  const { isNarrow, isSlim } = useFrame();
  const front = useSession((state) => state.cluster);
  const clusters = useTabsState((state) => state.list)?.clusters ?? [];
  const labs = clusters
    .filter(({ connection }) => connection === null)
    .toSorted((a, b) => (b.usedAt ?? 0) - (a.usedAt ?? 0));
  const connections = clusters.flatMap(({ connection }) => connection ?? []);
  const { plan, status } = useHost((host) => host.lab);
  // A new lab's tab can open before the list has it.
  const unlisted = { name: front, dir: plan.dir, status, members: plan.members.length, usedAt: null, connection: null };
  const lab = labs.find(({ name }) => name === front) ?? (status === 'planned' ? unlisted : labs[0]);
  return (
    <main
      data-region="main"
      aria-label="Home"
      className="relative col-span-full min-h-0 min-w-0 overflow-y-auto bg-canvas"
    >
      <DamagedFiles />
      <div
        className={classes(
          'mx-auto grid max-w-[1280px] pt-11 pb-5',
          isNarrow ? 'gap-10 px-8' : 'gap-24 px-20',
          isSlim ? 'grid-cols-1' : 'grid-cols-[minmax(0,15fr)_minmax(0,17fr)]',
        )}
      >
        <div className="flex flex-col gap-8">
          <StartLab key={lab?.name} lab={lab} isFront={lab?.name === front} />
          <OtherStarts />
          <ConnectionList connections={connections} />
          <LabList labs={labs.filter((other) => other !== lab)} />
        </div>
        <CourseList />
      </div>
      <Overlays />
    </main>
  );
}

function OtherStarts(): ReactElement {
  const tabs = useTabs();

  return (
    <div
      role="group"
      aria-label="Other ways to begin"
      className="grid max-w-[400px] grid-cols-2 gap-2 [&_button]:h-9 [&_button]:justify-start"
    >
      <Button icon={Plus} onClick={async () => void (await tabs.create())}>
        New lab
      </Button>
      <Button icon={Plug} onClick={() => connectTo('new')}>
        Connect to a cluster
      </Button>
      <FileButton
        icon={FolderOpen}
        label="File to open"
        title="A film, a lab profile or a scenario"
        accept={knownEndings}
        onFile={(file) => openFile(tabs, file)}
      >
        Open a file
      </FileButton>
      <ImportConnections />
    </div>
  );
}

interface StartLabProps {
  /** Undefined if the user has only connections. */
  readonly lab: ClusterSummary | undefined;
  /** Whether its tab is the one in front, whose state is at hand. */
  readonly isFront: boolean;
}

function StartLab({ lab, isFront }: StartLabProps): ReactElement {
  const tabs = useTabs();
  const exercise = useHost((host) => (isFront ? host.exercise : undefined));
  const own = useHost((host) => (isFront ? host.lab : undefined));
  const button = useRef<HTMLButtonElement>(null);
  const count = own?.plan.members.length ?? lab?.members ?? 3;
  const isUp = isLabUp(own?.status ?? lab?.status ?? 'planned');
  const start = async (): Promise<void> => {
    const name = lab?.name ?? (await tabs.create());
    if (name === null) return;
    tabs.open(name);
    if (!isUp) await actionsOf(tabs.look(name).handle).startLab();
  };
  useEffect(() => {
    // Enter starts the lab, unless another control has the focus.
    const onKey = (event: KeyboardEvent): void => {
      if (event.key === 'Enter' && event.target === document.body && !event.defaultPrevented) button.current?.click();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, []);
  return (
    <div>
      <h1 className="text-[32px] leading-10 font-semibold tracking-[-.03em] wrap-anywhere whitespace-pre-line">
        {exercise?.title ??
          `${count === 1 ? 'One member' : `${capital(inWords(count))} members`}, one cluster,\non this computer.`}
      </h1>
      <p className="mt-2.5 mb-6 text-md wrap-anywhere text-ink-2">
        <Marked text={exercise?.assignment ?? 'Break it, and watch what happens to your alerts.'} />
      </p>
      <div className="flex items-center gap-3">
        <Button ref={button} look="primary" large icon={isUp ? ArrowRight : Play} onClick={start}>
          {isUp ? 'Open lab' : 'Start lab'}
        </Button>
        {lab !== undefined && (
          <>
            <p className="ml-1 min-w-0 wrap-anywhere text-ink-2">
              {lab.name}, {counted(count, 'member')}
            </p>
            <LabOptions lab={lab} />
          </>
        )}
      </div>
      {own?.plan.keepsAlerts === true && (
        <p className="mt-2.5 text-xs text-ink-2">This lab runs imported tasks, so all alerts go to its inbox.</p>
      )}
      {own !== undefined && !isUp && <p className="mt-2.5 text-xs text-ink-3 empty:hidden">{portNews(own.plan)}</p>}
    </div>
  );
}

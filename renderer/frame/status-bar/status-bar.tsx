/** The status bar: the cluster’s state on the left, and how fresh the data is on the right. */
import { Clock as ClockIcon, History, Radio, Unplug } from 'lucide-react';
import { Fragment, type ReactElement } from 'react';
import { useEditingWords } from '../../shared/app/editing.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useIsPast, useLab, useMoment, useWorld, useWorldNow } from '../../shared/app/lab-context.tsx';
import { usePresent } from '../../shared/past-view/use-present.ts';
import { isDisconnected } from '../../state/selectors/remote-story.ts';
import { age, clock, counted, span, zone } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { useWallNow } from '../../ui/use-now.ts';
import { ClusterFacts } from './cluster-facts.tsx';
import { clusterStatus } from './cluster-status.ts';
import { Separator } from './separator.tsx';
import { StartFacts } from './start-facts.tsx';
import { useStaleFor } from './use-stale-for.ts';

export function StatusBar({ isLabOpen }: { readonly isLabOpen: boolean }): ReactElement {
  const isPast = useIsPast();
  return (
    <footer
      data-region="status"
      aria-label="Status"
      className={classes(
        'num col-span-full flex items-center gap-3.5 overflow-hidden border-t border-line-1 px-3',
        'text-2xs whitespace-nowrap text-ink-2',
      )}
    >
      <Facts isLabOpen={isLabOpen} />
      <span className="flex-1 [anchor-name:--status-gap]" />
      {isLabOpen && !isPast && <EditingFacts />}
      {isLabOpen && !isPast && <Liveness />}
      {isPast && <PastClock />}
      {isLabOpen && <Separator />}
      <Clock />
    </footer>
  );
}

function Facts({ isLabOpen }: { readonly isLabOpen: boolean }): ReactElement {
  const isLost = useWorld((world) => world.connection === 'lost');
  const since = useWorld((world) => world.connectionSince);
  const isPast = useIsPast();

  if (isPast) return <PastFacts />;
  if (!isLabOpen) return <StartFacts />;
  if (isLost) return <span>Last updated at {clock(since)}</span>;
  return <ClusterFacts />;
}

/** The status bar during playback. It includes the live status, because the cluster keeps running. */
function PastFacts(): ReactElement {
  const at = useMoment((moment) => moment.at) ?? 0;
  const { replay } = useLab().feed;
  const behind = span(usePresent() - at);
  const liveStatus = useWorldNow(({ host }) => clusterStatus(host, { isShort: true }).text);
  const liveFaultCount = useWorldNow(({ host }) => host?.faults.length ?? 0);

  return (
    <>
      <span className="flex items-center gap-[5px] text-focus">
        <Icon of={History} size={12} />{' '}
        {replay.isFilm ? `Saved history, ${behind} from the end` : `History from ${behind} ago`}
      </span>
      {!replay.isFilm && (
        <>
          <Separator />
          <span>
            The cluster is still running: {liveStatus}, {counted(liveFaultCount, 'fault')}
          </span>
        </>
      )}
    </>
  );
}

function PastClock(): ReactElement {
  const at = useMoment((moment) => moment.at) ?? 0;
  return <span className="font-semibold text-focus">{clock(at, 1)}</span>;
}

/** What the open editor reports, such as the cursor’s position. */
function EditingFacts(): ReactElement | null {
  const { isNarrow } = useFrame();
  const words = useEditingWords();
  if (isNarrow || words.length === 0) return null;

  return (
    <>
      {words.map((word) => (
        <Fragment key={word}>
          <span>{word}</span>
          <Separator />
        </Fragment>
      ))}
    </>
  );
}

function Liveness(): ReactElement {
  const staleMs = useStaleFor();
  const isLost = useWorld(isDisconnected);

  if (isLost) {
    return (
      <span className="flex items-center gap-[5px] text-dead">
        <Icon of={Unplug} size={12} /> Not connected
      </span>
    );
  }

  if (staleMs !== null) {
    return (
      <span className="flex items-center gap-[5px] text-suspect">
        <Icon of={ClockIcon} size={12} /> {age(staleMs)} old
      </span>
    );
  }

  return (
    <span className="flex items-center gap-[5px]">
      <Icon of={Radio} size={12} className="text-alive" /> Live
    </span>
  );
}

function Clock(): ReactElement {
  const now = useWallNow(1000);
  const isPast = useIsPast();

  return (
    <span>
      {isPast && 'now '}
      {clock(now)} {zone(now)}
    </span>
  );
}

import { Film, Pause, Play, StepBack, StepForward } from 'lucide-react';
import type { ReactElement } from 'react';
import { useIsLab, useIsPast, useLab, useMoment } from '../../shared/app/lab-context.tsx';
import { useFilmSaver } from '../../shared/past-view/save-film.ts';
import type { Speed } from '../../state/replay/replay.ts';
import { Button } from '../../ui/button.tsx';
import { wallNow } from '../../ui/clock.ts';
import { Segmented } from '../../ui/segmented.tsx';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { AddMark, MarkMenu } from './mark-tools.tsx';
import { listChoice, rangeNames, rangeStore, useIsList, useRange, type RangeName } from './range.ts';

const speeds: readonly (readonly [string, Speed])[] = [
  ['16×', 16],
  ['4×', 4],
  ['1×', 1],
  ['1/10', 0.1],
  ['1/100', 0.01],
];

/** The members keep their events for this long. */
const listName = '30 days';

export function TimelineTools(): ReactElement {
  const { replay } = useLab().feed;
  const { isNarrow } = useFrame();
  const isPast = useIsPast();
  const isLab = useIsLab();
  const speed = useMoment((moment) => moment.speed);
  const isRunning = useMoment((moment) => moment.at === null || moment.isPlaying);
  const range = useRange();
  const isList = useIsList();
  const saveFilm = useFilmSaver();
  const stepBy = (direction: 1 | -1) => () => {
    if (!replay.isPast) replay.goTo(wallNow());
    replay.step(direction);
  };
  /** Pausing in the live view starts playback, paused at the current time. */
  const toggle = (): void => {
    if (!replay.isPast) replay.goTo(wallNow());
    else if (isRunning) replay.pause();
    else replay.play();
  };
  const small = 'h-[26px]';
  const ranges = (
    <Segmented<RangeName | typeof listName>
      label="Range"
      value={isList ? listName : range}
      onChange={(next) => {
        listChoice.setState(next === listName);
        if (next !== listName) rangeStore.setState({ range: next });
      }}
      segments={(isPast ? rangeNames : ([...rangeNames, listName] as const)).map((name) => ({
        value: name,
        label: name,
      }))}
      isTight={isNarrow}
      className={small}
    />
  );
  // A remote cluster has no film to replay, so it gets no playback buttons.
  if (!isLab) return ranges;
  return (
    <>
      <Button look="ghost" bare icon={StepBack} iconSize={15} aria-label="Previous observation" onClick={stepBy(-1)} />
      <Button
        look={isPast ? 'plain' : 'ghost'}
        bare
        icon={isRunning ? Pause : Play}
        iconSize={14}
        aria-label={isRunning ? 'Pause' : 'Play'}
        onClick={toggle}
      />
      <Button look="ghost" bare icon={StepForward} iconSize={15} aria-label="Next observation" onClick={stepBy(1)} />
      {isPast && (
        <Segmented
          label="Speed"
          value={String(speed)}
          onChange={(next) => replay.setSpeed(speeds.find(([, each]) => String(each) === next)?.[1] ?? 1)}
          segments={speeds.map(([label, each]) => ({ value: String(each), label }))}
          isTight={isNarrow}
          className={small}
        />
      )}
      {ranges}
      {!replay.isFilm && <AddMark />}
      <MarkMenu />
      {!replay.isFilm && (
        <Button
          look="ghost"
          icon={Film}
          iconSize={14}
          bare={isNarrow}
          aria-label="Save film"
          onClick={() => saveFilm()}
        >
          {isNarrow ? null : 'Save film'}
        </Button>
      )}
    </>
  );
}

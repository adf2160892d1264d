/**
 * Presenter mode: large text for an audience, and a single key press to advance. Shows the running scenario, or else
 * one sentence that says what is happening now.
 */
import { useRef, type CSSProperties, type ReactElement } from 'react';
import { useHost } from '../../shared/app/lab-context.tsx';
import { LostBanner } from '../../shared/screen-parts/lost-banner.tsx';
import { SlowStart } from '../../shared/screen-parts/slow-start.tsx';
import { smallStageBelow } from '../../state/layout/map-places.ts';
import { Overlays } from '../../ui/overlays.tsx';
import { Notes } from '../../ui/toasts.tsx';
import { useSize } from '../../ui/use-size.ts';
import { useFullScreen, useWakeLock } from './full-screen.ts';
import { ScenarioStage } from './scenario-stage.tsx';
import { StoryStage } from './story-stage.tsx';

/** Below this window height the list of steps is hidden to make room for the text. */
const lowStageBelow = 620;
/** From this height on, the slide has wide margins. */
const tallStageFrom = 800;
/** A slide is designed for this size, and is zoomed on a larger display. */
const slideSize = { width: 1440, height: 900 };
/** The usual text sizes of notes and menus, which are zoomed to the size of the slide's text. */
const usualPx = { note: 12, menu: 13 };

export function Presenter(): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const run = useHost((host) => host.scenario);
  const size = useSize(box);
  useFullScreen();
  useWakeLock();

  // The text size depends on the display size, not on the settings. Small displays use smaller fonts.
  const zoom = size === null ? 1 : Math.max(1, Math.min(size.width / slideSize.width, size.height / slideSize.height));
  const isSmall = size !== null && size.width < smallStageBelow;

  const textPx = isSmall ? 18 : 22;
  const isTall = size === null || size.height >= tallStageFrom;
  const isLow = size !== null && size.height < lowStageBelow;

  return (
    <div ref={box} className="unzoomed h-full">
      <main
        style={{ zoom, '--zoom': zoom } as CSSProperties}
        aria-label="Presenter"
        className="relative flex h-full min-h-0 flex-col bg-backdrop [--halo:var(--kl-backdrop)]"
      >
        <LostBanner />
        <SlowStart />
        {run === null ? (
          <StoryStage isSmall={isSmall} isTall={isTall} />
        ) : (
          <ScenarioStage run={run} isSmall={isSmall} isTall={isTall} isLow={isLow} />
        )}
        <div className="absolute inset-x-0 top-0" style={{ zoom: textPx / usualPx.note }}>
          <Notes edge="top" />
        </div>
        <Overlays zoom={(zoom * textPx) / usualPx.menu} />
      </main>
    </div>
  );
}

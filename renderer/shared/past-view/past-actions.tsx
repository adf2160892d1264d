/**
 * The header's actions during playback: share the selected moment, or return to the live view. They replace each
 * screen's editing actions.
 */
import { Link2, Radio } from 'lucide-react';
import type { ReactElement } from 'react';
import { Button } from '../../ui/button.tsx';
import { Kbd } from '../../ui/chip.tsx';
import { useFrame } from '../app/frame-context.tsx';
import { useLab } from '../app/lab-context.tsx';
import { useFilmSaver } from './save-film.ts';

export function PastActions(): ReactElement {
  const { replay } = useLab().feed;
  const { isNarrow } = useFrame();
  const saveFilm = useFilmSaver();
  if (replay.isFilm) return <span className="text-xs whitespace-nowrap text-ink-3">Saved history is read-only</span>;
  return (
    <>
      {!isNarrow && <span className="text-xs whitespace-nowrap text-ink-3">History is read-only</span>}
      <Button icon={Link2} iconSize={14} bare={isNarrow} aria-label="Share moment" onClick={() => saveFilm(true)}>
        {isNarrow ? null : 'Share moment'}
      </Button>
      <ReturnToLive />
    </>
  );
}

export function ReturnToLive(): ReactElement {
  const { replay } = useLab().feed;
  return (
    <Button look="primary" icon={Radio} iconSize={14} spokenName="Return to live" onClick={() => replay.leave()}>
      Return to live <Kbd isHint>Esc</Kbd>
    </Button>
  );
}

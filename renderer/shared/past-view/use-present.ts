import { useWallNow } from '../../ui/use-now.ts';
import { useLab } from '../app/lab-context.tsx';

/** The current time, even during playback. For a saved film, returns the time at which it ends. */
export function usePresent(): number {
  const { replay } = useLab().feed;
  const now = useWallNow(1000);
  return replay.isFilm ? replay.range().to : now;
}

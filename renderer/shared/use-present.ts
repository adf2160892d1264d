import { useWallNow } from '../ui/use-now.ts';
import { useLab } from './lab-context.tsx';

/** The current time, even in history view. For a saved film, returns the time at which the film ends. */
export function usePresent(): number {
  const { replay } = useLab().feed;
  const now = useWallNow(1000);
  return replay.isFilm ? replay.range().to : now;
}

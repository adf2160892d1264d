import { listServiceTests } from '../../../member/api/routes/config.ts';
import { useAreOriginals } from '../app/lab-context.tsx';
import { useAnswering, useLive } from './use-live.ts';

/**
 * Returns whether the server has a service, by the name of its section. An original lists a test for each one that its
 * version has. Our members have them all.
 */
export function useHasService(member?: string): (section: string) => boolean {
  const [areOriginals, [first = null]] = [useAreOriginals(), useAnswering()];
  const { value } = useLive(areOriginals ? (member ?? first) : null, listServiceTests, { everyMs: 60_000 });
  return (section) => value?.services.some(({ name }) => name === section) !== false;
}

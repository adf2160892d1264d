/** The database, measurement, field and tag names that a script can use, taken from the lab's latest data. */
import { useEffect, useState } from 'react';
import { namesIn, noNames, type DataNames } from '../../../member/pipeline/editing/data-names.ts';
import { useLab } from '../app/lab-context.tsx';

const secondsBack = 60;

/**
 * The names (measurements, fields, tags) found in the data written in the last minute, for the editor's completion.
 * They are fetched only once, because they rarely change while a script is being edited.
 */
export function useDataNames(): DataNames {
  const { bridge } = useLab();
  const [names, setNames] = useState(noNames);
  useEffect(() => {
    let isOver = false;
    const read = async (): Promise<void> => {
      const answer = await bridge.request('data.recent', { seconds: secondsBack });
      // If the request fails, the editor's autocomplete offers only TICKscript's built-in names.
      if (answer.ok && !isOver) setNames(namesIn(answer.value.writes));
    };
    void read();
    return () => {
      isOver = true;
    };
  }, [bridge]);
  return names;
}

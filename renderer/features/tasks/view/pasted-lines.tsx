/** The field for the lines that a rule's view replays, instead of the recent data. */
import { useMemo, type ReactElement } from 'react';
import { seriesWarnings } from '../../../../electron/contract/series/read-series.ts';
import { problemText } from '../../../../electron/contract/series/series-problem.ts';
import { classes } from '../../../ui/class-names.ts';
import { control } from '../../../ui/fields.tsx';

const example = `cpu,cpu=cpu-total,host=web-03 usage_idle=4.2

or describe a series:

cpu,cpu=cpu-total,host=web-03
  usage_idle: 80 for 1m, to 4 over 2m, 4, 80`;

export function PastedLines({
  text,
  onChange,
}: {
  readonly text: string;
  readonly onChange: (text: string) => void;
}): ReactElement {
  const [warning] = useMemo(() => seriesWarnings(text), [text]);
  return (
    <div className="flex h-[92px] shrink-0 flex-col gap-1">
      <div className="relative min-h-0 flex-1">
        <textarea
          aria-label="Pasted lines"
          spellCheck={false}
          wrap="off"
          value={text}
          placeholder={example}
          onChange={(event) => onChange(event.target.value)}
          className={classes(control, 'mono absolute inset-0 h-full resize-none p-2 text-xs')}
        />
      </div>
      {warning && (
        <p role="status" className="text-xs">
          Warning: {problemText(warning)}
        </p>
      )}
    </div>
  );
}

/** Input fields for trying out a script on pasted lines or a recording, instead of on the lab's recent data. */
import { Maximize2 } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { listRecordingStates } from '../../../../member/api/routes/recordings.ts';
import { seriesWarnings } from '../../../../member/base/series/read-series.ts';
import { problemText } from '../../../../member/base/series/series-problem.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { control } from '../../../ui/fields.tsx';
import { useAnswering, useEachLive } from '../../../shared/api/use-live.ts';
import { goTo } from '../../../shared/app/session.ts';

const example = `cpu,cpu=cpu-total,host=web-03 usage_idle=4.2

or describe a series:

cpu,cpu=cpu-total,host=web-03
  usage_idle: 80 for 1m, to 4 over 2m, 4, 80`;

export function PastedLines({
  isAbove,
  text,
  onChange,
}: {
  /** Whether the field is above the result instead of beside it. */
  readonly isAbove: boolean;
  readonly text: string;
  readonly onChange: (text: string) => void;
}): ReactElement {
  const [warning] = useMemo(() => seriesWarnings(text), [text]);
  return (
    <div className={classes('flex flex-col gap-1 ml-5 shrink-0', isAbove ? 'mr-3.5 h-1/3' : 'w-1/2')}>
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

interface Recording {
  readonly member: string;
  readonly id: string;
}

/** Lets the user pick a finished recording from any member. */
export function RecordingChoice({
  chosen,
  onChoose,
}: {
  readonly chosen: Recording | null;
  readonly onChoose: (recording: Recording | null) => void;
}): ReactElement {
  const lives = useEachLive(useAnswering(), listRecordingStates);
  const recordings = useMemo(
    () =>
      [...lives].flatMap(([member, { value }]) =>
        (value?.recordings ?? []).flatMap(({ id, status }) => (status === 'finished' ? [{ member, id }] : [])),
      ),
    [lives],
  );
  const keyOf = ({ member, id }: Recording): string => `${member}/${id}`;
  return (
    <>
      <select
        aria-label="Recording to use"
        value={chosen === null ? '' : keyOf(chosen)}
        onChange={(event) => onChoose(recordings.find((each) => keyOf(each) === event.target.value) ?? null)}
        className="h-6 max-w-[200px] rounded-sm bg-sunken px-1 text-ink-1 shadow-line-ctl outline-none [&>option]:bg-overlay"
      >
        <option value="">{recordings.length === 0 ? 'No recordings yet' : 'Choose a recording'}</option>
        {recordings.map((each) => (
          <option key={keyOf(each)} value={keyOf(each)}>
            {each.id} on {each.member}
          </option>
        ))}
      </select>
      <Button look="ghost" icon={Maximize2} className="text-xs" onClick={() => goTo('tasks', 'recordings')}>
        Record and compare
      </Button>
    </>
  );
}

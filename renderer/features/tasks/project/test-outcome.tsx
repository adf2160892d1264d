/** One test's result: whether it has passed, and the alerts and points that differ from the expected ones. */
import { Check, CircleX } from 'lucide-react';
import type { ReactElement } from 'react';
import type { TestResult } from '../../../../electron/contract/requests.ts';
import { pointText, type TestPoint } from '../../../../electron/authoring/script-tests/test-points.ts';
import { clock, counted } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { SeverityGlyph, type SeverityShape } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';

export function TestOutcome({ of: test }: { readonly of: TestResult }): ReactElement {
  return (
    <div className="@container">
      <span className="flex items-center gap-2">
        <Icon of={test.passed ? Check : CircleX} size={14} className={test.passed ? 'text-alive' : 'text-dead'} />
        <span className="font-medium">{test.name}</span>
        <span className="text-xs text-ink-3">{test.passed ? countsText(test) : 'failed'}</span>
      </span>
      {test.error !== null && <p className="mono mt-1 ml-[22px] text-xs break-words text-ink-2">{test.error}</p>}
      {test.warnings?.map((warning) => (
        <p key={warning} className="mt-1 ml-[22px] text-xs break-words text-suspect">
          {warning}
        </p>
      ))}
      <Alerts sign="−" what="expected, did not fire" of={test.missing} />
      <Alerts sign="+" what="fired, not expected" of={test.unexpected} />
      <Points sign="−" what="expected, not written" of={test.points?.missing} />
      <Points sign="+" what="written, not expected" of={test.points?.unexpected} />
    </div>
  );
}

/** Such as `2 alerts, 5 points`. Only a test that checks written points has `points`. */
function countsText({ fired, points }: TestResult): string {
  const alerts = counted(fired, 'alert');
  if (points === undefined) return alerts;

  const written = counted(points.written, 'point');
  return fired === 0 ? written : `${alerts}, ${written}`;
}

function Points({
  sign,
  what,
  of: points = [],
}: {
  readonly sign: string;
  readonly what: string;
  readonly of: readonly TestPoint[] | undefined;
}): ReactElement | null {
  if (points.length === 0) return null;

  const rows = new Map(points.map((point) => [`${point.time} ${pointText(point)}`, point]));

  return (
    <ul className="num mt-1 ml-[22px] grid gap-1 text-xs">
      {Array.from(rows, ([key, point]) => (
        <li key={key} className="flex flex-wrap items-center gap-x-2">
          <span className="w-2 text-ink-2">{sign}</span>
          <span className="text-ink-2">{clock(Date.parse(point.time))}</span>
          <span className="mono min-w-0 break-words">{pointText(point)}</span>
          <span className="ml-auto text-ink-3">{what}</span>
        </li>
      ))}
    </ul>
  );
}

/** The alerts that differ. In a test of the whole project, each is a message of a `handler`. */
function Alerts({
  sign,
  what,
  of: alerts,
}: {
  readonly sign: string;
  readonly what: string;
  readonly of: TestResult['missing'];
}): ReactElement | null {
  if (alerts.length === 0) return null;
  return (
    <ul className="num mt-1 ml-[22px] grid gap-1 text-xs">
      {alerts.map(({ time, level, id, message, handler, index, reason }) => (
        <li
          key={`${time} ${level} ${id} ${handler} ${index}`}
          className={classes(
            'flex items-center gap-x-2',
            handler === undefined ? '@max-[400px]:flex-wrap' : 'flex-wrap',
          )}
        >
          <span className="w-2 text-ink-2">{sign}</span>
          {time !== '' && <span className="text-ink-2">{clock(Date.parse(time))}</span>}
          <SeverityGlyph of={level as SeverityShape} />
          <span className="font-medium">{id}</span>
          <span className="min-w-0 overflow-hidden text-ellipsis whitespace-nowrap text-ink-2 @max-[400px]:hidden">
            {message}
          </span>
          <span className="ml-auto text-ink-3 @max-[400px]:ml-4 @max-[400px]:w-full">
            {handler === undefined ? what : `${handler}: ${sign === '+' ? 'sent, not expected' : 'expected, not sent'}`}
          </span>
          {reason !== undefined && (
            <span className="ml-4 w-full break-words whitespace-pre-wrap text-ink-2">{reason}</span>
          )}
        </li>
      ))}
    </ul>
  );
}

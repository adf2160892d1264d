/** What a step shows besides its text: the commands that it runs, and what it has measured. */
import { useLayoutEffect, useRef, type ReactElement } from 'react';
import { figureTables } from '../../../electron/contract/lesson-figures.ts';
import type { ScenarioRun } from '../../../electron/contract/state.ts';
import { classes } from '../../ui/class-names.ts';

interface ExhibitProps {
  readonly run: ScenarioRun;
  readonly className: string;
}

export function LessonTerminal({ run: { terminal }, className }: ExhibitProps): ReactElement | null {
  const box = useRef<HTMLDivElement>(null);
  const length = terminal?.reduce((sum, { line, output }) => sum + line.length + output.length, 0);
  useLayoutEffect(() => {
    // A long output shows its beginning, which has a table's head, or the newest entries of a history.
    const last = box.current?.lastElementChild;
    if (box.current !== null && last instanceof HTMLElement && length !== 0) box.current.scrollTop = last.offsetTop;
  }, [length]);
  if (terminal === undefined) return null;

  return (
    <div
      ref={box}
      role="log"
      aria-label="Terminal of the lesson"
      tabIndex={0}
      className={classes(
        'relative overflow-auto bg-sunken font-mono shadow-line [font-variant-ligatures:none]',
        className,
      )}
    >
      {terminal.map(({ member, line, output }, index) => (
        <div key={index}>
          <div className="font-semibold">
            <span className="text-alive">{member}$</span> {line}
          </div>
          {output.trimEnd()}
        </div>
      ))}
    </div>
  );
}

export function Figures({ run: { figures = [] }, className }: ExhibitProps): ReactElement {
  return (
    <>
      {figureTables(figures).map(({ head, rows }) => (
        <table key={head.join()} aria-label="Measurements" className={classes('num w-full text-left', className)}>
          <thead className="text-[.75em] text-ink-2">
            <tr className="border-b border-line-2">
              {head.map((title) => (
                <th key={title} className="pr-5 pb-1 last:pr-0 align-bottom leading-tight font-normal">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((cells, index) => (
              <tr key={index} className="last:font-semibold">
                {cells.map((cell, column) => (
                  <td key={column} className="pr-5 whitespace-nowrap last:pr-0">
                    {cell}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </>
  );
}

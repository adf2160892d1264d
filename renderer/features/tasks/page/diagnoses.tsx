/** What is wrong with the task on the page, with the evidence and the remedies. */
import { Plus, ScrollText } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { useCanChange } from '../../../shared/app/lab-context.tsx';
import { goTo, openLog, openNewHandler } from '../../../shared/app/session.ts';
import { varsOf } from '../../../shared/tickscript/script-vars.ts';
import { IntendedButton } from '../../../shared/verdict/intended-button.tsx';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { ScriptNodes } from '../editor/script-nodes.ts';
import { isProblem, isWorthNotice, problems, type Diagnosis } from '../health/diagnosis.ts';
import type { HealthRow } from '../health/health-rows.ts';
import { SendToInbox } from '../health/send-to-inbox.tsx';
import { lookOf } from '../health/task-state.ts';

const shownLines = 4;

export function Diagnoses({ row }: { readonly row: HealthRow }): ReactElement | null {
  const {
    id,
    diagnoses,
    worstNode,
    holders,
    model: { script, vars },
  } = row;

  // `worstNode` is the node with the most errors, or null.
  const failingLines = useMemo(
    () => (worstNode === null ? [] : new ScriptNodes(script, varsOf(vars)).linesOf(worstNode)),
    [script, vars, worstNode],
  );
  if (!diagnoses.some(isWorthNotice)) return null;

  const scriptLines = script.split('\n');
  const has = (wanted: Diagnosis['kind']): boolean => diagnoses.some(({ kind }) => kind === wanted);

  // The task has lost its receiver or its data, which the user can declare to be intended.
  const mayBeIntended = has('cut') || has('silent');

  return (
    <div className="flex shrink-0 flex-wrap items-center gap-x-2 border-b border-line-1 py-1 pr-4 pl-5">
      <ul
        aria-label="Problems"
        tabIndex={0}
        className="grid max-h-28 min-w-64 flex-1 gap-1 overflow-y-auto py-1.5 text-xs wrap-anywhere select-text"
      >
        {diagnoses.map((diagnosis) => (
          <li key={diagnosis.text}>
            <DiagnosisText diagnosis={diagnosis} />
          </li>
        ))}
        {failingLines.length > 0 && (
          <li className="mono whitespace-pre-wrap text-ink-2">
            {failingLines
              .slice(0, shownLines)
              .map((line) => `${String(line).padStart(3)}  ${scriptLines[line - 1] ?? ''}\n`)}
          </li>
        )}
      </ul>
      <AddHandler diagnoses={diagnoses} />
      {mayBeIntended && <IntendedButton tasks={[id]} />}
      {has('differs') && <Button onClick={() => goTo('differences')}>Show the differences</Button>}
      {(worstNode !== null || has('stopped')) && (
        <Button icon={ScrollText} onClick={() => openLog(row.stoppedOn[0] ?? holders[0] ?? null)}>
          Show the log
        </Button>
      )}
    </div>
  );
}

function DiagnosisText({ diagnosis }: { readonly diagnosis: Diagnosis }): ReactElement {
  const { kind, text } = diagnosis;
  if (!isProblem(kind)) return <span className="text-ink-2">{text}</span>;

  return (
    <>
      <b className={classes('font-[550]', lookOf(diagnosis).ink)}>{problems[kind]}:</b> {text}
    </>
  );
}

function AddHandler({ diagnoses }: Pick<HealthRow, 'diagnoses'>): ReactElement | null {
  const topic = diagnoses.find((diagnosis) => diagnosis.topic !== undefined)?.topic;
  if (!useCanChange() || topic === undefined) return null;

  return (
    <>
      <SendToInbox topic={topic} />
      <Button needs="change" icon={Plus} onClick={() => openNewHandler(topic)}>
        Add a handler
      </Button>
    </>
  );
}

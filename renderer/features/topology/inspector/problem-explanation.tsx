/** What an unfolded problem shows: its evidence, what to do, and the tasks or the topic that it concerns. */
import { FileCode, Split } from 'lucide-react';
import type { ReactElement } from 'react';
import { problemEvidence } from '../../../../electron/contract/verdict/report-sentences.ts';
import { isFromChronograf } from '../../../../member/base/rules/rule-name.ts';
import { openTask, openTopic } from '../../../shared/app/session.ts';
import { LinkRow } from '../../../shared/screen-parts/inspector-parts.tsx';
import { Named, useRuleNames } from '../../../shared/tasks/rule-names.tsx';
import { handlerProblems } from '../../../shared/verdict/handler-problems.ts';
import { IntendedButton } from '../../../shared/verdict/intended-button.tsx';
import { affectedTasks, type ConsequenceGroup } from '../../../state/selectors/problem-words.ts';
import { VisibleRows } from '../../../ui/visible-rows.tsx';

/**
 * The codes of problems that the user can declare to be intended. Members raise them when a task loses something that
 * it used to have.
 */
const mayBeIntended: ReadonlySet<string> = new Set(['task-cut-off', 'no-data', 'data-awaited']);

interface ExplanationProps {
  /** Problems of one kind. The first speaks for all, and the others only add their tasks. */
  readonly problems: ConsequenceGroup['problems'];
  /** False if a list of consequences follows, which the sentence about the effect would only repeat. */
  readonly showsEffect: boolean;
}

export function Explanation({ problems, showsEffect }: ExplanationProps): ReactElement {
  const [first] = problems;
  const { code, weight, text, subjects, effect, remedy } = first;
  const evidence = problemEvidence(first);
  const { ids: taskIds } = affectedTasks(problems);
  const hasTasks = taskIds.length > 0;
  const hasAdvice = effect !== '' || remedy !== '';

  // A subject may have parts, as in `TOPIC/HANDLER`. Subjects are listed unless the text or the task rows name them.
  const subjectParts = subjects.flatMap((subject) => subject.split('/'));
  const hasUnnamedSubjects = !hasTasks && subjectParts.some((part) => !text.includes(part));

  // A problem of a handler links to its topic.
  const [handler] = handlerProblems(problems);

  return (
    <>
      {evidence !== '' && (
        <p className="rounded-sm bg-hover px-2 py-1.5 font-mono text-xs select-text">
          <Named text={evidence} />
        </p>
      )}
      {hasAdvice && (
        <p>
          {showsEffect && effect} {remedy}
        </p>
      )}
      {hasUnnamedSubjects && (
        <p className="text-xs text-ink-2 select-text">
          It concerns <Named text={subjects.join(', ')} />.
        </p>
      )}
      {handler !== undefined && !hasTasks && (
        <LinkRow icon={Split} text={handler.topic} onClick={() => openTopic(handler.topic)} />
      )}
      {hasTasks && <TaskRows ids={taskIds} />}
      {weight !== 'note' && mayBeIntended.has(code) && (
        <div className="empty:hidden">
          <IntendedButton tasks={taskIds} />
        </div>
      )}
    </>
  );
}

function TaskRows({ ids }: { readonly ids: readonly string[] }): ReactElement {
  // Only a rule that Chronograf has made has a name apart from its ID, so names are read only if there is one.
  const ruleName = useRuleNames(ids.some(isFromChronograf));
  const tasks = ids.map((id) => ({ id, name: ruleName(id) })).sort((a, b) => a.name.localeCompare(b.name));

  return (
    <ul className="max-h-48 overflow-y-auto">
      <VisibleRows as="li" rows={tasks} keyOf={({ id }) => id} rowPx={26}>
        {({ id, name }, place) => (
          <li {...place}>
            <LinkRow icon={FileCode} text={name} onClick={() => openTask(id)} />
          </li>
        )}
      </VisibleRows>
    </ul>
  );
}

/** What the confirmation of a rule's save shows: the diff, what it would have done, and a plan's evidence. */
import type { ReactElement } from 'react';
import { useLoaded } from '../features/tasks/loaded-definitions.ts';
import type { SavedEdit } from '../shared/api/confirm-change.ts';
import { openBacktest } from '../shared/backtest/backtest-run.ts';
import { versionOf } from '../shared/rule-view/use-view.ts';
import {
  countChangedLines,
  definitionChanges,
  EditDiff,
  handlerChanges,
  useEditVersions,
} from '../shared/tasks/edit-diff.tsx';
import { EditEffect } from '../shared/tasks/edit-effect.tsx';
import { EditEvidence } from '../shared/tasks/edit-evidence.tsx';
import { LoadedNote } from '../shared/tasks/loaded-note.tsx';
import { changesReceivers } from '../shared/tasks/task-facts.ts';
import { capital, inWords, listed } from '../state/selectors/words.ts';

const backtestHours = 7 * 24;

interface EditReviewProps {
  readonly edit: SavedEdit;
  /** The members that get the request. */
  readonly members: readonly string[];
  /** Says where it applies, as in `on all 3 members`. */
  readonly where: string;
  readonly onLeave: () => void;
}

export function EditReview({ edit, members, where, onLeave }: EditReviewProps): ReactElement {
  const { content } = edit;
  const kind = content.isTemplate === true ? 'template' : 'task';

  // Set if the members load this rule from a file.
  const loadedFrom = useLoaded(kind, content.id, members);

  // One entry for each version that the members have now, once they are read. `before` is undefined for a new rule.
  const versions = useEditVersions(content, members);
  const isRead = versions.length > 0;
  const savedDefinition = versions[0]?.before;

  const handlerDiff = handlerChanges(edit);
  const changedLines = countChangedLines([...definitionChanges(savedDefinition, content), ...handlerDiff]);

  // The effect and the backtest compare the draft with the first of the saved versions.
  const draft = versionOf(content);
  const saved = savedDefinition === undefined ? null : versionOf({ ...savedDefinition, id: content.id });

  const backtest = (): void => {
    onLeave();

    const comparedVersions = saved === null ? null : { draft, deployed: saved };
    openBacktest({ subject: content.id, hours: backtestHours, unsaved: draft, given: comparedVersions });
  };

  // A template runs on no data, and a task can be compared only once its saved version has been read.
  const canShowEffect = kind === 'task' && isRead;
  const evidence = <EditEvidence member={members[0] ?? ''} content={content} />;

  const summary = (): string => {
    if (!isRead) return `It is saved ${where}. Their versions have not been read yet.`;
    if (versions.length > 1) return `The members have different versions. This one replaces them ${where}.`;
    if (savedDefinition === undefined) return `It is new ${where}.`;

    if (changedLines === 0) return `No line changes. It is saved again ${where}.`;
    return `${capital(inWords(changedLines))} ${changedLines === 1 ? 'line changes' : 'lines change'}, ${where}.`;
  };

  return (
    <>
      <p className="-mt-2 text-ink-2">{summary()}</p>
      {loadedFrom !== undefined && <LoadedNote kind={kind} from={loadedFrom} onLeave={onLeave} />}
      {versions.map(({ members: holders, before }) => (
        <EditDiff
          key={holders.join()}
          changes={definitionChanges(before, content)}
          place={versions.length > 1 ? ` on ${listed(holders)}` : ''}
        />
      ))}
      <EditDiff changes={handlerDiff} />
      {canShowEffect ? (
        <EditEffect
          draft={draft}
          saved={saved}
          isRedirected={handlerDiff.length > 0 || changesReceivers(saved, draft)}
          onBacktest={backtest}
        >
          {evidence}
        </EditEffect>
      ) : (
        evidence
      )}
    </>
  );
}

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
  const versions = useEditVersions(content, members);
  const handler = handlerChanges(edit);
  const kind = content.isTemplate === true ? 'template' : 'task';
  const loaded = useLoaded(kind, content.id, members);
  const [first] = versions;
  const lines = countChangedLines([...definitionChanges(first?.before, content), ...handler]);

  const draft = versionOf(content);
  const saved = first?.before === undefined ? null : versionOf({ ...first.before, id: content.id });

  const backtest = (): void => {
    onLeave();
    openBacktest({ subject: content.id, hours: 7 * 24, unsaved: draft, given: saved && { draft, deployed: saved } });
  };

  const evidence = <EditEvidence member={members[0] ?? ''} content={content} />;

  const summary = (): string => {
    if (first === undefined) return `It is saved ${where}. Their versions have not been read yet.`;
    if (versions.length > 1) return `The members have different versions. This one replaces them ${where}.`;
    if (first.before === undefined) return `It is new ${where}.`;

    return lines === 0
      ? `No line changes. It is saved again ${where}.`
      : `${capital(inWords(lines))} ${lines === 1 ? 'line changes' : 'lines change'}, ${where}.`;
  };

  return (
    <>
      <p className="-mt-2 text-ink-2">{summary()}</p>
      {loaded !== undefined && <LoadedNote kind={kind} file={loaded.file} onLeave={onLeave} />}
      {versions.map(({ members: own, before }) => (
        <EditDiff
          key={own.join()}
          changes={definitionChanges(before, content)}
          place={versions.length > 1 ? ` on ${listed(own)}` : ''}
        />
      ))}
      <EditDiff changes={handler} />
      {content.isTemplate === true || first === undefined ? (
        evidence
      ) : (
        <EditEffect
          draft={draft}
          saved={saved}
          isRedirected={handler.length > 0 || changesReceivers(saved, draft)}
          onBacktest={backtest}
        >
          {evidence}
        </EditEffect>
      )}
    </>
  );
}

/** One difference: its versions to choose from, and what the choice would change. */
import { RotateCw } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { inList } from '../../../electron/contract/verdict/problem.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { useIsLab } from '../../shared/app/lab-context.tsx';
import { openTask } from '../../shared/app/session.ts';
import { ChangeDiff } from '../../shared/change-review/change-diff.tsx';
import { ChangeDetail } from '../../shared/change-review/change-list.tsx';
import { LoadedNote } from '../../shared/tasks/loaded-note.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { languageOf } from '../../shared/text/definition-language.ts';
import { LinkButton } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { Icon } from '../../ui/icon.tsx';
import { consequences, secretsOf, sideEffect, tellingLine } from './row-words.ts';
import { isFromFile, newestVersion, targetsOf, type Row, type Version } from './rows.ts';
import type { Finding } from './use-findings.ts';

interface DifferenceDetailProps {
  readonly row: Row;
  readonly title: string;
  readonly chosen: Version | undefined;
  readonly canSync: boolean;
  readonly onChoose: (version: Version) => void;
}

export function DifferenceDetail({ row, title, chosen, canSync, onChoose }: DifferenceDetailProps): ReactElement {
  const isLab = useIsLab();
  const { item, versions } = row;
  const { kind, id, texts } = item;
  const secrets = useMemo(() => secretsOf({ kind, id }), [kind, id]);
  const newest = newestVersion(row);

  // In a tie, the first version stands in, so that the difference can be read before the choice.
  const shown = chosen ?? versions[0];
  const targets = shown === undefined ? [] : targetsOf(row, shown);
  const diffTitle = (members: readonly string[]): string =>
    chosen === undefined
      ? `From ${inList(members)} (−) to ${inList(shown?.members ?? [])} (+)`
      : `What changes on ${inList(members)}`;

  return (
    <ChangeDetail
      label={`Difference in ${id}`}
      title={title}
      sentence={consequences[kind]}
      link={kind === 'task' && <LinkButton onClick={() => openTask(id)}>Open the rule</LinkButton>}
    >
      {item.loaded !== undefined && <LoadedNote kind="task" from={item.loaded} />}
      <fieldset className="min-w-0">
        <legend className="mb-2 text-xs font-medium text-ink-3">
          {canSync ? 'Which version should all members run?' : 'Versions'}
        </legend>
        <div className="grid grid-cols-[repeat(auto-fill,minmax(min(260px,100%),1fr))] gap-3">
          {versions.map((version) => (
            <label
              key={version.members[0]}
              className="flex gap-2.5 rounded-md bg-raised px-3.5 py-3 shadow-line has-checked:shadow-[inset_0_0_0_1.5px_var(--kl-focus)]"
            >
              <input
                type="radio"
                name="version"
                checked={version === chosen}
                onChange={() => onChoose(version)}
                // A click on the preselected version is a choice too, but it changes no radio button.
                onClick={() => version === chosen && onChoose(version)}
                className="mt-0.5 size-4 shrink-0 accent-(--kl-focus)"
              />
              <span className="min-w-0">
                <b className="font-[550] break-words">{inList(version.members)}</b>{' '}
                {version === newest && <Chip tone="focus">newest</Chip>}
                {isFromFile(row, version) && <Chip tone="line">from the file</Chip>}{' '}
                <span className="mono line-clamp-3 text-xs break-words text-ink-2">{tellingLine(row, version)}</span>
              </span>
            </label>
          ))}
        </div>
      </fieldset>
      {Array.from(
        grouped(targets, (member) => texts[member] ?? ''),
        ([before, members]) => (
          <ChangeDiff
            key={members[0]}
            title={diffTitle(members)}
            before={before}
            after={shown?.text ?? ''}
            secrets={secrets}
            language={languageOf[kind]}
          />
        ),
      )}
      {canSync && chosen !== undefined && (
        <p className="flex items-center gap-2 text-ink-2">
          <Icon of={RotateCw} size={14} /> {sideEffect(item, chosen, targets, isLab)}
        </p>
      )}
    </ChangeDetail>
  );
}

export function FindingDetail({ finding: { title, sentence, lines } }: { readonly finding: Finding }): ReactElement {
  return (
    <ChangeDetail label={`Difference in ${title}`} title={title} sentence={sentence}>
      {lines.length > 0 && (
        <ul className="mono grid gap-1 rounded-md border border-line-1 bg-sunken px-3.5 py-2.5 break-words select-text">
          {lines.map((line) => (
            <li key={line}>
              <Named text={line} />
            </li>
          ))}
        </ul>
      )}
    </ChangeDetail>
  );
}

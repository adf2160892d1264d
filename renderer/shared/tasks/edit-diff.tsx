/** What a save changes in a rule's script, vars and handler. Members with different versions get separate diffs. */
import type { Language } from '@codemirror/language';
import type { ReactElement } from 'react';
import type { RuleHandler, TaskContent } from '../../../electron/contract/rule-change.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { formatDuration } from '../../../member/tick/text/duration.ts';
import { textDiff, TextDiffView } from '../../ui/text-diff.tsx';
import { useStable } from '../../ui/use-stable.ts';
import { useCatalogs } from '../api/catalog.ts';
import type { SavedEdit } from '../api/confirm-change.ts';
import { secretsIn } from '../text/secrets.ts';
import { tickLanguage } from '../tickscript/tick-language.ts';

interface TextChange {
  readonly title: string;
  readonly before: string;
  readonly after: string;
  readonly language: Language | null;
}

type Definition = Pick<TaskContent, 'script' | 'vars' | 'dbrps'>;

export interface EditVersion {
  readonly members: readonly string[];
  /** Undefined if they don't have it yet. */
  readonly before: Definition | undefined;
}

/** The versions that these members have. Those that have not been read are left out. */
export function useEditVersions({ id, isTemplate }: TaskContent, members: readonly string[]): readonly EditVersion[] {
  const catalogs = useCatalogs(useStable(members));

  const held = [...catalogs].map(([member, { tasks, templates }]) => {
    const task = isTemplate === true ? undefined : tasks.find((one) => one.id === id);
    const script = isTemplate === true ? templates.find((one) => one.id === id)?.script : task?.script;
    return {
      member,
      before: script === undefined ? undefined : { script, vars: task?.vars ?? {}, dbrps: task?.dbrps ?? [] },
    };
  });

  const alike = grouped(held, ({ before }) => JSON.stringify(before ?? null));
  return Array.from(alike.values(), (own) => ({ members: own.map(({ member }) => member), before: own[0].before }));
}

/** Written as declarations, so that their secrets are found. */
function varsText(vars: TaskContent['vars']): string {
  const lines = Object.entries(vars ?? {}).map(([name, { type, value }]) => {
    const isNanoseconds = type === 'duration' && typeof value === 'number';
    const text = type === 'duration' || type === 'lambda' ? String(value) : JSON.stringify(value);
    return `var ${name} = ${isNanoseconds ? formatDuration(BigInt(value)) : text}\n`;
  });
  return lines.sort().join('');
}

const placesText = (dbrps: TaskContent['dbrps']): string =>
  dbrps.map(({ db, rp }) => `dbrp "${db}"."${rp}"\n`).join('');

function handlerText(handler: RuleHandler | undefined): string {
  if (handler === undefined) return '';

  const { topic, kind, match, options } = handler;
  return `${JSON.stringify({ topic, kind, match, options }, null, 2)}\n`;
}

export function definitionChanges(before: Definition | undefined, after: Definition): readonly TextChange[] {
  // A script that names its databases is saved without any.
  const places =
    after.dbrps.length === 0
      ? []
      : [{ title: 'Databases', before: placesText(before?.dbrps ?? []), after: placesText(after.dbrps) }];
  const texts = [
    { title: 'Script', before: before?.script ?? '', after: after.script },
    { title: 'Vars', before: varsText(before?.vars), after: varsText(after.vars) },
    ...places,
  ];
  return texts.filter((text) => text.before !== text.after).map((text) => ({ ...text, language: tickLanguage }));
}

export function handlerChanges({ oldHandler, newHandler }: SavedEdit): readonly TextChange[] {
  const before = handlerText(oldHandler);
  const after = handlerText(newHandler);
  return before === after ? [] : [{ title: 'Handler', before, after, language: null }];
}

export function countChangedLines(changes: readonly TextChange[]): number {
  const diffs = changes.map(({ before, after }) => textDiff(before, after));
  return diffs.reduce((sum, { added, removed }) => sum + Math.max(added, removed), 0);
}

/** `place` names the members that it is about, if others differ. */
export function EditDiff({
  changes,
  place = '',
}: {
  readonly changes: readonly TextChange[];
  readonly place?: string;
}): ReactElement {
  return (
    <>
      {changes.map(({ title, before, after, language }) => (
        <section key={title} aria-label={`${title}${place}`} className="grid shrink-0 grid-cols-1 gap-1">
          {(title !== 'Script' || place !== '') && (
            <h3 className="text-xs font-medium text-ink-3">
              {title}
              {place}
            </h3>
          )}
          <TextDiffView
            {...{ before, after, language }}
            secrets={secretsIn}
            className="rounded-md bg-sunken py-1.5 shadow-line"
          />
        </section>
      ))}
    </>
  );
}

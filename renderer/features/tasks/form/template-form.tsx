import { FilePen, Info, LayoutTemplate } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { catalogs } from '../../../shared/api/catalog.ts';
import { nothingYet } from '../../../shared/api/poll.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import type { ListedTemplate, TaskContent } from '../../../shared/api/tasks.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useLives } from '../../../shared/api/use-source.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { openTask, templateKey } from '../../../shared/app/session.ts';
import { changeNewTask, type NewTask } from '../../../shared/rules/new-task.ts';
import { exampleOf, type TemplateRow } from './template-vars.ts';
import { defineWords } from '../../../../electron/contract/kapacitor-command.ts';
import { Sentence } from '../../../shared/text/sentence.tsx';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import type { StoryPart } from '../../../state/selectors/story-parts.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { CopyButton } from '../../../ui/copy-button.tsx';
import type { LineNote } from '../../../ui/editor/line-notes.ts';
import { SelectField } from '../../../ui/fields.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { EmptyPanel, ErrorPanel, Foot, LoadingPanel } from '../../../ui/panels.tsx';
import { TickEditor } from '../editor/tick-editor.tsx';
import type { TaskDraft } from '../page/use-task-draft.ts';
import { Editable } from './rule-step.tsx';

/** The form of a task that uses a template, with one row per variable. */
export function TemplateForm({ draft }: { readonly draft: TaskDraft }): ReactElement {
  const [member = null] = useAnswering();
  const { value, error } = useLives(catalogs, member === null ? [] : [member]).get(member ?? '') ?? nothingYet;
  if (draft.template !== undefined) return <TemplateBody draft={draft} template={draft.template} />;
  return (
    <>
      {value !== null ? (
        <EmptyPanel
          icon={LayoutTemplate}
          title="No templates yet"
          action={<Button onClick={() => changeNewTask({ from: 'script', isTemplate: true })}>Write a template</Button>}
        >
          A template is a script with variables that many tasks can share. It is defined on every member.
        </EmptyPanel>
      ) : error === null ? (
        <LoadingPanel what={`Reading templates from ${member ?? 'the lab'}`} />
      ) : (
        <ErrorPanel
          title="The templates could not be read."
          original={error.message}
          next="Start a member, or check its log."
          onRetry={readAgain}
        />
      )}
    </>
  );
}

function TemplateBody({
  draft,
  template,
}: {
  readonly draft: TaskDraft;
  readonly template: ListedTemplate;
}): ReactElement {
  const { isNarrow } = useFrame();
  const { content, variables: rows } = draft;
  return (
    <>
      {draft.start !== null && <WhatIsMissing rows={rows} />}
      <div data-region="canvas" className={classes('flex min-h-0 flex-1', isNarrow && 'flex-col overflow-y-auto')}>
        <div
          className={classes(
            'grid shrink-0 grid-cols-[minmax(0,1fr)] content-start gap-3.5 border-line-1 py-3.5 pr-4 pl-5',
            isNarrow ? 'border-b' : 'w-[404px] overflow-y-auto border-r',
          )}
        >
          <Editable>
            <SelectField
              label="Template"
              value={template.id}
              options={draft.templates.map(({ id }) => ({ value: id, name: id }))}
              hint="Changing the template later changes this task too."
              onChange={(id) => draft.change({ template: id, values: draft.values })}
            />
            <div className="-mr-4 -ml-5 border-t border-line-1" />
            <Variables rows={rows} values={draft.values} onChange={draft.setValues} />
          </Editable>
        </div>
        <div className="flex min-w-0 flex-1 flex-col">
          <div className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 pr-3.5 pl-5">
            <span className="overflow-hidden text-md font-semibold text-ellipsis whitespace-nowrap">{template.id}</span>
            {!isNarrow && <span className="text-xs text-ink-3">template with this task’s values filled in</span>}
            <Button look="ghost" icon={FilePen} className="ml-auto" onClick={() => openTask(templateKey(template.id))}>
              Edit template
            </Button>
          </div>
          <section aria-label="TICKscript of the template" className="flex min-h-[180px] flex-1 flex-col">
            <TickEditor
              label={`TICKscript of ${template.id}`}
              value={template.script}
              isReadOnly
              isTemplate
              notes={useMemo(() => notesOf(rows), [rows])}
              className="flex-1 bg-sunken"
            />
          </section>
          <OnTheCommandLine content={content} />
        </div>
      </div>
    </>
  );
}

/**
 * Builds one editor note per variable. The note shows the variable's value and appears at the end of the line that
 * declares it.
 */
function notesOf(rows: readonly TemplateRow[]): ReadonlyMap<number, LineNote> {
  return new Map(
    rows.map(({ line, text, isMissing, isChanged }) => [
      line,
      isMissing
        ? { text: 'needs a value', tone: 'warning' as const }
        : { text, tone: isChanged ? ('changed' as const) : ('plain' as const) },
    ]),
  );
}

function WhatIsMissing({ rows }: { readonly rows: readonly TemplateRow[] }): ReactElement {
  return (
    <div
      role="status"
      aria-label="What is missing"
      className="flex min-h-11 shrink-0 items-center gap-3 border-b border-line-1 px-5 py-1.5 text-md tracking-[-.006em]"
    >
      <Icon of={Info} size={16} className="text-ink-2" />
      <span className="min-w-0">
        <Sentence parts={missingSentence(rows)} />
      </span>
    </div>
  );
}

function missingSentence(rows: readonly TemplateRow[]): readonly StoryPart[] {
  const [first, ...others] = rows.filter(({ isMissing }) => isMissing);
  const wrong = rows.find(({ error }) => error !== null);
  if (first !== undefined) {
    const about = first.description === '' ? '.' : `: ${first.description}.`;
    if (others.length === 0) return ['One value is missing: ', { strong: first.name }, about];
    return [`${others.length + 1} values are missing. The first is `, { strong: first.name }, about];
  }
  if (wrong !== undefined) return ['The value of ', { strong: wrong.name }, ' can’t be used.'];
  return ['You can now save the task.'];
}

interface VariablesProps {
  readonly rows: readonly TemplateRow[];
  readonly values: NewTask['values'];
  readonly onChange: (values: NewTask['values']) => void;
}

export function Variables({ rows, values, onChange }: VariablesProps): ReactElement {
  const missing = rows.filter(({ isMissing }) => isMissing).length;
  const set = (name: string, text: string | null): void => {
    const { [name]: _, ...others } = values;
    onChange(text === null ? others : { ...others, [name]: text });
  };
  return (
    <>
      <div className="flex items-center">
        <h2 className="text-xs font-medium text-ink-3">Variables</h2>
        {missing > 0 && (
          <span className="ml-auto text-xs text-suspect">
            {missing} of {rows.length} {missing === 1 ? 'needs' : 'need'} a value
          </span>
        )}
      </div>
      <div className="grid grid-cols-[minmax(0,1fr)] gap-2.5">
        {rows.map((row) => (
          <VariableRow key={row.name} row={row} onChange={(text) => set(row.name, text)} />
        ))}
      </div>
    </>
  );
}

/** The field for one variable. If its value has been changed, clicking the *changed* label restores the default. */
function VariableRow({
  row,
  onChange,
}: {
  readonly row: TemplateRow;
  readonly onChange: (text: string | null) => void;
}): ReactElement {
  const { name, type, description, text, error, preset, isChanged, isMissing } = row;
  return (
    <div className="grid grid-cols-[138px_minmax(0,1fr)] gap-x-3">
      <span className="grid min-w-0 content-start">
        <span className="mono overflow-hidden text-xs font-semibold text-ellipsis">{name}</span>
        <span className="text-2xs text-ink-3">{description}</span>
      </span>
      <span className="grid min-w-0 grid-cols-[minmax(0,1fr)] gap-1">
        <span
          className={classes(
            'flex h-7 items-center gap-2 rounded-sm bg-sunken px-[9px] shadow-line-ctl',
            'focus-within:shadow-[inset_0_0_0_1px_var(--kl-focus),0_0_0_3px_var(--kl-focus-soft)]',
            'has-disabled:shadow-line has-aria-invalid:shadow-[inset_0_0_0_1px_var(--kl-dead)]',
          )}
        >
          <input
            aria-label={name}
            aria-required={preset === null}
            aria-invalid={error !== null || undefined}
            value={text}
            placeholder={isMissing ? exampleOf(type) : undefined}
            spellCheck={false}
            autoComplete="off"
            onChange={(event) => onChange(event.target.value)}
            className="mono min-w-0 flex-1 bg-transparent text-xs outline-none placeholder:text-ink-3"
          />
          {isChanged && preset !== null ? (
            <button
              type="button"
              aria-label={`${name} is changed. Reset it to its default (${preset})`}
              title={`Default: ${preset}`}
              onClick={() => onChange(null)}
              className="text-2xs text-focus hover:underline"
            >
              changed
            </button>
          ) : (
            <span className="text-2xs text-ink-3">{type}</span>
          )}
        </span>
        {error !== null && <span className="text-xs text-dead">{error}</span>}
      </span>
    </div>
  );
}

function OnTheCommandLine({ content }: { readonly content: TaskContent }): ReactElement {
  const [answering] = useAnswering();
  const member = useHost((host) => host.members.find(({ name }) => name === answering));
  return (
    <Foot>
      To keep these values in a file next to your scripts, copy them.
      <CopyButton label="Copy values" text={`${JSON.stringify(content.vars ?? {}, null, 2)}\n`} />
      <OfferCommand line={kapacitorCommand(member, ...defineWords({ ...content, id: content.id || 'NAME' }))} />
    </Foot>
  );
}

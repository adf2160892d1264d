/** The form of a task that uses a template, with one row for each variable. */
import { FilePen, Info } from 'lucide-react';
import type { ReactElement } from 'react';
import { defineWords } from '../../../../electron/contract/kapacitor-command.ts';
import type { ListedTemplate, TaskContent } from '../../../shared/api/tasks.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { openTask, templateKey } from '../../../shared/app/session.ts';
import { Sentence } from '../../../shared/text/sentence.tsx';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import type { StoryPart } from '../../../state/selectors/story-parts.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { CopyButton } from '../../../ui/copy-button.tsx';
import { SelectField } from '../../../ui/fields.tsx';
import { Icon } from '../../../ui/icon.tsx';
import type { TaskDraft } from '../page/use-task-draft.ts';
import { Editable } from './rule-step.tsx';
import { presetsOf, type TemplateRow } from './template-vars.ts';
import { formSection, VarForm } from './var-form.tsx';

export function TemplateForm({ draft }: { readonly draft: TaskDraft }): ReactElement {
  const { template, form } = draft;
  if (template !== undefined) return <TemplateBody draft={draft} template={template} />;

  return <p className={classes(formSection, 'text-ink-2')}>No member has listed the template {form.template} yet.</p>;
}

function TemplateBody({
  draft,
  template,
}: {
  readonly draft: TaskDraft;
  readonly template: ListedTemplate;
}): ReactElement {
  const { content, variables: rows } = draft;
  const isNewTask = draft.start !== null;

  return (
    <>
      {isNewTask && <WhatIsMissing rows={rows} />}
      <div className={formSection}>
        <Editable>
          <SelectField
            label="Template"
            value={template.id}
            options={draft.templates.map(({ id }) => ({ value: id, name: id }))}
            hint="Changing the template later changes this task too."
            onChange={(id) => draft.change({ template: id, values: draft.values })}
          />
        </Editable>
        <Button icon={FilePen} className="justify-self-start" onClick={() => openTask(templateKey(template.id))}>
          Edit template
        </Button>
      </div>
      <VarForm
        script={template.script}
        rows={rows}
        earlier={presetsOf(rows)}
        earlierWord="default"
        onChange={draft.setVariable}
      />
      <OnTheCommandLine content={content} />
    </>
  );
}

function WhatIsMissing({ rows }: { readonly rows: readonly TemplateRow[] }): ReactElement {
  return (
    <div
      role="status"
      aria-label="What is missing"
      className="flex min-h-11 shrink-0 items-center gap-3 border-b border-line-1 px-5 py-1.5"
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

function OnTheCommandLine({ content }: { readonly content: TaskContent }): ReactElement {
  const [answering] = useAnswering();
  const member = useHost((host) => host.members.find(({ name }) => name === answering));

  return (
    <div className={classes(formSection, 'justify-items-start text-xs text-ink-2')}>
      To keep these values in a file next to your scripts, copy them.
      <CopyButton label="Copy values" text={`${JSON.stringify(content.vars ?? {}, null, 2)}\n`} />
      <OfferCommand line={kapacitorCommand(member, ...defineWords({ ...content, id: content.id || 'NAME' }))} />
    </div>
  );
}

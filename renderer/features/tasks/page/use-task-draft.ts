/** The one draft of a task, which both Form and Script edit. */
import { useMemo } from 'react';
import type { ListedTask, ListedTemplate } from '../../../shared/api/tasks.ts';
import { useDraft, type DraftState } from '../../../shared/app/drafts.ts';
import { useCanChange } from '../../../shared/app/lab-context.tsx';
import { templateKey, useSession } from '../../../shared/app/session.ts';
import { changeTaskForm, discardTaskForm, useTaskForm, type NewTask } from '../../../shared/rules/new-task.ts';
import { ruleOf, scriptOf } from '../../../shared/rules/rule-script.ts';
import type { Rule } from '../../../shared/rules/rule.ts';
import { withTyped } from '../form/literal-vars.ts';
import type { HealthRow } from '../health/health-rows.ts';
import type { TemplateRow } from '../task-rows.ts';
import { enteredNewTask, enteredSavedTask, enteredTemplate, type EnteredTask } from './task-content.ts';

/** What a page shows. With neither a task nor a template, it is the new task. */
export interface PageSubject {
  readonly task?: HealthRow | undefined;
  readonly template?: TemplateRow | undefined;
}

export interface TaskDraft extends EnteredTask {
  /** As in `session.task`. Null for the new task. */
  readonly key: string | null;
  /** How the new task has begun. Null for a saved one. */
  readonly start: NewTask['from'] | null;
  readonly saved: ListedTask | undefined;
  /** The members that have it. */
  readonly holders: readonly string[];
  readonly templates: readonly ListedTemplate[];
  /** What the user has entered into the form. */
  readonly form: NewTask;
  /** The edited script of a saved task. */
  readonly text: DraftState;
  readonly isEdited: boolean;
  readonly change: (part: Partial<NewTask>) => void;
  /** Null if the script can't be edited here. */
  readonly setScript: ((script: string) => void) | null;
  readonly setRule: (rule: Rule) => void;
  /** Sets a var from the text of its field, whichever form that is in. */
  readonly setVariable: (name: string, text: string) => void;
  readonly discardForm: () => void;
}

/** `templateId` is that of the saved task. */
export function useTaskDraft(
  { task, template }: PageSubject,
  templateId: string,
  templates: readonly ListedTemplate[],
): TaskDraft {
  const canChange = useCanChange();
  const cluster = useSession((state) => state.cluster);
  const row = task ?? template;
  const key = template === undefined ? (task?.id ?? null) : templateKey(template.id);
  const place = { cluster, task: key };

  const form = useTaskForm(place);
  const text = useDraft(key ?? '', row?.model.script ?? '', { isKept: true });
  const saved = task?.model;
  const script = text.text;

  const entered = useMemo(() => {
    if (template !== undefined) return enteredTemplate(template.id, script);
    if (saved === undefined) return enteredNewTask(form, templates);

    return enteredSavedTask(
      { id: saved.id, script, templateId, vars: saved.vars, dbrps: saved.dbrps },
      form,
      templates,
    );
  }, [form, saved, script, template, templateId, templates]);

  const hasOwnScript = templateId === '' && entered.formKind !== 'shipped' && entered.formKind !== 'template';

  // The first edit of a template's values sets `form.template`.
  const hasEditedValues = form.template !== '';
  const change = (part: Partial<NewTask>): void => changeTaskForm(place, part);

  const { setScript, setRule, setVariable } = draftEditors({
    entered,
    form,
    text,
    savedScript: row?.model.script,
    change,
  });

  return {
    ...entered,
    key,
    saved,
    templates,
    form,
    text,
    change,
    start: row === undefined ? form.from : null,
    holders: row?.holders ?? [],
    isEdited: row === undefined || script !== row.model.script || hasEditedValues,
    setScript: canChange && hasOwnScript ? setScript : null,
    setRule,
    setVariable,
    discardForm: () => discardTaskForm(place),
  };
}

interface EditedDraft extends Pick<TaskDraft, 'form' | 'text' | 'change'> {
  readonly entered: EnteredTask;
  /** Undefined for the new task. */
  readonly savedScript: string | undefined;
}

/** The three ways to edit a draft. A new task keeps its script in `form`, and a saved one in `text`. */
function draftEditors({ entered, form, text, savedScript, change }: EditedDraft) {
  const isNew = savedScript === undefined;

  // A script that is written from scratch is stored in `own`, and one that comes from the rule's form in `script`.
  const changeNewScript = (script: string, rule: Rule): void =>
    change(form.from === 'script' ? { own: script, rule } : { script, rule });

  const setRule = (rule: Rule): void => {
    if (isNew) return changeNewScript(scriptOf(rule), rule);

    change({ rule });
    text.edit(scriptOf(rule));
  };

  const setScript = (script: string): void => {
    // The editor also reports a text that it has been given.
    if (script === entered.content.script) return;

    if (isNew) changeNewScript(script, ruleOf(script, form.rule) ?? form.rule);
    else text.edit(script);
  };

  const setVariable = (name: string, typed: string): void => {
    if (entered.formKind === 'shipped') return change({ shippedValues: { ...form.shippedValues, [name]: typed } });
    if (entered.formKind === 'template')
      return change({ values: { ...entered.values, [name]: typed }, template: entered.content.templateId });

    const before = entered.content.script;
    const script = withTyped(before, savedScript ?? before, name, typed);
    setScript(script);

    const earlierTexts = form.typed?.script === before ? form.typed.texts : {};
    change({ typed: { script, texts: { ...earlierTexts, [name]: typed } } });
  };

  return { setRule, setScript, setVariable };
}

/** Works out what Save sends, from what is saved and what the user has entered. This module has no side effects. */
import { unreachableName } from '../../../../electron/contract/rule-change.ts';
import { hasVars } from '../../../../electron/contract/kapacitor-command.ts';
import { withPlace } from '../../../../member/base/rules/dbrp-statement.ts';
import type { ListedTemplate, TaskContent } from '../../../shared/api/tasks.ts';
import type { NewTask } from '../../../shared/rules/new-task.ts';
import { ruleOf, scriptOf, textProblem } from '../../../shared/rules/rule-script.ts';
import { askFor } from '../../../shared/rules/rule-words.ts';
import { missingIn, recoveryProblem, type Rule } from '../../../shared/rules/rule.ts';
import { shippedScript } from '../../../shared/rules/shipped-scripts.ts';
import { followedDbrps } from '../../../shared/tasks/script-sources.ts';
import { hasOwnDbrps } from '../../../shared/tasks/task-changes.ts';
import { literalRows, withLiterals } from '../form/literal-vars.ts';
import { templateRows, textOf, varsToSend, type TemplateRow } from '../form/template-vars.ts';

/** A task as the user has entered it: what Save would send, and what its form shows. */
export interface EnteredTask {
  readonly content: TaskContent;
  /** What the tab Form shows. Null if the task fits no form. */
  readonly formKind: 'rule' | 'vars' | 'shipped' | 'template' | null;
  readonly rule: Rule | null;
  readonly template: ListedTemplate | undefined;
  readonly variables: readonly TemplateRow[];
  /** The texts of the template's variables that don't have their default. */
  readonly values: NewTask['values'];
}

const withoutForm = { formKind: null, rule: null, template: undefined, variables: [], values: {} } as const;

export function enteredTemplate(id: string, script: string): EnteredTask {
  return { ...withoutForm, content: { id, isTemplate: true, script, templateId: '', dbrps: [], vars: {} } };
}

export function enteredNewTask(form: NewTask, templates: readonly ListedTemplate[]): EnteredTask {
  const blank = {
    id: form.name || 'new_task',
    script: '',
    templateId: '',
    vars: {},
    dbrps: [{ db: form.rule.db, rp: form.rule.rp }],
  };

  switch (form.from) {
    case 'rule':
      return enteredScript(
        { ...blank, id: form.name || suggestedName(form.rule), script: form.script ?? scriptOf(form.rule) },
        form,
      );
    case 'script':
      return form.isTemplate
        ? enteredTemplate(form.name || 'new_template', form.own)
        : enteredScript({ ...blank, script: form.own }, form);
    case 'template': {
      const template = templates.find(({ id }) => id === form.template);
      const task = { ...blank, dbrps: form.dbrps ?? blank.dbrps };
      const isPartlySaved = form.changes !== null;
      return enteredFromTemplate(task, template, form.values, { isExisting: isPartlySaved });
    }
    case 'shipped': {
      const shipped = shippedScript(form.shipped);
      const variables = literalRows(shipped, form.shippedValues);
      const script = withPlace(withLiterals(shipped, variables), form.shippedPlace ?? undefined);

      return {
        ...withoutForm,
        formKind: 'shipped',
        variables,
        content: { ...blank, id: form.name || form.shipped, script, dbrps: [] },
      };
    }
  }
}

/** `task` has the script as it is in the editor. */
export function enteredSavedTask(task: TaskContent, form: NewTask, templates: readonly ListedTemplate[]): EnteredTask {
  if (task.templateId === '') return enteredScript(task, form);

  const template = templates.find(({ id }) => id === (form.template || task.templateId));
  if (template === undefined || task.script === '') return { ...withoutForm, content: task };

  // The first edit sets `form.template`, and copies all values into the form.
  const isEdited = form.template !== '';
  if (isEdited) return enteredFromTemplate(task, template, form.values, { isExisting: true });

  const values = Object.entries(task.vars ?? {}).map(([name, variable]) => [name, textOf(variable)] as const);
  const entered = enteredFromTemplate(task, template, Object.fromEntries(values), { isExisting: true });
  return { ...entered, content: { ...entered.content, vars: task.vars } };
}

function enteredScript(task: TaskContent, form: NewTask): EnteredTask {
  const content = { ...task, dbrps: hasOwnDbrps(task.script) ? [] : followedDbrps(task, task.dbrps) };

  // The form's own rule is kept while it matches the script, because it may hold a text that no script can.
  const rule = scriptOf(form.rule) === task.script ? form.rule : ruleOf(task.script, form.rule);
  if (rule !== null && !hasVars(task.vars)) return { ...withoutForm, content, rule, formKind: 'rule' };

  // The task's own values override those of the script, as when the lab shortens a rule's times for an incident.
  const variables = literalRows(task.script, typedIn(task.script, form.typed)).filter(
    ({ name }) => !Object.hasOwn(task.vars ?? {}, name),
  );
  return { ...withoutForm, content, variables, formKind: variables.length > 0 ? 'vars' : null };
}

/** A field keeps what was typed, such as `9.`, until something else changes the script. */
function typedIn(script: string, typed: NewTask['typed']): NewTask['values'] {
  return typed?.script === script ? typed.texts : {};
}

function enteredFromTemplate(
  task: TaskContent,
  template: ListedTemplate | undefined,
  values: NewTask['values'],
  { isExisting }: { readonly isExisting: boolean },
): EnteredTask {
  if (template === undefined) return { ...withoutForm, formKind: 'template', content: task };

  const { id: templateId, script } = template;
  const variables = templateRows(template, values);

  const content = {
    ...task,
    templateId,
    script,
    dbrps: hasOwnDbrps(script) ? [] : task.dbrps,
    vars: varsToSend(variables, isExisting),
  };

  return { content, formKind: 'template', rule: null, template, variables, values };
}

export function whyNoForm({ formKind, content }: EnteredTask): string | null {
  if (formKind !== null) return null;
  if (content.isTemplate === true) return 'A template is edited as a script.';
  if (content.script === '') return 'There is no script to show as a form.';
  if (content.templateId !== '') return `Its template ${content.templateId} is missing.`;
  return hasVars(content.vars) ? 'The task sets variables outside its script.' : 'The form can’t show this script.';
}

/** Why the task can't be saved yet. */
export function contentProblem({ content, formKind, rule, variables }: EnteredTask): string | null {
  if (content.script.trim() === '') return formKind === 'template' ? 'Choose a template.' : 'Write a script.';
  if (rule !== null)
    return textProblem(rule) ?? recoveryProblem(rule) ?? (missingIn(rule).length > 0 ? askFor(rule) : null);

  const wrong = variables.find(({ isMissing, error }) => isMissing || error !== null);
  return wrong === undefined ? null : `Correct the value of ${wrong.name}.`;
}

export function nameProblem(name: string, taken: readonly { readonly id: string }[], what = 'task'): string | null {
  if (!/^[\w.-]+$/.test(name)) return 'Use only letters, digits, hyphens, dots and underscores.';
  return taken.some(({ id }) => id === name) ? `There is already a ${what} named ${name}.` : unreachableName(name);
}

/** A name for the task, such as `cpu_usage_idle_low`. It is used until the user types another one. */
function suggestedName({ kind, measurement, field, limits }: Rule): string {
  const comparison = limits.warn.value === null ? limits.crit.is : limits.warn.is;
  const end = { threshold: comparison.startsWith('>') ? 'high' : 'low', relative: 'changed', deadman: 'silent' }[kind];
  const words = [measurement || 'new', ...(kind === 'deadman' ? [] : [field]), end];
  return words
    .filter((word) => word !== '')
    .join('_')
    .replaceAll(/[^\w.-]+/g, '_');
}

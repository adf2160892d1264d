/**
 * Creates a task in one of four ways: from a shipped rule, by filling in a rule form, from a template, or from an empty script. This screen
 * temporarily replaces the Tasks screen.
 */
import type { ReactElement } from 'react';
import { present } from '../../../member/base/assert.ts';
import { useNewTask } from '../../shared/rules/new-task.ts';
import { RuleTask } from './rule-task.tsx';
import { ScriptTask } from './script-task.tsx';
import { ShippedTask } from './shipped-task.tsx';
import { TemplateTask } from './template-task.tsx';

export default function NewTaskScreen(): ReactElement {
  const task = present(useNewTask(), 'no task is being made');
  if (task.from === 'shipped') return <ShippedTask task={task} />;
  if (task.from === 'script') return <ScriptTask task={task} />;
  return task.from === 'rule' ? <RuleTask task={task} /> : <TemplateTask task={task} />;
}

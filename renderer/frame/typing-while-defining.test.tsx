import { EditorView } from '@codemirror/view';
import { fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { present } from '../../member/base/errors/assert.ts';
// This screen is lazy-loaded. Importing it here makes it open immediately.
import '../features/tasks/tasks-screen.tsx';
import { openNewTask } from '../shared/rules/new-task.ts';
import { renderLab, type RenderedLab } from '../testing/render-lab.tsx';

async function tasks(): Promise<RenderedLab> {
  const lab = await renderLab('topology', { screen: 'tasks', task: 'cpu_high' });
  await lab.pass(100);
  return lab;
}

const editorOf = (label: string | RegExp): EditorView =>
  present(EditorView.findFromDOM(screen.getByLabelText(label)), 'no editor');

async function typeWhileDefining(lab: RenderedLab, label: string | RegExp): Promise<void> {
  const type = async (insert: string): Promise<void> => {
    editorOf(label).dispatch({ changes: { from: 0, insert } });
    await lab.pass(500);
  };
  await type('// sent\n');
  const answer = lab.holdAnswers('api.change');
  fireEvent.click(present(screen.getAllByText('Save').at(-1), 'no button'));
  await lab.pass(100);
  await type('// typed later\n');
  answer();
  await lab.pass(2_000);
}

test('what is typed while a task is being defined stays a draft of the new script', async () => {
  const lab = await tasks();
  fireEvent.click(screen.getByText('Script'));
  await lab.pass(100);
  await typeWhileDefining(lab, 'TICKscript of cpu_high');
  expect(editorOf('TICKscript of cpu_high').state.doc.toString()).toMatch(/^\/\/ typed later\n\/\/ sent\n/);
  fireEvent.click(screen.getByText('Discard'));
  expect(editorOf('TICKscript of cpu_high').state.doc.toString()).toMatch(/^\/\/ sent\n/);
});

test('what is typed while a new task is being defined becomes a draft of that task', async () => {
  const lab = await tasks();
  openNewTask({ from: 'script', name: 'fresh', own: 'dbrp "telegraf"."autogen"\nstream\n    |from()\n' });
  await lab.pass(500);
  await typeWhileDefining(lab, /^TICKscript of /);
  expect(editorOf('TICKscript of fresh').state.doc.toString()).toMatch(/^\/\/ typed later\n\/\/ sent\n/);
  fireEvent.click(screen.getByText('Discard'));
  expect(editorOf('TICKscript of fresh').state.doc.toString()).toMatch(/^\/\/ sent\n/);
});

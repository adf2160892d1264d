import { insertNewlineAndIndent } from '@codemirror/commands';
import { indentOnInput, indentUnit } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { tickLanguage } from './tick-language.ts';
import { formatScript } from '../../features/tasks/editor/tickscript.ts';

function typed(keys: string): string {
  let state = EditorState.create({ extensions: [tickLanguage, indentOnInput(), indentUnit.of('    ')] });
  for (const key of keys) {
    if (key === '\n') insertNewlineAndIndent({ state, dispatch: (transaction) => (state = transaction.state) });
    else state = state.update(state.replaceSelection(key), { userEvent: 'input.type' }).state;
  }
  return state.doc.toString();
}

test('indents a script while it is typed, as the formatter would', () => {
  const keys = "var cpu = stream\n|from()\n.measurement('cpu')\n|log()\n\nvar limit = 90";
  expect(`${typed(keys)}\n`).toBe(formatScript(keys));
});

test('does not indent the lines of a string', () => {
  const keys = "var text = '''\n|a\n.b'''";
  expect(typed(keys)).toBe(keys);
});

import { CompletionContext } from '@codemirror/autocomplete';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { completeConfig } from './config-language.ts';

/**
 * Returns the autocomplete suggestions, and the text that results from accepting the first one. `|` marks the cursor.
 */
function offered(text: string): readonly [readonly string[], string] {
  const cursor = text.indexOf('|');
  const state = EditorState.create({ doc: text.replace('|', '') });
  const found = completeConfig(new CompletionContext(state, cursor, true));
  const labels = found?.options.map(({ label }) => label) ?? [];
  const insert = labels[0] ?? '';
  const changes = { from: found?.from ?? cursor, to: found?.to ?? cursor, insert };
  return [labels, state.update({ changes }).newDoc.toString()];
}

test('offers the values of an option that has only a few', () => {
  const levels = ['"DEBUG"', '"INFO"', '"ERROR"'];
  expect(offered('[logging]\n  level = |')).toEqual([levels, '[logging]\n  level = "DEBUG"']);
  expect(offered('[logging]\n  level = "I|NFO"')).toEqual([levels, '[logging]\n  level = "DEBUG"']);
  expect(offered('[[influxdb]]\nsubscription-mode = "|"')[0]).toEqual(['"auto"', '"cluster"', '"server"']);
  expect(offered('[smtp]\nenabled = f|')[0]).toEqual(['true', 'false']);
  expect(offered('[smtp]\nhost = |')[0]).toEqual([]);
});

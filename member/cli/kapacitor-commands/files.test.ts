import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { savedForms } from '../../io/testing/saved-forms.ts';
import { readObjectFile } from './files.ts';

function read(name: string, content: string | Uint8Array) {
  const folder = mkdtempSync(join(tmpdir(), 'files-'));
  const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => {
    printed.mockRestore();
    rmSync(folder, { recursive: true });
  });
  writeFileSync(join(folder, name), content);
  return { value: readObjectFile(join(folder, name), ['id', 'options']), printed: printed.mock.calls.flat() };
}

test.each(savedForms('{\n"id": "Büro"}\n'))('reads JSON and YAML saved with %s', (_, bytes) => {
  expect([read('h.json', bytes).value, read('h.YAML', bytes).value]).toEqual([{ id: 'Büro' }, { id: 'Büro' }]);
});

test('warns about an option that has lost its indentation, and still reads the file', () => {
  expect(read('h.yaml', 'id: h\noptions:\nchannel: ops\n')).toMatchObject({
    value: { id: 'h', options: null },
    printed: [expect.stringMatching(/^warning: .*h\.yaml: line 3: the key "channel" is ignored/)],
  });
});

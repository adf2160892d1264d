/** Tests `kapacitor-lab check`, `fmt` and `lsp`. The language server is driven by a real editor. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { root, run } from './fixtures/lab-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'kapacitor-files-'));
const file = join(folder, 'cpu.tick');
const script = `// größe\nstream|from().measurement('cpu')\n|window().period(1m).every(1m)|mean('idle')|alert().crit(lambda: "mean" < 10).topic('cpu')\n`;
const lab = (...words: string[]) => run('lab/kapacitor-lab.js', words);

test.beforeEach(() => writeFileSync(file, script));
test.afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('check and fmt --check fail until the script is in order', async () => {
  expect(await lab('check', folder)).toMatchObject({ code: 0, stdout: '1 file, 0 errors, 0 warnings\n' });
  expect(await lab('check', folder, '--cluster')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining(`${file}:3:2: warning: Members will compute different windows.`),
  });
  expect(await lab('fmt', '--check', folder)).toMatchObject({ code: 1, stdout: `${file}\n` });
  expect(readFileSync(file, 'utf8')).toBe(script);
  expect(await lab('fmt', folder)).toMatchObject({ code: 0 });
  expect(await lab('fmt', '--check', folder)).toMatchObject({ code: 0, stdout: '' });
});

const session = `
local id = vim.lsp.start_client({ cmd = vim.fn.json_decode(vim.env.SERVER) })
vim.lsp.buf_attach_client(0, id)
local function messages(wanted)
  vim.wait(60000, function() return #vim.diagnostic.get(0) == wanted end)
  return vim.tbl_map(function(found) return found.message end, vim.diagnostic.get(0))
end
local function ask(method, more)
  more.textDocument = { uri = vim.uri_from_bufnr(0) }
  return vim.lsp.buf_request_sync(0, 'textDocument/' .. method, more, 60000)[id].result
end
local seen, word = { warnings = messages(1) }, { line = 2, character = 3 }
seen.help = ask('hover', { position = word }).contents.value
seen.offers = vim.tbl_map(function(item) return item.label end, ask('completion', { position = { line = 2, character = 10 } }))
local fix = ask('codeAction', { range = { start = word, ['end'] = word }, context = { diagnostics = {} } })[1]
vim.lsp.util.apply_workspace_edit(fix.edit, 'utf-16')
seen.fixed = #messages(0)
vim.lsp.util.apply_text_edits(ask('formatting', { options = { tabSize = 4, insertSpaces = true } }), vim.api.nvim_get_current_buf(), 'utf-16')
vim.cmd('silent write')
vim.api.nvim_buf_set_lines(0, -1, -1, false, { "    |percentile('mean', 95)" })
seen.errors = messages(1)
io.stdout:write(vim.fn.json_encode(seen))
`;

test('Neovim gets warnings, help, completion, a fix, formatting and errors', () => {
  test.skip(spawnSync('nvim', ['--version']).status !== 0, 'nvim is not installed');
  writeFileSync(join(folder, 'session.lua'), session);
  const server = JSON.stringify([process.execPath, join(root, 'dist/lab/kapacitor-lab.js'), 'lsp', '--cluster']);
  const printed = execFileSync(
    'nvim',
    ['--headless', '--clean', '-n', file, '-c', 'luafile session.lua', '-c', 'quit!'],
    {
      cwd: folder,
      env: { ...process.env, SERVER: server, XDG_CACHE_HOME: folder, XDG_STATE_HOME: folder },
      encoding: 'utf8',
    },
  );
  expect(JSON.parse(printed)).toEqual({
    warnings: [expect.stringContaining('different windows')],
    help: expect.stringContaining('`window()`'),
    offers: expect.arrayContaining(['period', 'align']),
    fixed: 0,
    errors: [expect.stringContaining('percentile() needs a float, not an integer.')],
  });
  expect(readFileSync(file, 'utf8')).toContain(
    `    |window()\n        .period(1m)\n        .every(1m)\n        .align()\n`,
  );
});

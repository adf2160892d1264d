import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import {
  createConnection,
  createMessageConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node';
import { projectFolder } from '../../../../member/io/testing/project-folder.ts';
import { serveLanguage } from './language-server.ts';

async function editor(capabilities: object = { workspace: { didChangeWatchedFiles: { dynamicRegistration: true } } }) {
  const [up, down] = [new PassThrough(), new PassThrough()];
  serveLanguage(createConnection(new StreamMessageReader(up), new StreamMessageWriter(down)), {});
  const client = createMessageConnection(new StreamMessageReader(down), new StreamMessageWriter(up));
  onTestFinished(() => client.dispose());
  const registered = new Promise((resolve) => client.onRequest('client/registerCapability', (asked) => resolve(asked)));
  client.listen();
  await client.sendRequest('initialize', { processId: null, rootUri: null, capabilities });
  await client.sendNotification('initialized', {});
  const rulesIn = (uri: string, text: string) =>
    new Promise((resolve) => {
      client.onNotification('textDocument/publishDiagnostics', ({ diagnostics }) =>
        resolve(diagnostics.map(({ code }) => code ?? 'error')),
      );
      void client.sendNotification('textDocument/didOpen', {
        textDocument: { uri, languageId: 'tickscript', version: 1, text },
      });
    });
  return { registered, rulesIn };
}

test("asks the editor to watch the project's files", async () => {
  expect(await (await editor()).registered).toMatchObject({
    registrations: [{ method: 'workspace/didChangeWatchedFiles' }],
  });
});

test("checks a handler's unsaved text with the rules of check", async () => {
  const saved = 'topic: t\nid: h\nkind: slack\n';
  const uri = pathToFileURL(join(projectFolder({ 'handlers/h.yaml': saved }), 'handlers/h.yaml')).href;
  expect(await (await editor()).rulesIn(uri, `${saved}match: level() == 'OK'\n`)).toEqual(['never-matches']);
});

test('asks the editor for the texts of YAML and JSON files', async () => {
  expect(
    await (
      await editor({ textDocument: { synchronization: { dynamicRegistration: true } } })
    ).registered,
  ).toMatchObject({
    registrations: [{ registerOptions: { documentSelector: [{ pattern: '**/*.{yaml,yml,json}' }] } }],
  });
});

test.for([
  ['tests/a.test.yml', 'handlers: {}\nrest: soon\n'],
  ['environments/prod.yaml', 'tasks: { gone: { vars: { a: 1 } } }\n'],
  ['tasks/b.yaml', 'template-id: gone\n'],
  ['kapacitor-lab.yaml', 'version: many\n'],
])('finds the error in the unsaved text of %s', async ([path, text]) => {
  const dir = projectFolder({ [path]: '' });
  expect(await (await editor()).rulesIn(pathToFileURL(join(dir, path)).href, text)).toEqual(['error']);
});

test("says nothing about another tool's handlers", async () => {
  const text = '- name: restart nginx\n';
  const dir = projectFolder({ 'handlers/main.yml': text });
  rmSync(join(dir, 'kapacitor-lab.yaml'));
  const uri = pathToFileURL(join(dir, 'handlers/main.yml')).href;
  expect(await (await editor()).rulesIn(uri, text)).toEqual([]);
});

test.skipIf(process.platform === 'win32')(
  'checks a file whose address has a host, in its project if that is under WSL',
  async () => {
    const script = 'dbrp "d"."r"\nstream|from()|alert().crit(lambda: TRUE).topic(\'other\')';
    const dir = projectFolder({ 'handlers/h.yaml': 'topic: t\nid: h\nkind: slack\n', 'tasks/a.tick': script });
    const { rulesIn } = await editor();
    expect(await rulesIn(`file://wsl.localhost/Ubuntu${pathToFileURL(dir).pathname}/tasks/a.tick`, script)).toEqual([
      'unhandled-topic',
    ]);
    expect(await rulesIn('file://server/share/a.tick', 'stream|frum()')).toEqual(['error']);
  },
);

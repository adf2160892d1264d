/** The VS Code extension. It only starts the language server that is packed beside it (projects.md). */
import { workspace, type ExtensionContext } from 'vscode';
import { LanguageClient, TransportKind } from 'vscode-languageclient/node';

let client: LanguageClient | undefined;

export async function activate(context: ExtensionContext): Promise<void> {
  const start = async (): Promise<void> => {
    await deactivate();
    const settings = workspace.getConfiguration('tickscript');
    const args = [
      'lsp',
      `--for=${settings.get<string>('original')}`,
      ...(settings.get('cluster') === true ? ['--cluster'] : []),
    ];
    const server = { module: context.asAbsolutePath('server.js'), args, transport: TransportKind.stdio };
    // The server asks for the project's other files itself.
    const options = { documentSelector: [{ language: 'tickscript' }] };
    client = new LanguageClient('tickscript', 'TICKscript', server, options);
    await client.start();
  };
  const settings = workspace.onDidChangeConfiguration((change) => change.affectsConfiguration('tickscript') && start());
  context.subscriptions.push(settings);
  await start();
}

export async function deactivate(): Promise<void> {
  await client?.dispose();
}

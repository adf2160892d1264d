/** A language server for TICKscript (projects.md). It only translates: the editor in the window uses the same code. */
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { TextDocument } from 'vscode-languageserver-textdocument';
import {
  CodeActionKind,
  CompletionItemKind,
  DiagnosticSeverity,
  DidChangeTextDocumentNotification,
  DidChangeWatchedFilesNotification,
  DidCloseTextDocumentNotification,
  DidOpenTextDocumentNotification,
  InsertTextFormat,
  MarkupKind,
  TextDocuments,
  TextDocumentSyncKind,
  type ClientCapabilities,
  type CodeAction,
  type CompletionItem,
  type Connection,
  type Diagnostic,
  type Hover,
  type MarkupContent,
  type Position,
  type Range,
} from 'vscode-languageserver';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { pathsBelow, settingsFile } from '../../../../member/base/files/project-files.ts';
import { findProblems } from '../../check/check-script.ts';
import type { CheckOptions, Span } from '../../../../member/pipeline/check/finding.ts';
import { noNames, type DataNames } from '../../../../member/pipeline/editing/data-names.ts';
import { formatScript } from '../../../../member/pipeline/editing/format-script.ts';
import { wordAt, wordsAtEnd, type Word } from '../../../../member/pipeline/editing/tick-words.ts';
import { checkFiles, namedFile, testedNames, type FoundFile } from '../project/check-files.ts';
import { readProject } from '../project/read-project.ts';
import { isScript, type FileFinding } from '../project/source-file.ts';

type Target = Pick<CheckOptions, 'isCluster' | 'original'>;

export function serveLanguage(connection: Connection, target: Target): void {
  const documents = new TextDocuments(TextDocument);
  const findings = new Map<string, readonly FileFinding[]>();
  let client: ClientCapabilities = {};
  const on = <T>(uri: string, answer: (document: TextDocument) => T): T | null => {
    const document = documents.get(uri);
    return document === undefined || isDocument(document) ? null : answer(document);
  };
  const check = (document: TextDocument): void => {
    const found = findingsOf(document, target);
    findings.set(document.uri, found);
    const diagnostics = found.map((finding) => diagnosticOf(finding, document));
    void connection.sendDiagnostics({ uri: document.uri, version: document.version, diagnostics });
  };
  connection.onInitialize(({ capabilities }) => {
    client = capabilities;
    return {
      serverInfo: { name: 'kapacitor-lab' },
      capabilities: {
        textDocumentSync: TextDocumentSyncKind.Incremental,
        completionProvider: { triggerCharacters: ['|', '.', '"', "'"] },
        hoverProvider: true,
        documentFormattingProvider: true,
        codeActionProvider: { codeActionKinds: [CodeActionKind.QuickFix] },
      },
    };
  });
  connection.onInitialized(() => askForFiles(connection, client));
  documents.onDidChangeContent(({ document }) => check(document));
  // A saved handler or test changes what is known about the scripts.
  connection.onDidChangeWatchedFiles(() => documents.all().forEach(check));
  documents.onDidClose(({ document: { uri } }) => {
    findings.delete(uri);
    void connection.sendDiagnostics({ uri, diagnostics: [] });
  });
  connection.onCompletion(({ textDocument, position }) =>
    on(textDocument.uri, (document) =>
      completions(document, position, client.textDocument?.completion?.completionItem?.snippetSupport === true),
    ),
  );
  connection.onHover(({ textDocument, position }) => on(textDocument.uri, (document) => hover(document, position)));
  connection.onCodeAction(({ textDocument: { uri }, range }) =>
    on(uri, (document) => fixes(document, findings.get(uri) ?? [], range)),
  );
  connection.onDocumentFormatting(({ textDocument }) =>
    on(textDocument.uri, (document) => {
      const script = document.getText();
      const formatted = formatScript(script);
      if (formatted.ok)
        return formatted.value === script
          ? []
          : [{ range: rangeOf(document, { from: 0, to: script.length }), newText: formatted.value }];
      connection.console.warn(`${document.uri} was not formatted: ${formatted.error}`);
      return null;
    }),
  );
  documents.listen(connection);
  connection.listen();
}

/** Only the texts of documents are asked for, so that the editor doesn't offer this server as their formatter. */
function askForFiles({ client, console }: Connection, { workspace, textDocument }: ClientCapabilities): void {
  const ask = (what: string, registration: Promise<unknown>): void =>
    void registration.catch((error: unknown) =>
      console.warn(`The editor does not report ${what}: ${errorText(error)}`),
    );
  if (workspace?.didChangeWatchedFiles?.dynamicRegistration === true) {
    const watchers = [{ globPattern: '**/*.{tick,yaml,yml,json,lp,csv,series}' }];
    ask('changed files', client.register(DidChangeWatchedFilesNotification.type, { watchers }));
  }
  if (textDocument?.synchronization?.dynamicRegistration !== true) return;
  const documentSelector = [{ scheme: 'file', pattern: '**/*.{yaml,yml,json}' }];
  const syncKind = TextDocumentSyncKind.Incremental;
  ask('edited documents', client.register(DidChangeTextDocumentNotification.type, { documentSelector, syncKind }));
  ask('closed documents', client.register(DidCloseTextDocumentNotification.type, { documentSelector }));
  ask('open documents', client.register(DidOpenTextDocumentNotification.type, { documentSelector }));
}

/** Null for a text that has not been saved yet, or that is on another computer. */
function fileOf({ uri }: TextDocument): string | null {
  const url = URL.canParse(uri) ? new URL(uri) : undefined;
  if (url?.protocol !== 'file:' || /%2f|%5c/i.test(url.pathname)) return null;
  // An editor on Windows names a file in WSL as //wsl.localhost/DISTRIBUTION/PATH, also if this server runs inside WSL.
  const isForeign = url.host !== '' && process.platform !== 'win32';
  if (isForeign && !/^wsl(\.localhost|\$|%24)$/i.test(url.host)) return null;
  const file = fileURLToPath(isForeign ? `file://${url.pathname.replace(/^\/[^/]*/, '')}` : url);
  return fs.existsSync(file) ? file : null;
}

/** Editors may also send a project's handlers, task files and tests. They only get findings. */
const isDocument = ({ uri }: TextDocument): boolean => /\.(ya?ml|json)$/i.test(uri);

function findingsOf(document: TextDocument, target: Target): readonly FileFinding[] {
  const [file, script] = [fileOf(document), document.getText()];
  if (file === null || script.trim() === '') return isDocument(document) ? [] : findProblems(script, target);
  const found = namedFile(file);
  if (isDocument(document) && !isProject(found)) return [];
  return checkFiles([found], target, new Map([[file, script]]))[0]?.findings ?? [];
}

/** Other tools, such as Ansible, have the folders `tasks` and `handlers` too. */
function isProject({ dir, mostFolders }: FoundFile): boolean {
  return pathsBelow(fs, dir, mostFolders).some((path) => path === settingsFile || isScript({ path }));
}

function namesFor(document: TextDocument): DataNames {
  const file = fileOf(document);
  if (file === null) return noNames;
  const { dir, path, mostFolders } = namedFile(file);
  return testedNames(dir, path, readProject(dir, { mostFolders, isWanted: () => false }).files);
}

function rangeOf(document: TextDocument, { from, to }: Span): Range {
  return { start: document.positionAt(from), end: document.positionAt(to) };
}

const severities = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  note: DiagnosticSeverity.Information,
};

function diagnosticOf(finding: FileFinding, document: TextDocument): Diagnostic {
  const { severity, rule, message } = finding;
  return {
    range: rangeOf(document, finding),
    severity: severities[severity],
    source: 'kapacitor-lab',
    ...(rule === 'error' ? {} : { code: rule }),
    message,
  };
}

function fixes(document: TextDocument, findings: readonly FileFinding[], { start, end }: Range): CodeAction[] {
  return findings.flatMap((finding) => {
    const { line } = document.positionAt(finding.from);
    if (finding.fix === undefined || line < start.line || line > end.line) return [];
    const edits = finding.fix.edits.map((edit) => ({ range: rangeOf(document, edit), newText: edit.insert }));
    const diagnostics = [diagnosticOf(finding, document)];
    return [
      {
        title: finding.fix.title,
        kind: CodeActionKind.QuickFix,
        diagnostics,
        edit: { changes: { [document.uri]: edits } },
      },
    ];
  });
}

function completions(document: TextDocument, position: Position, hasSnippets: boolean): CompletionItem[] {
  const [script, to] = [document.getText(), document.offsetAt(position)];
  const found = wordsAtEnd(script.slice(0, to), namesFor(document));
  return (found?.words ?? []).map((word) => {
    const isSnippet = hasSnippets && word.isCall && script[to] !== '(';
    const newText = isSnippet ? `${word.name}(${word.detail.startsWith('()') ? '' : '$0'})` : word.name;
    const documentation = helpOf(word);
    return {
      label: word.name,
      kind: word.isCall ? CompletionItemKind.Method : CompletionItemKind.Variable,
      detail: word.detail,
      ...(documentation === null ? {} : { documentation }),
      insertTextFormat: isSnippet ? InsertTextFormat.Snippet : InsertTextFormat.PlainText,
      textEdit: { range: rangeOf(document, { from: found?.from ?? to, to }), newText },
    };
  });
}

function hover(document: TextDocument, position: Position): Hover | null {
  const [script, at] = [document.getText(), document.offsetAt(position)];
  const from = at - (/(?<!\w)\w*$/.exec(script.slice(Math.max(0, at - 100), at))?.[0].length ?? 0);
  const to = at + (/^\w*/.exec(script.slice(at))?.[0].length ?? 0);
  const word = wordAt(script, from, to);
  const contents = word === null ? null : helpOf(word);
  return contents === null ? null : { contents, range: rangeOf(document, { from, to }) };
}

function helpOf({ name, detail, help }: Word): MarkupContent | null {
  if (help === undefined) return null;
  return {
    kind: MarkupKind.Markdown,
    value: `\`${name}${detail}\`\n\n${help[0]}\n\n\`\`\`tickscript\n${help[1]}\n\`\`\``,
  };
}

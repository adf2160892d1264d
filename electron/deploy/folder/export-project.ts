/** Writes a cluster's definitions as a folder that `[load]` and *Open folder* accept. Secrets are left out. */
import fs from 'node:fs';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join, posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { parseDocument, stringify, type Document } from 'yaml';
import type { ProjectFile } from '../../../member/api/project.ts';
import type { SilenceView } from '../../../member/api/silences.ts';
import { scriptWithDatabases, declaresDatabases } from '../../../member/base/rules/dbrp-statement.ts';
import { isFormer } from '../../../member/base/rules/former-handler.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { valueWithoutSecrets } from '../../../member/base/secrets/find-secrets.ts';
import { settingsFile, testEnding } from '../../../member/base/files/project-files.ts';
import { windowMarkOf } from '../../../member/base/alerts/project-silence.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { ExportResult } from '../../contract/project.ts';
import { loadCompiler } from '../../watch/outlines.ts';
import { mapTexts } from '../definition.ts';
import { withoutShortTimes } from '../lab/short-times.ts';
import { withoutSecrets } from '../secrets.ts';
import { hiddenRefusal, type Definitions, type HandlerDefinition, type TaskDefinition } from '../server/definitions.ts';
import { unreadableLines } from '../server/unreadable.ts';
import { silenceText, withoutPastStart } from '../silences/silence-file.ts';
import { withMark } from './kept-secrets.ts';
import { fullPath, placeIn } from './project-folder.ts';
import { newSettings } from './new-settings.ts';

/** The contents of the files to write, by their paths in the project. */
type Files = Map<string, string | Buffer>;

/** The tests to export with the definitions, and the folder that their paths are relative to. */
export interface ExportedTests {
  readonly dir: string;
  readonly files: readonly ProjectFile[];
}

const yaml = (value: object): string => stringify(value, { lineWidth: 0, compat: 'yaml-1.1' });

async function addTask(files: Files, task: TaskDefinition, notes: string[]): Promise<void> {
  const { hasUnsetVars } = await loadCompiler();
  const { id, script, dbrps, members } = task;
  const folder = task.status === 'enabled' ? 'tasks' : 'disabled';
  if (folder === 'disabled') notes.push(`${id} is disabled, so it is in the folder disabled, and is not started.`);

  const vars = Object.entries(task.vars).map(([name, { type, value }]) => [name, { type, value }]);
  const values = {
    ...(vars.length > 0 && { vars: Object.fromEntries(vars) }),
    ...(members !== undefined && { members }),
  };

  // `[load]` defines a script before it reads the values, so a variable without a default needs a template.
  let template = task['template-id'];
  if (template === '' && hasUnsetVars(script)) {
    template = posix.basename(freePath(files, `templates/${id}`, '.tick'), '.tick');
    files.set(`templates/${template}.tick`, script);
  }

  if (template === '') {
    files.set(`${folder}/${id}.tick`, scriptWithDatabases(task));
    if (Object.keys(values).length > 0) files.set(`${folder}/${id}.yaml`, yaml(values));
  } else {
    const databases = declaresDatabases(script) ? {} : { dbrps };
    files.set(`${folder}/${id}.yaml`, yaml({ 'template-id': template, ...databases, ...values }));
  }
}

function addHandler(files: Files, { topic, id, kind, match, options }: HandlerDefinition): void {
  const stem = `${topic}-${id}`.replace(/[^\w-]+/g, '_');
  const content = { topic, id, kind, ...(match !== '' && { match }), ...(options !== null && { options }) };

  files.set(freePath(files, `handlers/${stem}`, '.yaml'), yaml(content));
}

/** What `plan` and `apply` replace in a handler's options. One more `$` in front keeps each as it is. */
const filledIn = /\$\$\{|\$\{[A-Za-z_]\w*\}/g;

/** On a server, `${NAME}` is the text that the receiver gets. `apply` must not put this computer's value there. */
function withLiteralDollars(handler: HandlerDefinition, notes: string[]): HandlerDefinition {
  const { options } = mapTexts(handler, (text) => text.replace(filledIn, (found) => `$${found}`));
  if (!isDeepStrictEqual(options, handler.options))
    notes.push(
      `The handler ${handler.id} of ${handler.topic} has the text \${, which is written as $\${ for apply. ` +
        'For a lab or a [load] folder, remove the added $.',
    );
  return { ...handler, options };
}

/** Adds a maintenance window. A silence that was made by hand gets no file, because `apply` would add a second one. */
function addSilence(files: Files, silence: SilenceView, notes: string[]): void {
  if (silence.status === 'ended') return;

  const mark = windowMarkOf(silence.author);
  if (mark === undefined) {
    if (silence.weekly !== null) notes.push(`The weekly silence ${silence.id} was made by hand, so it was left out.`);
    return;
  }

  const { name, project } = mark;
  files.set(`silences/${name}.yaml`, silenceText(withoutPastStart(silence, Date.now())));
  if (project !== undefined)
    notes.push(
      `The silence ${name} belongs to the project with id: ${project}. Without that setting, apply makes a copy.`,
    );
}

const localUrls = /http:\/\/(?:127\.0\.0\.1|localhost)(:\d+)(\/t\/)?/g;

/** Warns of what posts to the lab's inbox. If its address is unknown, the inbox is recognised by its path. */
function inboxNotes({ tasks, handlers }: Definitions, inbox: string | null): readonly string[] {
  const postsThere = (definition: object): boolean => {
    const urls = [...JSON.stringify(definition).matchAll(localUrls)];
    return urls.some(([, port = '', inboxPath]) => (inbox === null ? inboxPath !== undefined : inbox.endsWith(port)));
  };

  const names = [
    ...handlers.filter(postsThere).map(({ topic, id }) => `The handler ${id} of ${topic}`),
    ...tasks.filter(postsThere).map(({ id }) => `The task ${id}`),
  ];
  return names.map((name) => `${name} posts to the lab's inbox, which servers don't have. Give it a real receiver.`);
}

/** A path that no file has yet, also on a disk that ignores case. It gets a number if needed. */
function freePath(files: Files, stem: string, ending: string): string {
  const taken = new Set([...files.keys()].map((path) => path.toLowerCase()));

  let path = stem + ending;
  for (let count = 2; taken.has(path.toLowerCase()); count++) path = `${stem}-${count}${ending}`;
  return path;
}

/** Puts each test beside its script, with its data. Returns the places where it has removed secrets. */
async function addTests(files: Files, tests: ExportedTests): Promise<readonly string[]> {
  const scriptTests = tests.files.filter(({ kind, testsProject }) => kind === 'test' && testsProject !== true);
  const secrets: string[] = [];

  for (const { path, text, uses } of scriptTests) {
    const [script = '', ...dataPaths] = uses;
    const stem = posix.basename(script).replace(/\.[^.]*$/, '');
    const tested = [script, `tasks/${stem}.tick`, `tasks/${stem}.yaml`].find((candidate) => files.has(candidate));
    if (tested === undefined) continue;

    const foreign = dataPaths.find((file) => !/\.(lp|csv|txt|series|[sb]rpl|query\d+\.json)$/i.test(file));
    if (foreign !== undefined) throw new Error(`${path} uses ${foreign}, which is not named like a test's data`);

    const test = parseDocument(text);
    for (const name of redactTestVars(test)) secrets.push(`${path}: ${name}`);

    const folder = posix.dirname(tested);
    const dataNames: string[] = [];
    for (const dataPath of dataPaths) {
      const content = fs.readFileSync(await placeIn(tests.dir, dataPath));
      dataNames.push(addTestData(files, folder, posix.basename(dataPath), content));
    }

    test.set('script', posix.basename(tested));
    test.set('data', dataNames);

    const [ending = ''] = testEnding.exec(path) ?? [];
    const target = freePath(files, `${folder}/${posix.basename(path, ending)}`, ending);
    files.set(target, test.toString({ lineWidth: 0 }));
  }

  return secrets;
}

/** Replaces the secrets among a test's vars with marks. Returns the var's name for each. */
function redactTestVars(test: Document): readonly string[] {
  const { vars }: { readonly vars?: Readonly<Record<string, { value?: unknown } | null>> } = test.toJS();
  const names: string[] = [];

  for (const [name, variable] of Object.entries(vars ?? {})) {
    if (variable?.value === undefined) continue;

    const value = valueWithoutSecrets(name, variable.value, (secret) => {
      names.push(name);
      return withMark(secret);
    });
    test.setIn(['vars', name, 'value'], value);
  }

  return names;
}

/** Adds a file of data, and returns the name that it gets. Files from different subfolders may have had the same one. */
function addTestData(files: Files, folder: string, name: string, content: Buffer): string {
  if (isDeepStrictEqual(files.get(`${folder}/${name}`), content)) return name;

  const [, stem = '', ending = ''] = /^(.*?)((?:\.query\d+)?\.[^.]*)$/.exec(name) ?? [];
  const path = freePath(files, `${folder}/${stem}`, ending);
  files.set(path, content);
  return posix.basename(path);
}

/**
 * Writes the definitions into a folder, and never overwrites anything. The folder may exist, as a new git checkout does,
 * but must not have a project yet. `inbox` is the address of the lab's inbox, and null if the source is no lab.
 */
export async function exportProject(
  source: Definitions & { readonly silences?: readonly SilenceView[] },
  folder: string,
  tests: ExportedTests | null,
  inbox: string | null = null,
): Promise<Result<ExportResult, string>> {
  const refusal = hiddenRefusal(source);
  if (refusal !== null) return err(refusal);

  const { definitions, removed } = withoutSecrets(withoutShortTimes(source), withMark);
  const files: Files = new Map();
  const notes = unreadableLines(source, 'was left out');

  for (const { id, script } of definitions.templates) files.set(`templates/${id}.tick`, script);
  for (const task of definitions.tasks) await addTask(files, task, notes);
  // A lab doesn't fill in variables, so there `${NAME}` is still the one that its project has written.
  for (const handler of definitions.handlers.filter((one) => !isFormer(one)))
    addHandler(files, inbox === null ? withLiteralDollars(handler, notes) : handler);
  notes.push(...inboxNotes(source, inbox));
  for (const silence of source.silences ?? []) addSilence(files, silence, notes);

  const dir = fullPath(folder);
  const obstacle = findObstacle(dir, files);
  if (obstacle !== null) return err(obstacle);

  try {
    const testSecrets = tests === null ? [] : await addTests(files, tests);

    // Settings that are there already may be the user's. A new ID would take the cluster's windows from their project.
    const hasWindows = topNames(files).includes('silences');
    if (!fs.existsSync(join(dir, settingsFile))) files.set(settingsFile, newSettings({ hasId: !hasWindows }));

    await writeFiles(dir, files);
    return ok({ dir, files: [...files.keys()].sort(), secrets: [...removed, ...testSecrets], notes });
  } catch (error) {
    return err(`the export to ${dir} failed: ${errorText(error)}`);
  }
}

/** The files and folders directly in the project. */
const topNames = (files: Files): string[] => [...new Set(Array.from(files.keys(), (path) => path.replace(/\/.*/, '')))];

/** Why these files can't be written into the folder. Null if they can. */
function findObstacle(dir: string, files: Files): string | null {
  if (files.size === 0) return 'there are no tasks, templates or handlers to export';

  // IDs come from a server, which may be anybody's.
  const unsafe = [...files.keys()].find((path) => !/^\w+\/[\p{L}\p{N}_.-]+$/u.test(path));
  if (unsafe !== undefined) return `${JSON.stringify(unsafe)} can't be the name of a file, so nothing was exported`;

  const taken = topNames(files).find((name) => fs.existsSync(join(dir, name)));
  if (taken !== undefined)
    return `${join(dir, taken)} exists already, and an export overwrites nothing; choose another folder`;

  return null;
}

/** Writes the files into a temporary folder first, so that a failed write leaves no half of a project. */
async function writeFiles(dir: string, files: Files): Promise<void> {
  const staging = join(dir, `.export-${process.pid}`);

  try {
    for (const [path, content] of files) {
      await mkdir(dirname(join(staging, path)), { recursive: true });
      await writeFile(join(staging, path), content, { flag: 'wx' });
    }

    for (const name of topNames(files)) await rename(join(staging, name), join(dir, name));
  } finally {
    if (fs.existsSync(staging)) await rm(staging, { recursive: true });
  }
}

/** Writes a cluster's definitions as a folder that `[load]` and *Open folder* accept. Secrets are left out. */
import fs from 'node:fs';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join, posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { parseDocument, stringify } from 'yaml';
import type { ProjectFile } from '../../../member/api/project.ts';
import type { SilenceView } from '../../../member/api/silences.ts';
import { scriptWithDatabases, declaresDatabases } from '../../../member/base/dbrp-statement.ts';
import { errorText } from '../../../member/base/error-text.ts';
import { settingsFile, testEnding } from '../../../member/base/project-files.ts';
import { windowMarkOf } from '../../../member/base/project-silence.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import type { ExportResult } from '../../contract/project.ts';
import { loadCompiler } from '../../watch/outlines.ts';
import { withoutShortTimes } from '../lab/short-times.ts';
import { hiddenRefusal, type Definitions, type TaskDefinition } from '../server/definitions.ts';
import { valueWithoutSecrets } from '../../../member/base/find-secrets.ts';
import { withoutSecrets } from '../secrets.ts';
import { silenceText, withoutPastStart } from '../silences/silence-file.ts';
import { withMark } from './kept-secrets.ts';
import { fullPath, placeIn } from './project-folder.ts';

type Files = Map<string, string | Buffer>;

/** The tests to export with the definitions, and the folder that their paths are relative to. */
export interface ExportedTests {
  readonly dir: string;
  readonly files: readonly ProjectFile[];
}

/** What follows the version in a new project's settings. */
export const usualSettings = `# Files and folders that are not loaded, such as archive/.
ignore: []
# The IDs that --prune may delete once they have no file, such as "cpu_*".
prune: []
# With required, plan and apply block a change that they could not try on the recent data in InfluxDB.
trial: optional
`;

const yaml = (value: object): string => stringify(value, { lineWidth: 0 });

async function addTask(files: Files, task: TaskDefinition, notes: string[]): Promise<void> {
  const { hasUnsetVars } = await loadCompiler();
  const { id, script, dbrps, members } = task;
  const folder = task.status === 'enabled' ? 'tasks' : 'disabled';
  if (folder === 'disabled') notes.push(`${id} is disabled, so it is in the folder disabled, and is not started.`);
  const vars = Object.fromEntries(Object.entries(task.vars).map(([name, { type, value }]) => [name, { type, value }]));
  const values = { ...(Object.keys(vars).length === 0 ? {} : { vars }), ...(members === undefined ? {} : { members }) };
  // `[load]` defines a script before it reads the values, so a variable without a default needs a template.
  const needsTemplate = task['template-id'] === '' && hasUnsetVars(script);
  const template = needsTemplate
    ? posix.basename(freePath(files, `templates/${id}`, '.tick'), '.tick')
    : task['template-id'];
  if (needsTemplate) files.set(`templates/${template}.tick`, script);
  if (template !== '')
    files.set(
      `${folder}/${id}.yaml`,
      yaml({ 'template-id': template, ...(declaresDatabases(script) ? {} : { dbrps }), ...values }),
    );
  else files.set(`${folder}/${id}.tick`, scriptWithDatabases(task));
  if (template === '' && Object.keys(values).length > 0) files.set(`${folder}/${id}.yaml`, yaml(values));
}

/** A silence that was made by hand gets no file, because `apply` would then add a second one. */
function addSilences(files: Files, silences: readonly SilenceView[], notes: string[]): void {
  for (const one of silences.filter(({ status }) => status !== 'ended')) {
    const { name, project } = windowMarkOf(one.author) ?? {};
    if (project !== undefined)
      notes.push(
        `The silence ${name} belongs to the project with id: ${project}. Without that setting, apply makes a copy.`,
      );
    if (name !== undefined) files.set(`silences/${name}.yaml`, silenceText(withoutPastStart(one, Date.now())));
    else if (one.weekly !== null) notes.push(`The weekly silence ${one.id} was made by hand, so it was left out.`);
  }
}

/** If the members are read by their address, the lab's `inbox` is unknown, and is recognised by its path. */
function inboxNotes({ tasks, handlers }: Definitions, inbox: string | null): readonly string[] {
  const postsThere = (definition: object): boolean =>
    Array.from(JSON.stringify(definition).matchAll(/http:\/\/(?:127\.0\.0\.1|localhost)(:\d+)(\/t\/)?/g)).some(
      ([, port = '', path]) => inbox?.endsWith(port) ?? path !== undefined,
    );
  const names = [
    ...handlers.filter(postsThere).map(({ topic, id }) => `The handler ${id} of ${topic}`),
    ...tasks.filter(postsThere).map(({ id }) => `The task ${id}`),
  ];
  return names.map((name) => `${name} posts to the lab's inbox, which servers don't have. Give it a real receiver.`);
}

function freePath(files: Files, stem: string, ending: string): string {
  const taken = new Set([...files.keys()].map((path) => path.toLowerCase()));
  let path = stem + ending;
  for (let count = 2; taken.has(path.toLowerCase()); count++) path = `${stem}-${count}${ending}`;
  return path;
}

/** Puts each test beside its script, with its data. Files from different subfolders may have the same name. */
async function addTests(files: Files, tests: ExportedTests, onSecret: (place: string) => void): Promise<void> {
  for (const {
    path,
    text,
    uses: [script = '', ...data],
  } of tests.files.filter(({ kind, testsProject }) => kind === 'test' && testsProject !== true)) {
    const stem = posix.basename(script).replace(/\.[^.]*$/, '');
    const tested = [script, `tasks/${stem}.tick`, `tasks/${stem}.yaml`].find((candidate) => files.has(candidate));
    if (tested === undefined) continue;
    const folder = posix.dirname(tested);
    const other = data.find((file) => !/\.(lp|csv|txt|series|[sb]rpl|query\d+\.json)$/i.test(file));
    if (other !== undefined) throw new Error(`${path} uses ${other}, which is not named like a test's data`);
    const test = parseDocument(text);
    const { vars }: { readonly vars?: Readonly<Record<string, { value?: unknown } | null>> } = test.toJS();
    for (const [name, variable] of Object.entries(vars ?? {}))
      if (variable?.value !== undefined)
        test.setIn(
          ['vars', name, 'value'],
          valueWithoutSecrets(name, variable.value, (found) => (onSecret(`${path}: ${name}`), withMark(found))),
        );
    const names: string[] = [];
    for (const file of data) {
      const content = fs.readFileSync(await placeIn(tests.dir, file));
      const [, name = '', ending = ''] = /^(.*?)((?:\.query\d+)?\.[^.]*)$/.exec(posix.basename(file)) ?? [];
      const same = `${folder}/${name}${ending}`;
      const place = isDeepStrictEqual(files.get(same), content) ? same : freePath(files, `${folder}/${name}`, ending);
      files.set(place, content);
      names.push(posix.basename(place));
    }
    test.set('script', posix.basename(tested));
    test.set('data', names);
    const [ending = ''] = testEnding.exec(path) ?? [];
    files.set(freePath(files, `${folder}/${posix.basename(path, ending)}`, ending), test.toString({ lineWidth: 0 }));
  }
}

/** Never overwrites anything. The folder may exist, as a new git checkout does, but must not have a project yet. */
export async function exportProject(
  all: Definitions & { readonly silences?: readonly SilenceView[] },
  wanted: string,
  tests: ExportedTests | null,
  inbox: string | null = null,
): Promise<Result<ExportResult, string>> {
  const refusal = hiddenRefusal(all);
  if (refusal !== null) return err(refusal);
  const { definitions, removed } = withoutSecrets(withoutShortTimes(all), withMark);
  const [dir, secrets] = [fullPath(wanted), [...removed]];
  const files: Files = new Map();
  const notes = all.unreadable.map(({ kind, id, reason }) => `The ${kind} ${id} was left out: ${reason}`);
  for (const { id, script } of definitions.templates) files.set(`templates/${id}.tick`, script);
  for (const task of definitions.tasks) await addTask(files, task, notes);
  for (const { topic, id, kind, match, options } of definitions.handlers) {
    const path = freePath(files, `handlers/${`${topic}-${id}`.replace(/[^\w-]+/g, '_')}`, '.yaml');
    files.set(
      path,
      yaml({ topic, id, kind, ...(match === '' ? {} : { match }), ...(options === null ? {} : { options }) }),
    );
  }
  notes.push(...inboxNotes(all, inbox));
  addSilences(files, all.silences ?? [], notes);
  // IDs come from a server, which may be anybody's.
  const odd = [...files.keys()].find((path) => !/^\w+\/[\p{L}\p{N}_.-]+$/u.test(path));
  if (odd !== undefined) return err(`${JSON.stringify(odd)} can't be the name of a file, so nothing was exported`);
  if (files.size === 0) return err('there are no tasks, templates or handlers to export');
  const folders = new Set([...files.keys()].map((path) => posix.dirname(path)));
  const taken = [...folders].find((folder) => fs.existsSync(join(dir, folder)));
  if (taken !== undefined)
    return err(`${join(dir, taken)} exists already, and an export overwrites nothing; choose another folder`);
  const part = join(dir, `.export-${process.pid}`);
  try {
    if (tests !== null) await addTests(files, tests, (place) => secrets.push(place));
    // Settings that are there already may be the user's, and the marks work in every version.
    const settings = fs.existsSync(join(dir, settingsFile)) ? [] : [settingsFile];
    for (const path of settings) files.set(path, `version: 2\n${usualSettings}`);
    for (const [path, content] of files) {
      await mkdir(dirname(join(part, path)), { recursive: true });
      await writeFile(join(part, path), content, { flag: 'wx' });
    }
    for (const path of [...folders, ...settings]) await rename(join(part, path), join(dir, path));
    return ok({ dir, files: [...files.keys()].sort(), secrets, notes });
  } catch (error) {
    return err(`the export to ${dir} failed: ${errorText(error)}`);
  } finally {
    if (fs.existsSync(part)) await rm(part, { recursive: true });
  }
}

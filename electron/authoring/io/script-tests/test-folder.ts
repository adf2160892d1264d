/** Finds the tests in a folder and runs each one with the files it references (script-tests.md). */
import fs from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path';
import { declaresDatabases } from '../../../../member/base/rules/dbrp-statement.ts';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { isSeries, namesStart, seriesWarnings } from '../../../contract/series/read-series.ts';
import { problemInFile } from '../../../contract/series/series-problem.ts';
import { seriesToLines } from '../../../contract/series/series-points.ts';
import { sizeLimits } from '../../../../member/base/files/size-limits.ts';
import { readTextFile, type TextOptions } from '../../../../member/base/files/text-file.ts';
import type { TimeZone } from '../../../../member/base/time/time-zone.ts';
import { isProjectTest, looksLikeTest, readProjectTest, type ProjectTest } from '../../script-tests/project-test.ts';
import {
  runScriptTest,
  type Exercised,
  type Judged,
  type TestContent,
  type TestResult,
} from '../../script-tests/run-test.ts';
import {
  emptyKeys,
  ignoredAlertKeys,
  readScriptTest,
  type CommonSettings,
  type ScriptTest,
} from '../../script-tests/script-test.ts';
import { coarseTime, dataMistakes, readTestData } from '../../script-tests/test-data.ts';
import { TestZone } from '../../script-tests/test-zone.ts';
import { readRecording } from '../../../../member/services/recordings/feed.ts';
import { RecordingFiles } from '../../../../member/services/recordings/recording-files.ts';
import { isLeftOver, loadFolderOf, settingsFile, testEnding } from '../../../../member/base/files/project-files.ts';
import { conflictIn } from '../../../../member/base/files/text-checks.ts';
import { definePipeline } from '../../../../member/pipeline/define.ts';
import type { PipelineNode } from '../../../../member/pipeline/graph/node.ts';
import { jsonVars } from '../../../../member/tasks/json-vars.ts';
import type { WireValue } from '../../../../member/base/values/wire-value.ts';
import { csvToLines, isCsv } from '../../script-tests/csv-data.ts';
import { csvHintsOf, type CsvHints } from '../../script-tests/csv-hints.ts';
import { missingColumns } from '../../script-tests/missing-columns.ts';
import { foldersNearFile } from '../project/check-files.ts';
import { projectOf } from '../project/project-root.ts';
import { projectSideload } from '../project/project-sideload.ts';
import { onIgnoreList, projectSources } from '../project/project-sources.ts';
import { declaredBy, unknownVar } from '../project/read-task.ts';
import { readProject } from '../project/read-project.ts';
import { runnableProject, type RunnableProject } from '../project/runnable-project.ts';

/** Names that were probably meant to be tests, such as `cpu.test.yml.txt` and `cpu_test.yml`. */
const nearMiss = /[._-]tests?\.ya?ml(?:\.txt)?$/i;

export interface FinishedTest {
  /** The test file's path, relative to the folder being searched and without `.test.yml`. It has `/` on every system. */
  readonly name: string;
  /** The test's result, or an error explaining why the test could not run. */
  readonly result: Result<TestResult, string>;
  /** What the user should check in the test's files. */
  readonly warnings: readonly string[];
  readonly file: string;
  readonly isOfProject: boolean;
  /** Missing unless the test has passed. */
  readonly exercised?: Exercised | undefined;
  /** See `Judged`. */
  readonly isMuted?: boolean;
}

/** The content of the files of a project's test. */
export interface ProjectTestContent {
  readonly project: RunnableProject;
  readonly writes: TestContent['writes'];
  /** For each batch task, the recorded batches of each query. */
  readonly answers: Readonly<Record<string, readonly string[]>>;
  readonly zone?: TimeZone;
  /** True if all data is described without `start`, so that its time of day is chance. */
  readonly isUndated?: boolean;
}

/** It needs a whole member, which this layer doesn't know. */
export type RunProjectTest = (test: ProjectTest, content: ProjectTestContent) => Promise<Result<Judged, string>>;

export interface TestOptions extends CurrentScripts {
  /** The name of a file in the project's `environments/`. */
  readonly environment?: string | undefined;
  /** A test that would pass with a warning fails. */
  readonly isStrict?: boolean | undefined;
  readonly runProjectTest?: RunProjectTest;
}

type TaskParts = Pick<ScriptTest, 'script' | 'vars'>;

/** What the window has instead of the saved files. */
export interface CurrentScripts {
  /** Unsaved texts, by their path relative to the folder. */
  readonly drafts?: Readonly<Record<string, string>>;
  /** The lab's tasks by ID. They replace the copy of the script that was saved with a test. */
  readonly tasks?: Readonly<Record<string, TaskParts>>;
  /** If set, only the tests with these paths run. */
  readonly only?: readonly string[];
}

/** Runs the tests in this folder and all subfolders, sorted by name. Throws if the folder can't be read. */
export async function* runTestsIn(
  folder: string,
  onSkipped: (file: string, reason: string) => void,
  options: TestOptions = {},
): AsyncGenerator<FinishedTest> {
  const { only } = options;
  const runs = new TestRuns(folder, options);
  const ignored = ignoredIn(folder);
  for (const file of await filesIn(folder)) {
    if (only?.some((path) => resolve(folder, path) === resolve(file)) === false) continue;
    const path = relative(folder, file);
    const name = path.replace(testEnding, '').replaceAll(sep, '/');
    if (ignored.has(resolve(file))) {
      if (testEnding.test(file)) onSkipped(path, onIgnoreList);
    } else if (testEnding.test(file)) {
      const { judged, files } = await runs.judge(file);
      yield { name, file, isOfProject: files.isOfProject, ...verdictOn(judged, files, options.isStrict === true) };
    } else {
      const isNearMiss = nearMiss.test(file) && loadFolderOf(name) === undefined;
      if (isMisnamedTest(file) || (isNearMiss && options.isStrict === true))
        yield { name, file, isOfProject: false, result: err(`it is not run, because ${misnamed}`), warnings: [] };
      else if (isNearMiss) onSkipped(path, misnamed);
    }
  }
}

interface TestRun {
  readonly judged: Result<Judged, string>;
  readonly files: TestFiles;
}

/** Runs each test at most once, also if another one needs it as evidence. */
class TestRuns {
  readonly #folder: string;
  readonly #options: TestOptions;
  readonly #unsaved: ReadonlyMap<string, string>;
  readonly #done = new Map<string, TestRun>();

  constructor(folder: string, options: TestOptions) {
    this.#folder = folder;
    this.#options = options;
    this.#unsaved = new Map(Object.entries(options.drafts ?? {}).map(([path, text]) => [resolve(folder, path), text]));
  }

  async judge(file: string): Promise<TestRun> {
    const run = await this.#run(file);
    if (!run.judged.ok) return run;
    const doubts = [...run.judged.value.doubts];
    for (const { nodes, otherwise } of run.judged.value.bystanders) {
      if (await this.#doFire(nodes, projectAround(file, this.#folder))) continue;
      if (!otherwise.ok) return { ...run, judged: otherwise };
      doubts.push(...otherwise.value);
    }
    return { ...run, judged: ok({ ...run.judged.value, doubts }) };
  }

  /** It asks all tests of the project, so that a test has the same result when it runs alone. */
  async #doFire(nodes: readonly string[], dir: string): Promise<boolean> {
    const [unproven, ignored] = [new Set(nodes), ignoredIn(dir)];
    for (const file of await filesIn(dir)) {
      if (!testEnding.test(file) || ignored.has(resolve(file)) || projectAround(file, dir) !== dir) continue;
      const { judged } = await this.#run(file);
      for (const node of judged.ok ? judged.value.exercised.fired : []) unproven.delete(node);
      if (unproven.size === 0) return true;
    }
    return false;
  }

  async #run(file: string): Promise<TestRun> {
    const known = this.#done.get(resolve(file));
    if (known !== undefined) return known;
    const files = new TestFiles(this.#unsaved, this.#folder, this.#options.environment);
    const judged = await runTest(file, files, this.#options).catch((error: unknown) => err(errorText(error)));
    this.#done.set(resolve(file), { judged, files });
    return { judged, files };
  }
}

const misnamed = 'its name does not end with .test.yml';

function isMisnamedTest(file: string): boolean {
  if (!/\.ya?ml(?:\.txt)?$|\.tests?$/i.test(file)) return false;
  try {
    return looksLikeTest(readTextFile(fs, file, { syntax: 'yaml' }).text);
  } catch {
    // The folder may have any other files, and a test would be readable.
    return false;
  }
}

function verdictOn(
  judged: Result<Judged, string>,
  files: TestFiles,
  isStrict: boolean,
): Pick<FinishedTest, 'result' | 'warnings' | 'exercised' | 'isMuted'> {
  const withHints = (): readonly string[] => [
    ...new Set([...files.warnings, ...files.tolerated, ...files.mistakes, ...files.zone.hints()]),
  ];
  if (!judged.ok) return { result: judged, warnings: withHints() };
  const { exercised, doubts, remarks, fired, missing, unexpected, points } = judged.value;
  const compared = { fired, missing, unexpected, ...(points && { points }) };
  files.warnings.push(...doubts);
  files.tolerated.push(...remarks);
  if (!hasPassed(judged))
    return { result: ok(compared), warnings: withHints(), ...(judged.value.isMuted === true && { isMuted: true }) };
  const warnings = [...new Set([...files.warnings, ...files.tolerated])];
  if (files.hasCoarseTimes && compared.fired + (points?.written ?? 0) === 0)
    return { result: err('it expects nothing, but no time passes in its data'), warnings };
  if (isStrict && files.settings.strict !== false && files.warnings.length > 0)
    return { result: err('it has a warning, which --strict does not allow'), warnings };
  return { result: ok(compared), warnings, exercised };
}

/** The full paths of the files on the project's ignore list. */
function ignoredIn(folder: string): ReadonlySet<string> {
  const { dir } = projectOf(folder);
  const { ignored } = fs.existsSync(join(dir, settingsFile)) ? projectSources(dir, {}) : { ignored: [] };
  return new Set(ignored.filter(({ reason }) => reason === onIgnoreList).map(({ path }) => join(dir, path)));
}

export function hasPassed(result: FinishedTest['result']): boolean {
  return result.ok && !differs(result.value) && (result.value.points === undefined || !differs(result.value.points));
}

export function differs({
  missing,
  unexpected,
}: Readonly<Record<'missing' | 'unexpected', readonly unknown[]>>): boolean {
  return missing.length + unexpected.length > 0;
}

/** A text that changes whenever a file changes that a test in this folder could use. */
export async function folderStamp(folder: string): Promise<string> {
  const files = (await filesIn(folder)).filter((file) => /\.(tick|ya?ml|json|lp|series|csv|txt|[sb]rpl)$/i.test(file));
  // A file that has just been deleted counts as changed.
  const stamps = files.map((file) =>
    stat(file).then(
      ({ mtimeMs, size }) => `${file} ${mtimeMs} ${size}`,
      () => '',
    ),
  );
  return `${folder}\n${(await Promise.all(stamps)).join('\n')}`;
}

async function filesIn(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  const found: string[] = [];
  for (const entry of entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = join(folder, entry.name);
    if (entry.isDirectory() && !/^\.|^node_modules$/.test(entry.name)) found.push(...(await filesIn(path)));
    else if (!isLeftOver(entry.name) && (entry.isFile() || (entry.isSymbolicLink() && testEnding.test(path))))
      found.push(path);
  }
  return found;
}

async function runTest(
  file: string,
  files: TestFiles,
  { tasks = {}, runProjectTest }: TestOptions,
): Promise<Result<Judged, string>> {
  const text = files.text(file, { syntax: 'yaml' });
  files.isOfProject = isProjectTest(text);
  const begin = (settings: CommonSettings): TimeZone => {
    files.warnings.push(...about(file, emptyKeys(text)));
    files.settings = settings;
    return (files.zone = new TestZone(settings.zone));
  };
  if (files.isOfProject) {
    const test = readProjectTest(text, files.environment);
    if (!test.ok) return test;
    const content = await files.ofProject(file, test.value);
    if (!content.ok) return content;
    if (runProjectTest === undefined) return err('only kapacitor-lab test runs this test');
    return runProjectTest(test.value, { ...content.value, zone: begin(test.value) });
  }
  const read = await readTest(file, files, new Map(Object.entries(tasks)));
  if (!read.ok) return read;
  const { test, content } = read.value;
  return runScriptTest(test, { ...content, zone: begin(test) }, () => performance.now());
}

/** Reads a test with its script and data. Throws if one of the files can't be read. */
export async function readTest(
  file: string,
  files = new TestFiles(new Map(), undefined),
  tasks: ReadonlyMap<string, TaskParts> = new Map(),
): Promise<Result<{ readonly test: ScriptTest; readonly content: TestContent }, string>> {
  const test = readScriptTest(files.text(file, { syntax: 'yaml' }), files.environment);
  if (!test.ok) return test;
  files.warnings.push(...about(file, ignoredAlertKeys(test.value)));
  const folder = dirname(file);
  const { script, ...settings } =
    tasks.get(test.value.task) ?? files.tested(join(folder, test.value.script), test.value);
  const content = { writes: [...files.described(file, test.value.series)], queries: [] as string[] };
  for (const name of test.value.data) {
    const data = await files.data(join(folder, name), () => csvReaderOf(script, settings.vars));
    content.writes.push(...data.writes);
    content.queries.push(...data.queries);
  }
  const declared = Object.keys(test.value.vars).length === 0 ? undefined : declaredBy(script);
  const unknown = Object.keys(test.value.vars).filter((name) => declared?.has(name) === false);
  const sideload = projectSideload(projectOf(join(folder, test.value.script), files.folder).dir, script, settings.vars);
  files.warnings.push(...sideload.warnings, ...unknown.map((name) => unknownVar(name, 'the script', declared)));
  return ok({ test: { ...test.value, ...settings }, content: { script, ...content, sideload: sideload.folders } });
}

/** What is known about whoever reads a CSV. */
interface CsvReader extends CsvHints {
  /** The nodes whose columns the file should have. */
  readonly nodes: readonly PipelineNode[];
}

function csvReaderOf(script: string, json: TaskParts['vars']): CsvReader {
  const vars = jsonVars(json as WireValue);
  const defined = vars.ok ? definePipeline(script, { isTemplate: true, vars: vars.value }) : vars;
  // The run itself reports a script that doesn't compile.
  return defined.ok ? { ...csvHintsOf([defined.value]), nodes: defined.value.nodes } : { ...csvHintsOf([]), nodes: [] };
}

/** Reads the files of one test, and collects what there is to say about them. */
class TestFiles {
  readonly warnings: string[] = [];
  /** Guesses that only matter if the test fails. */
  readonly mistakes: string[] = [];
  /** Warnings that fail no test, because they are beside its point. */
  readonly tolerated: string[] = [];
  private readonly undated = new Set<TestContent['writes'][number]>();

  /** The folder that the user has named. */
  readonly folder: string | undefined;
  isOfProject = false;
  hasCoarseTimes = false;
  settings: CommonSettings = {};
  zone = new TestZone(undefined);
  private readonly drafts: ReadonlyMap<string, string>;
  readonly environment: string | undefined;

  constructor(drafts: ReadonlyMap<string, string>, folder: string | undefined, environment?: string) {
    this.folder = folder;
    this.drafts = drafts;
    this.environment = environment;
  }

  /** Reads the project that a test belongs to, and the test's data. */
  async ofProject(file: string, test: ProjectTest): Promise<Result<ProjectTestContent, string>> {
    const dir = projectAround(file, this.folder);
    const project = runnableProject(dir, {
      environment: test.environment ?? this.environment,
      drafts: this.draftsIn(dir),
    });
    if (!project.ok) return project;
    this.warnings.push(...project.value.warnings);
    const hints = csvHintsOf(project.value.tasks.map(({ definition }) => definition));
    const csvReader = (): CsvReader => ({ ...hints, measurement: '', nodes: [] });
    const read = (names: readonly string[]) =>
      Promise.all(names.map((name) => this.data(join(dirname(file), name), csvReader)));
    const data = await read(test.data);
    if (data.some(({ queries }) => queries.length > 0))
      return err('data has answers to queries. Put those under answers, with the ID of their task');
    const answers: Record<string, readonly string[]> = {};
    for (const [task, names] of Object.entries(test.answers)) {
      const own = await read(names);
      if (own.some(({ writes }) => writes.length > 0))
        return err(
          `the batch task ${task} needs the answers to its queries as .json or .brpl, not points. Put points under data, and write queries: run`,
        );
      answers[task] = own.flatMap(({ queries }) => queries);
    }
    const writes = [...this.described(file, test.series), ...data.flatMap((one) => one.writes)];
    const isUndated = Object.keys(answers).length === 0 && writes.every((one) => this.undated.has(one));
    return ok({ project: project.value, writes, answers, isUndated });
  }

  /** The points of a description of series. Throws if it has a mistake. */
  described(file: string, text: string | undefined): TestContent['writes'] {
    if (text === undefined) return [];
    const lines = seriesToLines(text);
    if (!lines.ok) throw new Error(`${basename(file)}: ${lines.error}`);
    for (const warning of seriesWarnings(text))
      this.warnings.push(...about(file, [problemInFile(warning, text, this.text(file, {}))]));
    const write = { place: null, lines: lines.value };
    if (!namesStart(text)) this.undated.add(write);
    return [write];
  }

  private draftsIn(dir: string): Readonly<Record<string, string>> {
    return Object.fromEntries([...this.drafts].map(([name, text]) => [projectOf(name, dir).path, text]));
  }

  /** A task of a project may have its variables in a file of its own, or come from a template. The test's own values win. */
  tested(file: string, test: ScriptTest): TaskParts & Partial<ScriptTest> {
    const { dir, path } = projectOf(file, this.folder);
    const hasSettings = ['yaml', 'yml', 'json'].some((ending) =>
      fs.existsSync(file.replace(/(?<![^.])[^.]*$/, ending)),
    );
    // A script's test is about the rule itself, and the project's tests are about its environments.
    const environment = test.isForEnvironment === true ? this.environment : undefined;
    const options = {
      drafts: this.draftsIn(dir),
      environment,
      isWanted: (other: string) => other === path,
      ...(this.folder === undefined ? { mostFolders: foldersNearFile } : {}),
    };
    const found =
      hasSettings || this.environment !== undefined
        ? readProject(dir, options).files.find((one) => one.path === path && one.kind === 'task')
        : undefined;
    if (found === undefined && /\.(ya?ml|json)$/.test(file))
      throw new Error(`${path} is not a task that the project loads`);
    if (found === undefined) return { script: this.text(file, { syntax: 'tick' }), vars: test.vars };
    if (found.definition === null) throw new Error(`${path}: ${found.error ?? ''}`);
    const { script, vars, dbrps } = found.definition.body as unknown as ScriptTest;
    return {
      script,
      vars: { ...vars, ...test.vars },
      dbrps: test.dbrps.length > 0 || found.guessesDatabase === true || declaresDatabases(script) ? test.dbrps : dbrps,
    };
  }

  text(file: string, options: TextOptions): string {
    const text = this.drafts.get(resolve(file)) ?? this.saved(file, options);
    const conflict = conflictIn(text);
    if (conflict !== undefined) throw new Error(`${basename(file)}: line ${conflict.line}: ${conflict.message}`);
    return text;
  }

  private saved(file: string, options: TextOptions): string {
    try {
      const { text, warnings } = readTextFile(fs, file, options);
      this.warnings.push(...about(file, warnings));
      return text;
    } catch (error) {
      throw new Error(`cannot read ${basename(file)}: ${errorText(error)}`, { cause: error });
    }
  }

  /**
   * `.srpl` and `.brpl` files are a member's recordings, `.json` files contain the batches of one query, and all other
   * files contain points, as line protocol, CSV or a description of series.
   */
  async data(file: string, csvReader: () => CsvReader): Promise<Omit<TestContent, 'script'>> {
    const kind = extname(file);
    if (kind === '.srpl' || kind === '.brpl') {
      const [files, type] = [new RecordingFiles(dirname(file)), kind === '.srpl' ? 'stream' : 'batch'] as const;
      const { writes, queries } = await readRecording(files, basename(file, kind), type, Infinity);
      return { writes: writes.map(({ db, rp, lines }) => ({ place: { db, rp }, lines })), queries };
    }
    const text = this.text(file, { limitBytes: sizeLimits.testDataBytes });
    if (kind.toLowerCase() === '.json') return { writes: [], queries: [text] };
    if (isCsv(text)) {
      const reader = csvReader();
      const lines = csvToLines(text, reader);
      if (!lines.ok) throw new Error(`${basename(file)}: ${lines.error}`);
      this.mistakes.push(...about(file, missingColumns(reader.nodes, lines.value)));
      return { writes: [{ place: null, lines: lines.value }], queries: [] };
    }
    if (kind.toLowerCase() === '.series' || isSeries(text)) return { writes: this.described(file, text), queries: [] };
    this.mistakes.push(...about(file, dataMistakes(text)));
    const coarse = coarseTime(text);
    this.hasCoarseTimes ||= coarse !== undefined;
    if (coarse !== undefined) this.warnings.push(...about(file, [coarse]));
    return { writes: readTestData(text), queries: [] };
  }
}

/** Without settings that mark its top, a project begins above the test's folder `tests/`, as it does above `tasks/`. */
export function projectAround(file: string, given: string | undefined): string {
  const { dir } = projectOf(file, given);
  return basename(dir) === 'tests' && !fs.existsSync(join(dir, settingsFile)) ? dirname(dir) : dir;
}

function about(file: string, warnings: readonly string[]): readonly string[] {
  return warnings.map((warning) => `${basename(file)}: ${warning}`);
}

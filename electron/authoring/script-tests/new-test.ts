/** Creates the files for a new TICKscript test. */
import type { Dbrp } from '../../../member/pipeline/task-types.ts';
import type { RecordedData } from '../../../member/tasks/recordings/recorded-data.ts';
import { writeScriptTest, type TestAlert } from './script-test.ts';
import { writeTestData } from './test-data.ts';

export interface NewTest {
  /** The test's name, such as `web-03-runs-hot`. The files are named after it. */
  readonly name: string;
  readonly task: string;
  readonly script: string;
  /** The name of the script's file, if the test is saved beside it. Otherwise the test gets a copy of the script. */
  readonly scriptFile?: string;
  readonly dbrps: readonly Dbrp[];
  /** The script's variables, in the API's JSON format. */
  readonly vars: Readonly<Record<string, unknown>>;
  readonly data: Pick<RecordedData, 'writes' | 'queries'>;
  /** The alerts that the new test will expect the script to raise. */
  readonly alerts: readonly TestAlert[];
}

export interface TestFile {
  readonly name: string;
  readonly text: string;
}

/** Returns the test file, the script file and the data files. They must all be saved in the same folder. */
export function newTestFiles(test: NewTest): readonly TestFile[] {
  const { name, task, script, dbrps, vars, data, alerts } = test;
  const dataFiles =
    data.queries.length === 0
      ? [{ name: `${name}.lp`, text: writeTestData(data.writes) }]
      : data.queries.map((text, index) => ({ name: `${name}.query${index + 1}.json`, text }));
  const scriptFile = { name: `${task}.tick`, text: script.endsWith('\n') ? script : `${script}\n` };
  const files = dataFiles.map((file) => file.name);
  const text = writeScriptTest({
    script: test.scriptFile ?? scriptFile.name,
    data: files,
    task,
    dbrps,
    vars: test.scriptFile === undefined ? vars : {},
    alerts,
  });
  return [{ name: `${name}.test.yml`, text }, ...(test.scriptFile === undefined ? [scriptFile] : []), ...dataFiles];
}

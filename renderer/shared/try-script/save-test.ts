/** *Save as test*: saves some data, and the alerts that a script raises for it, as files beside the script or in the lab's folder. */
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { newTestFiles, type NewTest } from '../../../electron/authoring/script-tests/new-test.ts';
import { provenAlerts, testLimits } from '../../../electron/authoring/script-tests/run-test.ts';
import { tryScript } from './try-script.ts';

/**
 * The maximum total length of a test's files, in characters. They are sent to the host in one message, and a larger
 * message would close the connection.
 */
const longestTest = 3_500_000;

export interface SavedTest {
  /** Pass this folder to `kapacitor-lab test` to run the test. */
  readonly folder: string;
  readonly alerts: number;
}

/** Saves a test that expects exactly the script's current output. Returns an error if the test could not be saved. */
export async function saveTest(
  bridge: Pick<LabBridge, 'request'>,
  test: Omit<NewTest, 'alerts'>,
  beside?: string,
): Promise<Result<SavedTest, string>> {
  const { script, dbrps, vars, task, data } = test;
  const { outcome } = await tryScript({
    script,
    type: null,
    dbrps,
    vars,
    taskId: task,
    writes: data.writes.map(({ db, rp, lines }) => ({ place: { db, rp }, points: lines })),
    ...(data.queries.length === 0 ? {} : { recorded: data.queries }),
    nowMs: 0,
    // The page terminates the worker after five seconds, so the run must stop before then.
    limits: { ...testLimits, timeMs: 4_000 },
  });
  const alerts = provenAlerts(outcome);
  if (!alerts.ok) return alerts;
  const files = newTestFiles({ ...test, alerts: alerts.value });
  const length = files.reduce((sum, { text }) => sum + text.length, 0);
  if (length > longestTest)
    return err(
      `too much data for a test: ${length} characters, but the limit is ${longestTest}; make a shorter recording`,
    );
  const saved = await bridge.request('tests.save', {
    files: [...files],
    replaces: false,
    ...(beside === undefined ? {} : { beside }),
  });
  return saved.ok ? ok({ folder: saved.value.folder, alerts: alerts.value.length }) : err(saved.error.message);
}

/** Every member writes its own copy of a task's points. InfluxDB stores them as one, but sends each copy to its subscribers. */
import { offsetOf } from '../../../../member/pipeline/check/script-text.ts';
import type { Dbrp } from '../../../../member/pipeline/task-types.ts';
import { ancestorsOf } from '../../../../member/pipeline/graph/walk.ts';
import { FromNode } from '../../../../member/pipeline/nodes/from.ts';
import { writtenBy } from '../../../../member/pipeline/task-data.ts';
import { fitsSeveral, type CompiledTask } from './read-task.ts';
import { idOf, isScript, withFindings, type CheckedFile, type FileFinding } from './source-file.ts';

/** The nodes whose result changes if each point comes several times. */
const countsCopies = new Set([
  'sum',
  'count',
  'cumulativeSum',
  'state_count',
  'movingAverage',
  'difference',
  'elapsed',
]);

/** Returns a function that adds the findings to a task's file. Thousands of tasks are indexed only once. */
export function writtenBackTraps(compiled: readonly (CompiledTask | undefined)[]): (file: CheckedFile) => CheckedFile {
  const tasks = compiled.filter((task) => task !== undefined);
  const byId = new Map(tasks.map((task) => [task.id, task]));
  // Most tasks write to the same few places, and only the first writer is named.
  const outputs = new Map<string, Output>();
  for (const writer of tasks.filter(({ isEnabled, members }) => isEnabled && fitsSeveral(members)))
    for (const { db, rp, name } of writtenBy(writer)) {
      const key = JSON.stringify([db, rp, name]);
      if (!outputs.has(key)) outputs.set(key, { db, rp, name, writer });
    }
  const all = [...outputs.values()];
  return (file) => withTraps(file, byId.get(idOf(file.path)), all);
}

type Output = Pick<ReturnType<typeof writtenBy>[number], 'db' | 'rp' | 'name'> & { readonly writer: CompiledTask };

function withTraps(file: CheckedFile, reader: CompiledTask | undefined, outputs: readonly Output[]): CheckedFile {
  // A script and the file beside it are one task.
  if (reader === undefined || (!isScript(file) && file.definition?.body['template-id'] === '')) return file;
  const { nodes, places } = reader.definition;
  const findings = nodes.flatMap((node): readonly FileFinding[] => {
    if (!(node instanceof FromNode)) return [];
    const writer = writerFor(node, reader.dbrps, outputs);
    if (writer === undefined) return [];
    const counter = nodes.find((one) => countsCopies.has(one.kind) && ancestorsOf([one]).has(node));
    const message =
      `Every member writes the points of the task ${writer.id} to InfluxDB, so ${reader.id} gets each point once for every member` +
      `${counter === undefined ? '' : `, and the result of ${counter.name} is wrong`}. ` +
      'Read these points with a batch query, or pass them on with kapacitorLoopback().';
    const place = isScript(file) ? places.get(node.name) : undefined;
    const from = place === undefined ? 0 : offsetOf(file.text, place.line, place.char);
    const to = place === undefined ? 0 : from + node.kind.length;
    const finding = {
      severity: counter === undefined ? 'note' : 'warning',
      rule: 'written-back',
      from,
      to,
      message,
    } as const;
    return [finding];
  });
  return withFindings(file, findings);
}

const fits = (wanted: string, name: string): boolean => wanted === '' || wanted === name;

function writerFor(from: FromNode, dbrps: readonly Dbrp[], outputs: readonly Output[]): CompiledTask | undefined {
  const read = dbrps.filter(({ db, rp }) => fits(from.database, db) && fits(from.retentionPolicy, rp));
  return outputs.find(
    (one) => fits(from.measurement, one.name) && read.some(({ db, rp }) => db === one.db && rp === one.rp),
  )?.writer;
}

/** Every member writes its own copy of a task's points. InfluxDB stores them as one, but sends each copy to its subscribers. */
import { later } from '../../pipeline/check/finding.ts';
import { offsetOf } from '../../pipeline/check/script-text.ts';
import type { Dbrp } from '../../pipeline/definition.ts';
import { ancestorsOf } from '../../pipeline/graph/walk.ts';
import { FromNode } from '../../pipeline/nodes/from.ts';
import { writtenBy } from '../../pipeline/task-data.ts';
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

export function withWrittenBackTraps(file: CheckedFile, tasks: readonly CompiledTask[]): CheckedFile {
  const reader = tasks.find(({ id }) => id === idOf(file.path));
  // A script and the file beside it are one task.
  if (reader === undefined || (!isScript(file) && file.definition?.body['template-id'] === '')) return file;
  const { nodes, places } = reader.definition;
  const findings = nodes.flatMap((node): readonly FileFinding[] => {
    if (!(node instanceof FromNode)) return [];
    const writer = tasks.find((task) => task.isEnabled && fitsSeveral(task.members) && feeds(task, node, reader.dbrps));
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
    return [reader.standIns.length + writer.standIns.length === 0 ? finding : later(finding)];
  });
  return withFindings(file, findings);
}

const fits = (wanted: string, name: string): boolean => wanted === '' || wanted === name;

function feeds(writer: CompiledTask, from: FromNode, dbrps: readonly Dbrp[]): boolean {
  const read = dbrps.filter(({ db, rp }) => fits(from.database, db) && fits(from.retentionPolicy, rp));
  return writtenBy(writer).some(
    (one) => fits(from.measurement, one.name) && read.some(({ db, rp }) => db === one.db && rp === one.rp),
  );
}

/**
 * Explains why a task produces no output. It runs the script on recent data to find the first node that
 * emits nothing. The likely cause is inferred from that node's input, its error and its position in the script.
 */
import type { RecentWrite } from '../../../../electron/contract/requests.ts';
import { errorParts } from '../../../../member/base/error-words.ts';
import type { PreviewNode, PreviewPoint, PreviewShown } from '../../../../member/authoring/preview/outcome.ts';
import type { Var } from '../../../../member/tick/evaluate/vars.ts';
import type { LambdaNode, Node } from '../../../../member/tick/syntax/node.ts';
import { formatExpression } from '../../../../member/tick/syntax/printer.ts';
import type { Dbrp } from '../../../shared/api/tasks.ts';
import { namesIn, type DataNames } from '../../../../member/pipeline/editing/data-names.ts';
import { ScriptNodes } from '../editor/script-nodes.ts';

export interface SilentTask {
  readonly script: string;
  readonly vars: ReadonlyMap<string, Var>;
  readonly dbrps: readonly Dbrp[];
  /** The result of running the script on `writes`. */
  readonly outcome: PreviewShown;
  readonly writes: readonly RecentWrite[];
}

export interface Silence {
  /** The node's unique name in the pipeline, such as `from1`. */
  readonly node: string;
  /**
   * The node's type as written in the script, such as `alert`. The UI shows it in front of `text`: "alert has not
   * fired".
   */
  readonly title: string;
  readonly text: string;
  /** True if the task works correctly and simply had no reason to raise an alert. */
  readonly isFine: boolean;
}

type Reason = Pick<Silence, 'text' | 'isFine'>;

const quiet = (cause: string): Reason => ({ text: `has not fired: ${cause}`, isFine: true });

/** Explains why a task produces nothing. Null if it does produce output, or if it is a batch task. */
export function whySilent(task: SilentTask): Silence | null {
  const { outcome } = task;
  if (outcome.type === 'batch' || isProductive(outcome)) return null;
  const node = outcome.nodes.find((each, index) => isSilent(each, index === 0));
  // A run that ended early says nothing about the data that it has not seen.
  const isUnfinished = outcome.notes.some(({ kind }) => kind !== 'input' || node?.kind === 'stream');
  if (node === undefined || (isUnfinished && node.errors === 0)) return null;
  const title = node.kind.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
  const reason = new Reasons(task, node).find();
  return { node: node.name, title, ...(typeof reason === 'string' ? { text: reason, isFine: false } : reason) };
}

function isProductive({ nodes, alerts }: PreviewShown): boolean {
  if (nodes.some(({ kind }) => kind === 'alert')) return alerts.length > 0;
  return nodes.some(
    ({ name, stats }) => !nodes.some(({ parents }) => parents.includes(name)) && (stats['collected'] ?? 0) > 0,
  );
}

function isSilent({ kind, emitted, stats }: PreviewNode, isSource: boolean): boolean {
  if (isSource) return emitted === 0;
  const isReached = (stats['collected'] ?? 0) > 0;
  return isReached && (emitted === 0 || kind === 'alert');
}

class Reasons {
  private readonly task: SilentTask;
  private readonly node: PreviewNode;
  private readonly script: ScriptNodes;
  private readonly names: DataNames;
  /** The first points that reach the node. */
  private readonly points: readonly PreviewPoint[];
  /** Whether more points reach the node than `points` holds. */
  private readonly hasMore: boolean;

  constructor(task: SilentTask, node: PreviewNode) {
    this.task = task;
    this.node = node;
    this.script = new ScriptNodes(task.script, task.vars);
    this.names = namesIn(task.writes);
    const parents = task.outcome.nodes.filter(({ name }) => node.parents.includes(name));
    this.points = parents.flatMap(({ points, batches }) => [...points, ...batches.flatMap((batch) => batch.points)]);
    this.hasMore = parents.some(({ cutPoints }) => cutPoints > 0);
  }

  /** A plain text describes a fault. */
  find(): Reason | string {
    const { kind, name } = this.node;
    if (kind === 'stream') return this.source();
    if (kind === 'from') return this.from();
    if (kind === 'window') return this.window();
    if (kind === 'alert') return this.alert();
    if (kind === 'join') return 'finds no points with the same time and tags in all its inputs.';
    return this.failure() ?? this.condition(this.script.lambdas(name, null)) ?? 'lets nothing through.';
  }

  private source(): string {
    const { writes, dbrps } = this.task;
    if (writes.length === 0)
      return 'gets no data: nothing has been written recently. Start the generator, or look at the subscriptions.';
    const isRead = writes.some(({ db, rp }) => dbrps.some((each) => each.db === db && each.rp === rp));
    const [written] = writes;
    if (!isRead && written !== undefined)
      return `gets no data: the task reads ${placesText(dbrps)}, but the data is in ${placesText([written])}.`;
    return this.measurement() ?? 'gets no data that the task reads.';
  }

  /**
   * Explains the lack of output if the script selects a measurement that is not in the data. In that case even the
   * `stream` node has no output, because it forwards only measurements that a `from` node selects.
   */
  private measurement(): string | null {
    const known = this.names.measurements.map(({ name }) => name);
    const wanted = this.task.outcome.nodes.flatMap(({ name }) => this.script.texts(name, 'measurement'));
    const missing = wanted.find((name) => !known.includes(name));
    return missing === undefined
      ? null
      : `lets nothing through: no data has the measurement ${missing}. ${hint(missing, known)}`;
  }

  private from(): Reason | string {
    const { name } = this.node;
    const { databases, retentionPolicies } = this.names;
    const [database] = this.script.texts(name, 'database');
    if (database !== undefined && !databases.includes(database))
      return `lets nothing through: it selects the database ${database}, but the data is in ${databases.join(', ')}.`;
    const [policy] = this.script.texts(name, 'retentionPolicy');
    if (policy !== undefined && !retentionPolicies.includes(policy))
      return `lets nothing through: it selects the retention policy ${policy}, but the data is in ${retentionPolicies.join(', ')}.`;
    const conditions = this.script.lambdas(name, 'where');
    return this.measurement() ?? this.failure() ?? this.condition(conditions) ?? 'lets nothing through.';
  }

  private window(): string {
    const { name } = this.node;
    const { call, properties = [] } = this.script.get(name) ?? {};
    const lengths = properties.flatMap(({ name: property, args: [length] }) =>
      length?.kind === 'duration' ? [`${property} ${length.literal}`] : [],
    );
    const described = call === undefined || lengths.length === 0 ? '' : ` (${lengths.join(', ')})`;
    return `is still collecting: the data covers less time than the window${described}.`;
  }

  private alert(): Reason | string {
    const { name, stats } = this.node;
    if ((stats['alerts_triggered'] ?? 0) > 0)
      return 'notifies nobody: it has no topic and no handler. Add .topic(), for example.';
    const conditions = ['crit', 'warn', 'info'].flatMap((level) => this.script.lambdas(name, level));
    const call = this.script.get(name)?.call.name;
    if (conditions.length === 0 && call === 'deadman') return quiet('data has kept arriving.');
    if (conditions.length === 0 && call !== undefined)
      return 'never fires: it has no condition. Add .crit(), .warn() or .info().';
    return this.failure() ?? this.condition(conditions) ?? quiet('its conditions were never true.');
  }

  /** Explains the node's last error. */
  private failure(): string | null {
    const { lastError, missing } = this.node;
    if (lastError === null) return null;
    if (missing !== undefined) {
      if (this.points.some(({ tags, fields }) => [...Object.values(tags), ...Object.values(fields)].includes(missing)))
        return `fails: "${missing}" in double quotes is a field or tag. For text, write '${missing}'.`;
      return `fails: no point has a field or tag ${missing}. ${hint(missing, this.columns())}`;
    }
    const [left, right] = errorParts('mismatched-operands', lastError);
    if (left !== undefined && right !== undefined)
      return `fails: it compares a value of type ${left} with one of type ${right}. Convert one of them, for example with ${left}().`;
    const [call, type] = errorParts('wrong-field-type', lastError);
    if (call !== undefined) return `fails: ${call} can't work with a field of type ${type ?? ''}.`;
    return `fails: ${lastError}`;
  }

  /** Explains why none of these conditions was ever true. */
  private condition(lambdas: readonly LambdaNode[]): Reason | string | null {
    const [lambda] = lambdas;
    if (lambda?.expression === undefined) return null;
    const columns = this.columns();
    const parts = partsOf(lambda.expression);
    const names = parts.flatMap((part) => (part.kind === 'reference' ? [part.name] : []));
    const quoted = parts.flatMap((part) =>
      part.kind === 'string' && columns.includes(part.value) ? [part.value] : [],
    );
    const [text] = quoted;
    const remedy = `To refer to a field or tag, write "${text ?? ''}".`;
    if (text !== undefined && names.length === 0)
      return `${this.node.kind === 'alert' ? 'never fires' : 'lets nothing through'}: '${text}' in single quotes is a string. ${remedy}`;
    const seen = [...new Set(names)].flatMap((name) => this.seen(name) ?? []);
    const scope = this.hasMore && seen.length > 0 ? `In the first ${this.points.length} points, ` : '';
    const cause = `${formatExpression(lambda)} was never true. ${scope}${seen.join(' ')}`.trim();
    return this.node.kind === 'alert' ? quiet(cause) : `lets nothing through: ${cause}`;
  }

  private columns(): readonly string[] {
    return [...new Set(this.points.flatMap(({ tags, fields }) => [...Object.keys(fields), ...Object.keys(tags)]))];
  }

  /** Describes the values of a field or tag in one sentence. */
  private seen(name: string): string | null {
    const values = this.points.flatMap(({ tags, fields }) => fields[name] ?? tags[name] ?? []);
    const numbers = values.flatMap((value) =>
      typeof value === 'number' || typeof value === 'bigint' ? [Number(value)] : [],
    );
    if (numbers.length > 0)
      return `${name} was between ${short(Math.min(...numbers))} and ${short(Math.max(...numbers))}.`;
    const texts = [...new Set(values.map(String))].slice(0, 3);
    return texts.length === 0 ? null : `${name} was ${texts.join(', ')}.`;
  }
}

function placesText(places: readonly Dbrp[]): string {
  return places.map(({ db, rp }) => `${db}.${rp}`).join(', ');
}

function short(value: number): string {
  return String(Number(value.toPrecision(4)));
}

function partsOf(node: Node): readonly Node[] {
  if (node.kind === 'binary') return [...partsOf(node.left), ...partsOf(node.right)];
  if (node.kind === 'unary') return partsOf(node.operand);
  return node.kind === 'call' ? node.args.flatMap(partsOf) : [node];
}

/** Suggests the closest match, or lists all known words if none is close. */
function hint(wrong: string, known: readonly string[]): string {
  const [best] = known.map((word) => ({ word, far: distance(wrong, word) })).toSorted((a, b) => a.far - b.far);
  if (best === undefined) return '';
  if (best.far <= 2 || best.word.includes(wrong) || wrong.includes(best.word)) return `Did you mean ${best.word}?`;
  return `Available: ${known.slice(0, 5).join(', ')}.`;
}

/** The edit distance: how many letters must be changed, added or removed. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (const [i, letter] of a.split('').entries()) {
    const next = [i + 1];
    for (let j = 0; j < b.length; j++) {
      const change = (row[j] ?? 0) + (letter === b[j] ? 0 : 1);
      next.push(Math.min(change, (row[j + 1] ?? 0) + 1, (next[j] ?? 0) + 1));
    }
    row = next;
  }
  return row.at(-1) ?? 0;
}

import { compileTemplate, renderTemplate } from '../../../template/template.ts';
import type { Template } from '../../../template/template.ts';
import { stringMap } from '../../../template/value.ts';
import { ok } from '../../../base/errors/result.ts';
import type { Result } from '../../../base/errors/result.ts';
import type { TagSet } from '../../../influx/tag-table.ts';
import type { ObjectDefinition } from '../../../tick/evaluate/describe.ts';
import { goTypeOf } from '../../../tick/evaluate/value.ts';
import type { ScriptValue } from '../../../tick/evaluate/value.ts';
import type { Cell } from '../../../tick/lambda/column.ts';
import { goTypeOfCell } from '../../../tick/lambda/functions/refusal.ts';
import { PartBatch } from '../../engine/batch.ts';
import type { Batch } from '../../engine/batch.ts';
import type { Group } from '../../engine/groups.ts';
import { Machine, type Barrier, type MachineContext } from '../../engine/machine.ts';
import { Retagger } from '../../engine/retagger.ts';
import { tagsAt, withField } from '../../engine/rows.ts';
import type { Rows, RowSelection } from '../../engine/rows.ts';
import { adding, chainMethod, nodeDefinition } from '../../graph/chain-node.ts';
import { PipelineNode } from '../../graph/node.ts';
import { entryOf, listOf, textField } from '../../graph/own-field.ts';
import { cellOf } from '../../graph/script-values.ts';
import type { SideloadFiles, SideloadSource } from '../../ports/node-ports.ts';
import { defaultsOf } from '../default.ts';
import type { Default } from '../default.ts';
import { converted, goTypeOfLoaded } from './convert.ts';
import { lookUp } from './lookup.ts';

const sideloadDefinition: ObjectDefinition<SideloadNode> = nodeDefinition({
  goType: '*pipeline.SideloadNode',
  help: {
    source: [
      'A folder as a file:// URL, or an http(s) URL or an [[httppost]] endpoint that returns a JSON object of the files.',
      ".source('file:///etc/kapacitor/hosts')",
    ],
    order: [
      'The files to search, in order. Their paths may contain tags.',
      ".order('host/{{ .host }}.yml', 'default.yml')",
    ],
    field: ['Adds a field from the files. The second value is used if no file has it.', ".field('limit', 90.0)"],
    tag: ['Adds a tag from the files. The second value is used if no file has it.', ".tag('owner', 'nobody')"],
  },
  properties: {
    source: textField('source'),
    order: listOf('string', 'order'),
    field: entryOf('any', 'fields'),
    tag: entryOf('string', 'tags'),
  },
});

/** `sideload`: adds fields and tags from files. Each point's tags determine which files are used. */
export class SideloadNode extends PipelineNode {
  readonly definition = sideloadDefinition;
  readonly kind = 'sideload';
  source = '';
  order: readonly string[] = [];
  readonly fields = new Map<string, ScriptValue>();
  readonly tags = new Map<string, string>();

  /**
   * Rejects default values of unsupported types. Kapacitor 1.5.4 accepts them, and creates fields that nothing can
   * read.
   */
  override validate(): string | undefined {
    for (const [name, value] of this.fields) {
      if (cellOf(value) !== undefined) continue;
      return `unsupported type ${goTypeOf(value)} for field "${name}", field default values must be float,int,string,bool or duration`;
    }
    return undefined;
  }

  override createMachine(context: MachineContext): Result<Machine, string> {
    const templates: OrderTemplate[] = [];
    for (const text of this.order) {
      const template = compileTemplate(text, { name: 'order', html: false });
      if (!template.ok) return template;
      templates.push({ text, template: template.value });
    }
    return ok(new SideloadMachine(context, this, templates));
  }
}

interface OrderTemplate {
  readonly text: string;
  readonly template: Template;
}

type Problem = readonly [message: string, error: string, ...fields: readonly (readonly [string, string])[]];

/** The values loaded for one tag set. All points with those tags share them. */
interface Loaded {
  /**
   * The loaded values, in the same order as the node's fields. Undefined if a path template in `.order()` failed to
   * render for these tags.
   */
  readonly values: readonly Cell[] | undefined;
  readonly tags: TagSet;
  /**
   * Problems that occurred while loading. They are cached too, so that they are reported for every point with these
   * tags.
   */
  readonly problems: readonly Problem[];
}

class SideloadMachine extends Machine<SideloadNode> {
  private readonly templates: readonly OrderTemplate[];
  private readonly fields = defaultsOf(this.node.fields);
  private readonly tags = [...this.node.tags].map(([name, value]): Default => ({ name, type: 'string', value }));
  private readonly retagger = new Retagger(this.context.groups);
  private source: SideloadSource | undefined;
  private files: SideloadFiles = new Map();
  private sweeps = 0;
  private loaded = new WeakMap<TagSet, Loaded>();
  /** What arrived before the first values did. With the defaults in their place, it could raise false alerts. */
  private held: (() => void)[] | undefined;
  private heldRows = 0;

  constructor(context: MachineContext, node: SideloadNode, templates: readonly OrderTemplate[]) {
    super(context, node);
    this.templates = templates;
  }

  override start(): Result<void, string> {
    const opened = this.context.environment.sideload.open(this.node.source, (outcome) =>
      this.context.outside(() => this.release(outcome)),
    );
    if (!opened.ok) return opened;
    this.source = opened.value;
    if (this.source.files() === undefined) this.held = [];
    return ok(undefined);
  }

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    const part = { rows, selected: this.held === undefined ? selected : selected.slice(0, count), count };
    this.whenLoaded(count, () => this.emitParts(this.sideloaded(part, true)));
  }

  /** Only the points' tags change, not the batch's own tags. */
  override onBatch(batch: Batch): void {
    const given = batch.parts();
    this.whenLoaded(1, () => {
      const parts = given.flatMap((part) => this.sideloaded(part, false));
      this.emitBatch(new PartBatch(batch.header, parts));
    });
  }

  override onBarrier(barrier: Barrier): void {
    this.whenLoaded(0, () => this.emitBarrier(barrier));
  }

  override onDeleteGroup(group: Group): void {
    this.whenLoaded(0, () => this.emitDeleteGroup(group));
  }

  override backlog(): number {
    return this.heldRows;
  }

  override isFinishing(): boolean {
    return (this.held?.length ?? 0) > 0;
  }

  override close(): void {
    this.source?.close();
  }

  private whenLoaded(rows: number, work: () => void): void {
    if (this.held === undefined) return work();
    this.held.push(work);
    this.heldRows += rows;
  }

  private release(outcome: Result<void, string>): void {
    const { held = [] } = this;
    this.held = undefined;
    this.heldRows = 0;
    if (outcome.ok) for (const work of held) work();
    else this.context.fail(outcome.error);
  }

  /**
   * Adds the loaded values to the points. Points whose values could not be loaded pass through unchanged. To keep the
   * points in order, the result has one part for each consecutive run of changed or unchanged points.
   */
  private sideloaded(part: RowSelection, isStream: boolean): readonly RowSelection[] {
    const { rows, selected, count } = part;
    this.refresh();
    const found: Loaded[] = [];
    for (let i = 0; i < count; i++) {
      const loaded = this.loadedFor(tagsAt(rows, selected[i] ?? 0));
      for (const problem of loaded.problems) this.report(...problem);
      found.push(loaded);
    }
    if (found.every(({ values }) => values !== undefined)) return [this.withValues(part, found, isStream)];
    const parts: RowSelection[] = [];
    for (let start = 0, end = 0; start < count; start = end) {
      const hasValues = found[start]?.values !== undefined;
      while (end < count && (found[end]?.values !== undefined) === hasValues) end++;
      const run = { rows, selected: selected.slice(start, end), count: end - start };
      parts.push(hasValues ? this.withValues(run, found.slice(start, end), isStream) : run);
    }
    return parts;
  }

  private withValues(part: RowSelection, found: readonly Loaded[], isStream: boolean): RowSelection {
    const { selected, count } = part;
    let { rows } = part;
    for (const [index, { name, type }] of this.fields.entries()) {
      const filler = type === 'string' ? '' : type === 'bool' ? false : 0;
      const cells = new Array<Cell>(rows.length).fill(filler);
      for (let i = 0; i < count; i++) cells[selected[i] ?? 0] = found[i]?.values?.[index] ?? filler;
      rows = withField(rows, name, { type, values: isNumeric(cells) ? Float64Array.from(cells) : cells });
    }
    if (this.tags.length > 0)
      rows = this.retagger.mapped(rows, selected, count, isStream, (old) => this.loadedFor(old).tags);
    return { rows, selected, count };
  }

  /** Clears the cache of loaded values (one entry per tag set) after a reload of the files, or a sweep. */
  private refresh(): void {
    const files = this.source?.files();
    const { sweeps } = this.context.groups;
    if (files === undefined || (files === this.files && sweeps === this.sweeps)) return;
    this.sweeps = sweeps;
    this.files = files;
    this.loaded = new WeakMap();
  }

  private loadedFor(tags: TagSet): Loaded {
    let loaded = this.loaded.get(tags);
    if (loaded === undefined) {
      loaded = this.load(tags);
      this.loaded.set(tags, loaded);
    }
    return loaded;
  }

  private load(tags: TagSet): Loaded {
    const record = tags.toRecord();
    const order: string[] = [];
    for (const { text, template } of this.templates) {
      const path = renderTemplate(template, stringMap(record));
      if (!path.ok) {
        const problem: Problem = ['failed to evaluate order template', path.error, ['order', text]];
        return { values: undefined, tags, problems: [problem] };
      }
      order.push(path.value);
    }
    const problems: Problem[] = [];
    const values = this.fields.map((field) => this.valueFor(field, order, problems));
    if (this.tags.length === 0) return { values, tags, problems };
    const added = this.tags.map((tag) => [tag.name, String(this.valueFor(tag, order, problems))] as const);
    return { values, tags: this.retagger.with(tags, added), problems };
  }

  private valueFor(wanted: Default, order: readonly string[], problems: Problem[]): Cell {
    const value = lookUp(this.files, order, wanted.name);
    if (value === null) return wanted.value;
    const made = converted(value, wanted.type);
    if (made.ok) return made.value;
    problems.push([
      'failed to load key',
      made.error,
      ['key', wanted.name],
      ['expected', goTypeOfCell(wanted.type)],
      ['got', goTypeOfLoaded(value)],
    ]);
    return wanted.value;
  }
}

function isNumeric(cells: readonly Cell[]): cells is readonly number[] {
  return cells.every((cell) => typeof cell === 'number');
}

export const sideloadModule = chainMethod('sideload', adding(SideloadNode), [
  'Adds fields and tags from files, for example a threshold for each host.',
  "|sideload()\n    .source('file:///etc/kapacitor/hosts')\n    .order('{{ .host }}.yml')\n    .field('limit', 90.0)",
]);

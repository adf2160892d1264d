/** Shows the points that each node emits, one node at a time. */
import { useState, type ReactElement } from 'react';
import type { PreviewNode, PreviewPoint } from '../../../../member/authoring/preview/outcome.ts';
import { clock, figure } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { Time } from '../../../shared/text/time.tsx';
import { msOf } from '../../../shared/try/try-chart.ts';
import { valueText } from '../../../shared/try/try-words.ts';

const withMs = (at: number): string => clock(at, 3);

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView?.({ block: 'nearest' });
}

export function TryPoints({
  nodes,
  node,
}: {
  readonly nodes: readonly PreviewNode[];
  readonly node: string | null;
}): ReactElement {
  // The user's selection applies only until the `node` prop changes. `after` holds the prop's value at the time of the
  // selection.
  const [picked, setPicked] = useState<{ readonly name: string; readonly after: string | null } | null>(null);
  const find = (name: string | null): PreviewNode | undefined => nodes.find((each) => each.name === name);
  const chosen =
    find(picked?.after === node ? picked.name : null) ??
    find(node) ??
    nodes.find(({ kind }) => kind === 'query') ??
    nodes.findLast(({ emitted }) => emitted > 0) ??
    nodes[0];
  return (
    <div className="flex min-h-0 flex-1 border-t border-line-1 text-xs">
      <div role="group" aria-label="Nodes" className="w-[168px] shrink-0 overflow-y-auto border-r border-line-1 py-1">
        {nodes.map(({ name, emitted, provides }) => (
          <button
            key={name}
            ref={name === chosen?.name ? reveal : null}
            type="button"
            aria-pressed={name === chosen?.name}
            onClick={() => setPicked({ name, after: node })}
            className={classes(
              'flex h-7 w-full items-center gap-2 px-3 text-start hover:bg-hover',
              name === chosen?.name ? 'bg-focus-soft text-ink-1' : 'text-ink-2',
            )}
          >
            <span className="mono min-w-0 flex-1 overflow-hidden text-ellipsis">{name}</span>
            {provides !== 'none' && <span className="num text-ink-3">{figure(emitted)}</span>}
          </button>
        ))}
      </div>
      {chosen !== undefined && <NodePoints of={chosen} />}
    </div>
  );
}

interface Row {
  readonly point: PreviewPoint;
  /** The batch's timestamp. Null in a stream. */
  readonly batchAt: number | null;
}

function NodePoints({ of: node }: { readonly of: PreviewNode }): ReactElement {
  const rows: readonly Row[] = [
    ...node.points.map((point) => ({ point, batchAt: null })),
    ...node.batches.flatMap(({ points, timeNs }) => points.map((point) => ({ point, batchAt: msOf(timeNs) }))),
  ];
  const tags = namesIn(rows.map(({ point }) => point.tags));
  const fields = namesIn(rows.map(({ point }) => point.fields));
  const hasBatches = node.batches.length > 0;
  const head = 'sticky top-0 bg-canvas px-2.5 py-1 text-start font-medium whitespace-nowrap text-ink-3';
  if (rows.length === 0)
    return (
      <p className="m-auto px-5 text-ink-2">{`${node.name} did not pass on any points${node.lastError === null ? '.' : `: ${node.lastError}`}`}</p>
    );
  return (
    // A scrollable area must be focusable, so that it can be scrolled with the keyboard.
    <div tabIndex={0} role="region" aria-label={`Points of ${node.name}`} className="min-w-0 flex-1 overflow-auto">
      <table className="num">
        <thead>
          <tr>
            {hasBatches && <th className={head}>Batch</th>}
            {['Time', ...tags, ...fields].map((name) => (
              <th key={name} className={head}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ point, batchAt }, index) => (
            // Two points may have the same timestamp and group, so the key also needs the index.
            <tr key={`${point.timeNs} ${point.group} ${index}`} className="border-t border-line-1">
              {batchAt !== null && <td className="px-2.5 py-1 text-ink-3">{clock(batchAt)}</td>}
              <td className="px-2.5 py-1 whitespace-nowrap">
                <Time at={msOf(point.timeNs)} format={withMs} className="text-ink-2" />
              </td>
              {tags.map((name) => (
                <td key={name} className="px-2.5 py-1 whitespace-nowrap text-ink-2">
                  {point.tags[name]}
                </td>
              ))}
              {fields.map((name) => (
                <td key={name} className="px-2.5 py-1 whitespace-nowrap">
                  {valueText(point.fields[name])}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {node.cutPoints > 0 && <p className="px-2.5 py-1.5 text-ink-3">{figure(node.cutPoints)} more not shown.</p>}
    </div>
  );
}

function namesIn(records: readonly Readonly<Record<string, unknown>>[]): readonly string[] {
  return [...new Set(records.flatMap((record) => Object.keys(record)))];
}

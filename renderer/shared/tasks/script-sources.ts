/** What the `from` nodes of a script read. */
import { definePipeline } from '../../../member/pipeline/define.ts';
import { FromNode } from '../../../member/pipeline/nodes/from.ts';
import type { Dbrp, ListedTask } from '../api/tasks.ts';
import { varsOf } from '../tickscript/script-vars.ts';

type Script = Pick<ListedTask, 'script' | 'vars'>;

function fromNodes({ script, vars }: Script): readonly FromNode[] {
  const defined = definePipeline(script, { vars: varsOf(vars) });
  return defined.ok ? defined.value.nodes.filter((node) => node instanceof FromNode) : [];
}

const fits = ({ database, retentionPolicy }: FromNode, { db, rp }: Dbrp): boolean =>
  ['', db].includes(database) && ['', rp].includes(retentionPolicy);

/** A task's databases, with those that its script names and would otherwise never get a point from. */
export function followedDbrps(task: Script, had: readonly Dbrp[]): readonly Dbrp[] {
  const nodes = fromNodes(task);
  const all = [...had];
  for (const node of nodes)
    if (node.database !== '' && !all.some((place) => fits(node, place)))
      all.push({ db: node.database, rp: node.retentionPolicy || 'autogen' });
  return all.length === had.length ? had : all.filter((place) => nodes.some((node) => fits(node, place)));
}

export function readerOf(task: Script & Pick<ListedTask, 'dbrps'>): (place: Dbrp, measurement: string) => boolean {
  const nodes = fromNodes(task);
  return (place, measurement) =>
    task.dbrps.some(({ db, rp }) => db === place.db && rp === place.rp) &&
    nodes.some((node) => fits(node, place) && ['', measurement].includes(node.measurement));
}

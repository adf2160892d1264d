/** The live counts shown at the end of script lines. */
import { figure, percent } from '../../state/selectors/words.ts';
import type { ScriptNodes } from './editor/script-nodes.ts';
import type { LineNote } from '../../ui/editor/line-notes.ts';
import type { Pipeline, PipelineNode } from './pipeline-figures.ts';

const levels = [
  ['.info(', 'infos_triggered'],
  ['.warn(', 'warns_triggered'],
  ['.crit(', 'crits_triggered'],
] as const;

/**
 * The count to show on each script line. Empty if the script's nodes differ from the running task's, because the counts
 * would be misleading.
 */
export function lineFigures(
  { nodes }: Pipeline,
  nodesOfScript: ScriptNodes,
  script: string,
): ReadonlyMap<number, LineNote> {
  const notes = new Map<number, LineNote>();
  if (!nodes.every(({ name }) => nodesOfScript.names.includes(name))) return notes;
  const text = script.split('\n');
  for (const node of nodes) {
    const [first, ...others] = nodesOfScript.linesOf(node.name);
    if (first === undefined || Object.keys(node.stats).length <= 1) continue;
    // A line with several nodes shows the last node's count.
    notes.set(first, noteOf(node));
    for (const line of others) {
      const level = levels.find(([call]) => text[line - 1]?.trimStart().startsWith(call));
      const count = level === undefined ? undefined : node.stats[level[1]];
      if (count !== undefined) notes.set(line, { figure: figure(count), text: count === 1 ? 'event' : 'events' });
    }
  }
  return notes;
}

function noteOf({ title, stats, passed }: PipelineNode): LineNote {
  const { errors = 0, collected = 0, alerts_triggered: alerts } = stats;
  if (errors > 0) return { figure: figure(errors), text: errors === 1 ? 'error' : 'errors', tone: 'bad' };
  if (alerts !== undefined) return { figure: figure(alerts), text: alerts === 1 ? 'event' : 'events' };
  if (title === 'stream') return { figure: figure(passed), text: 'in' };
  if (title === 'window' || title === 'query') return { figure: figure(passed), text: 'batches' };
  if ((title === 'from' || title === 'where') && collected > 0)
    return { figure: figure(passed), text: `out, ${percent(passed / collected)}` };
  return { figure: figure(passed > 0 ? passed : collected), text: 'points' };
}

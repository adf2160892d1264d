/** The counts at the end of a script's lines: what each node passes on. */
import type { RuleView, ViewStep } from '../../../member/base/rules/rule-view.ts';
import { figure } from '../../state/selectors/words.ts';
import type { LineNote } from '../../ui/editor/line-notes.ts';
import type { ScriptNodes } from './editor/script-nodes.ts';
import { passedOn, type Pipeline } from './pipeline-figures.ts';

/** From the replay of the script on screen. */
export function replayFigures({ steps, stop }: RuleView): ReadonlyMap<number, LineNote> {
  const notes = new Map(steps.map((step) => [step.line, stepNote(step)]));

  // A line with several nodes shows the last one's note. The node at which the points stop comes first, and shows even a 0.
  const stopping = steps.find(({ node }) => node === stop?.node);
  if (stopping !== undefined) {
    const { line, title, passed, errors } = stopping;
    notes.set(line, { ...countNote(title, passed, errors), tone: 'warning' });
  }

  return notes;
}

function stepNote({ title, received, passed, errors }: ViewStep): LineNote {
  if (received === 0 && passed === 0) return { text: 'nothing in' };

  // A node that only sends or writes its points passes none on, so a 0 would look like a fault.
  const isSink = title !== 'alert' && passed === 0;
  return countNote(title, isSink ? null : passed, errors);
}

/** From a member's counters. Empty if the script's nodes differ from the running task's, because the counts would mislead. */
export function memberFigures({ nodes }: Pipeline, script: ScriptNodes): ReadonlyMap<number, LineNote> {
  const notes = new Map<number, LineNote>();
  if (!nodes.every(({ name }) => script.names.includes(name))) return notes;

  for (const node of nodes) {
    const [line] = script.linesOf(node.name);

    // Every node has an average time, even if the member has reported no counters for it.
    const hasCounters = Object.keys(node.stats).length > 1;
    if (line !== undefined && hasCounters)
      notes.set(line, countNote(node.title, passedOn(node), node.stats['errors'] ?? 0));
  }

  return notes;
}

/** `passed` is null for a node that has got points, and only sends or writes them. */
function countNote(title: string, passed: number | null, errors: number): LineNote {
  if (errors > 0) return { figure: figure(errors), text: errors === 1 ? 'error' : 'errors', tone: 'bad' };
  if (passed === null) return { text: '' };
  if (title === 'alert') return { figure: figure(passed), text: passed === 1 ? 'event' : 'events' };
  return { figure: figure(passed), text: 'out' };
}

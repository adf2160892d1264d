/** What a script's editor shows of its view: the counts, and the lines of the open step or of the one that stops. */
import { useMemo } from 'react';
import type { LineNote } from '../../../ui/editor/line-notes.ts';
import type { ScriptNodes } from '../editor/script-nodes.ts';
import { memberFigures, replayFigures } from '../line-figures.ts';
import type { MemberCounters } from '../use-pipeline.ts';
import type { ViewPaneState } from './use-view-pane.ts';

const noLines: readonly number[] = [];

/** `otherwise` are the lines to mark if no step is open, and the points stop nowhere. */
export function useLineMarks(
  { seen, trouble, step }: ViewPaneState,
  { live }: MemberCounters,
  script: ScriptNodes,
  otherwise = noLines,
) {
  // The counts come from the replay (`view`) if it has points, and otherwise from the running task.
  const view = trouble === null ? seen?.sight : undefined;
  const pipeline = live?.isRunning === true ? live.pipeline : undefined;

  const notes = useMemo(() => {
    if (view?.hasPoints === true) return replayFigures(view);
    return pipeline === undefined ? new Map<number, LineNote>() : memberFigures(pipeline, script);
  }, [view, pipeline, script]);

  const stoppingNode = view?.hasPoints === true ? view.stop?.node : undefined;
  const marked = useMemo(() => {
    if (step !== null) return script.linesOf(step);
    return stoppingNode === undefined ? otherwise : script.linesOf(stoppingNode).slice(0, 1);
  }, [step, stoppingNode, script, otherwise]);

  return { notes, marked };
}

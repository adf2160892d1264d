/** Works out which alerts a script can raise, so that a plan can tell which open ones it can no longer end. */
import type { IdPart } from '../../base/routes/outline.ts';
import type { PipelineDefinition } from '../definition.ts';
import { outlineOfDefinition } from '../outline/outline.ts';

/** Has the form of `AlertOutlet`. */
export function alertOutlets(
  task: string,
  definition: PipelineDefinition,
): readonly { topic: string; id: readonly IdPart[] }[] {
  return outlineOfDefinition(task, definition).alerts.flatMap(({ topic, handlers, id }) =>
    [...(topic === '' ? [] : [topic]), ...(handlers.length === 0 ? [] : [`main:${task}`])].map((one) => ({
      topic: one,
      id,
    })),
  );
}

/** The notes about loaded tasks and handlers that the API has switched off. No restart brings them back (rule D52). */
import { fewNames } from '../../base/text/few-names.ts';
import { topicHandlerName } from '../../health/tasks/unusable.ts';
import { finding, type Warning } from '../../health/warnings/warning.ts';
import { itemKinds, type LoadedItem } from '../../tasks/load/loaded-items.ts';

export interface OffItem extends LoadedItem {
  readonly edit: 'disabled' | 'deleted';
  /** Undefined if the last load has not found the file. */
  readonly path: string | undefined;
}

/** A member reports only so many warnings, so further items share one note. */
const mostSingleNotes = 5;

export function offNotes(items: readonly OffItem[]): readonly Warning[] {
  if (items.length <= mostSingleNotes) return items.map(singleNote);

  const rest = items.slice(mostSingleNotes - 1).map(nameOf);
  const summary = `${rest.length} more tasks or handlers from [load] stay disabled or deleted: ${fewNames(rest)}`;
  return [...items.slice(0, mostSingleNotes - 1).map(singleNote), note(rest, summary)];
}

function singleNote(item: OffItem): Warning {
  const { folder, edit, path = 'its file' } = item;
  const name = nameOf(item);
  const wayBack = `add an empty line to ${path} on each member, and reload them`;
  const ways = edit === 'disabled' ? `enable it, or ${wayBack}` : wayBack;

  return {
    ...note([name], `the ${itemKinds[folder]} ${name} stays ${edit}, although a [load] file defines it`),
    remedy: `To get it back, ${ways}. To retire it, remove that file.`,
  };
}

/** It raises no alert, and no count of warnings includes it. */
function note(subjects: readonly string[], summary: string): Warning {
  return { ...finding('loaded-but-off', subjects, summary), severity: 'none' };
}

function nameOf({ folder, topic, id }: LoadedItem): string {
  return folder === 'handlers' ? topicHandlerName(topic, id) : id;
}

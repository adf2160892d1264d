/** The name and the text with which a new scenario starts. This module has no side effects. */
import type { ScenarioSummary } from '../../../electron/contract/state.ts';

type Named = Pick<ScenarioSummary, 'name' | 'title'>;

/** Only the title changes, so that the comments and the layout of the original stay. */
export function copyOf(original: Named, text: string, all: readonly Named[]): { name: string; text: string } {
  const stem = `my-${original.name.replace(/^my-|-\d+$/g, '')}`;
  const nameAt = (number: number): string => (number === 1 ? stem : `${stem}-${number}`);
  let number = 1;
  const taken = new Set(all.map(({ name }) => name.toLowerCase()));
  while (taken.has(nameAt(number).toLowerCase())) number++;
  const title = `${original.title.replace(/ \(copy( \d+)?\)$/, '')} (copy${number === 1 ? '' : ` ${number}`})`;
  // A title may go on in indented lines.
  return {
    name: nameAt(number),
    text: text.replace(/^title:.*(\r?\n[ \t].*)*/m, () => `title: ${JSON.stringify(title)}`),
  };
}

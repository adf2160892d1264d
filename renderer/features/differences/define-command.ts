import type { DefinitionName } from '../../../electron/contract/connections.ts';
import type { LabMember } from '../../../electron/contract/state.ts';
import { kapacitorCommand } from '../../state/selectors/commands.ts';

/** The terminal command that applies this definition to a member, or deletes it from the member. */
export function defineCommand(
  member: LabMember | undefined,
  { kind, id, topic }: DefinitionName,
  isRemoved = false,
): string {
  const command = (...words: readonly string[]): string => kapacitorCommand(member, ...words);
  if (kind === 'handler')
    return isRemoved
      ? command('delete', 'topic-handlers', topic ?? '', id)
      : command('define-topic-handler', `${id}.yaml`);
  if (isRemoved) return command('delete', `${kind}s`, id);
  return command(kind === 'template' ? 'define-template' : 'define', id, '-tick', `${id}.tick`);
}

import type { Command } from './client/context.ts';
import { badArguments } from './client/failure.ts';

const stillValid =
  "InfluxDB's subscription tokens, the join secret, passwords and the keys of alert services stay valid. " +
  'To revoke them, see "If a backup leaks" in the manual.\n';

export const keyCommand: Command = {
  words: 'rotate',
  text: 'Replaces the keys that secure calls and gossip between members.',
  more: [
    'key rotate    Creates new keys and sends them to all members. The cluster keeps working meanwhile. ' +
      'The old keys are accepted until every member uses the new ones. First remove members you do not know.',
  ],
  choices: ['rotate'],
  async run(context, args) {
    if (args.length !== 1 || args[0] !== 'rotate')
      throw badArguments(`unknown subcommand ${JSON.stringify(args.join(' '))}: it must be rotate`);
    const waitingFor = (await context.connection.json('POST', '/cluster/keys'))['waiting-for'];
    context.out(rotatedText(Array.isArray(waitingFor) ? waitingFor.map(String) : []));
    context.out(stillValid);
  },
};

/** `waitingFor` contains the IDs of members that do not use the new keys yet. */
function rotatedText(waitingFor: readonly string[]): string {
  if (waitingFor.length === 0) return 'All members use the new keys. The old ones are no longer accepted.\n';
  return (
    `Created new keys. The old ones are accepted until these members have answered: ${waitingFor.join(', ')}. ` +
    'Start them, or remove them with kapacitorctl member remove.\n'
  );
}

import { parseScenario } from '../../lab/scenarios/scenario-file.ts';
import type { ScenarioPlayer } from '../../lab/scenarios/scenario-player.ts';
import type { CallGroup } from './call-group.ts';
import { valueOf } from '../host-failure.ts';

export function scenarioCalls(player: ScenarioPlayer): CallGroup<'scenario'> {
  return {
    'scenario.open': async ({ name, text }) => ({ name: valueOf(await player.library.open(name, text)) }),
    'scenario.check': async ({ text }) => {
      const read = parseScenario(text);
      return read.ok ? null : read.error;
    },
    'scenario.read': async ({ name }) => ({ text: valueOf(player.library.readText(name)) }),
    'scenario.handout': async ({ name }) => ({ html: valueOf(player.handout(name)) }),
    'scenario.forget': async ({ name }) => {
      valueOf(await player.library.forget(name));
      return null;
    },
    'scenario.start': async ({ name }) => {
      valueOf(player.start(valueOf(player.library.find(name))));
      return null;
    },
    'scenario.next': async () => {
      valueOf(player.give({ kind: 'next' }));
      return null;
    },
    'scenario.back': async () => {
      valueOf(player.give({ kind: 'back' }));
      return null;
    },
    'scenario.repeat': async () => {
      valueOf(player.give({ kind: 'repeat' }));
      return null;
    },
    'scenario.pause': async ({ paused }) => {
      valueOf(player.give({ kind: 'pause', paused }));
      return null;
    },
    'scenario.leave': async ({ heal }) => {
      valueOf(await player.leave({ heal }));
      return null;
    },
  };
}

/** The palette’s entries for scenarios and the chaos test. */
import { Clapperboard } from 'lucide-react';
import type { ScenarioRun } from '../../../electron/contract/state.ts';
import { goTo, session } from '../../shared/app/session.ts';
import type { Actions } from '../../shared/app/use-actions.tsx';
import { shippedLesson } from '../../shared/course/course-rows.ts';
import { startLesson } from '../../shared/course/start-lesson.ts';
import { showNotes } from '../../shared/lesson-player/notes-button.tsx';
import { scenarioCommand } from '../../state/selectors/commands.ts';
import { counted, duration } from '../../state/selectors/words.ts';
import type { PaletteEntry, PaletteSources } from './palette-entry.ts';

export function scenarioEntries({ host, actions, tabs }: PaletteSources): readonly PaletteEntry[] {
  if (host.scenario !== null) return playerEntries(host.scenario, actions);

  const lessons = host.scenarios.map((scenario): PaletteEntry => ({
    id: `scenario.${scenario.name}`,
    group: 'Scenarios',
    icon: Clapperboard,
    title: scenario.title,
    detail: `${counted(scenario.steps, 'step')}, ${duration(scenario.aboutMs)}`,
    command: scenarioCommand(scenario.name),
    run: () => {
      // A shipped lesson opens a lab that suits it. The user's own scenario runs in this lab as it is.
      const lesson = scenario.isOwn === true ? undefined : shippedLesson(scenario.name);
      if (lesson !== undefined) return void startLesson(tabs, lesson, session.getState().isPresenting);

      goTo('topology');
      void actions.startScenario(scenario.name);
    },
  }));

  const chaosTest: PaletteEntry = {
    id: 'stir',
    group: 'Scenarios',
    icon: Clapperboard,
    title: 'Chaos test',
    detail: 'random faults for a minute',
    command: 'kapacitor-lab chaos',
    run: () => void actions.stir(),
  };

  return [...lessons, chaosTest];
}

/**
 * Entries for the running scenario, with the same actions as the scenario player's buttons. Only one scenario can run
 * at a time.
 */
function playerEntries({ title, paused }: ScenarioRun, actions: Actions): readonly PaletteEntry[] {
  const entry = (id: string, name: string, run: () => void): PaletteEntry => ({
    id: `player.${id}`,
    group: 'Scenarios',
    icon: Clapperboard,
    title: name,
    detail: title,
    run,
  });
  return [
    entry('next', 'Next step', () => void actions.scenarioStep('scenario.next')),
    entry('back', 'Previous step', () => void actions.scenarioStep('scenario.back')),
    entry('repeat', 'Repeat step', () => void actions.scenarioStep('scenario.repeat')),
    entry('pause', paused ? 'Resume scenario' : 'Pause scenario', () => void actions.pauseScenario(!paused)),
    entry('notes', 'Open speaker notes', showNotes),
    entry('leave', 'Heal all faults and leave scenario', () => void actions.leaveScenario(true)),
  ];
}

/** Copies, reads and removes the user's own scenarios. A toast reports what fails. */
import { Trash2, X } from 'lucide-react';
import type { RequestInput, RequestName, RequestOutput } from '../../../electron/contract/requests.ts';
import type { ScenarioSummary } from '../../../electron/contract/state.ts';
import { useHost, useLab } from '../../shared/app/lab-context.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { copyOf } from './scenario-copy.ts';

export interface ScenarioFile {
  readonly name: string;
  readonly text: string;
}

interface OwnScenarios {
  /** These two resolve with null if they have failed. */
  readonly read: (scenario: ScenarioSummary) => Promise<ScenarioFile | null>;
  readonly copy: (scenario: ScenarioSummary) => Promise<ScenarioFile | null>;
  readonly remove: (scenario: ScenarioSummary) => Promise<void>;
}

export function useOwnScenarios(): OwnScenarios {
  const { bridge } = useLab();
  const all = useHost((host) => host.scenarios);
  async function ask<R extends RequestName>(
    name: R,
    input: RequestInput<R>,
    failure: string,
  ): Promise<{ readonly value: RequestOutput<R> } | null> {
    const answer = await bridge.request(name, input);
    if (!answer.ok) showNote({ title: failure, original: answer.error.message, icon: X, tone: 'bad' });
    return answer.ok ? answer : null;
  }
  const read: OwnScenarios['read'] = async ({ name, title }) => {
    const file = await ask('scenario.read', { name }, `Could not read ${title}.`);
    return file && { name, text: file.value.text };
  };
  return {
    read,
    async copy(scenario) {
      const file = await read(scenario);
      if (file === null) return null;
      const copy = copyOf(scenario, file.text, all);
      return (
        (await ask('scenario.open', { ...copy, name: `${copy.name}.yml` }, `Could not copy ${scenario.title}.`)) && copy
      );
    },
    async remove({ name, title }) {
      // The lab may have the only copy. One that can't be read can still be removed, but not brought back.
      const file = await bridge.request('scenario.read', { name });
      if ((await ask('scenario.forget', { name }, `Could not remove ${title}.`)) === null) return;
      const undo = (text: string): void =>
        void ask('scenario.open', { name: `${name}.yml`, text }, `Could not restore ${title}.`);
      const actions = file.ok ? [{ label: 'Undo', run: () => undo(file.value.text) }] : [];
      showNote({ title: `Removed ${title} from this lab.`, icon: Trash2, actions });
    },
  };
}

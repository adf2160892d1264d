import { basename } from 'node:path';
import { existsSync } from 'node:fs';
import type { StateNotice } from '../contract/notices.ts';
import type { HostState } from '../contract/state.ts';
import { inLab } from './common-options.ts';
import { readGivenFile } from './given-file.ts';
import { labCommand, snapshot } from './lab-client.ts';
import { exactWords } from './options.ts';
import { refuse } from './output.ts';

export const scenarioCommand = labCommand({
  name: 'scenario',
  words: 'NAME|FILE',
  text: 'Play a scenario to its end. The exit status is 0 if every expectation was met.',
  options: inLab,
  read: (words) =>
    exactWords(words, ['word'], 'scenario needs one name or file, as in kapacitor-lab scenario failover'),
  run: async (client, { word }, { output }) => {
    const isFile = /[/\\]|\.ya?ml$/i.test(word) && existsSync(word);
    const name = isFile ? basename(word).replace(/\.ya?ml$/i, '') : word;
    const known = (await snapshot(client.bridge)).scenarios.map((one) => one.name);
    if (!isFile && !known.includes(word))
      return refuse(`there is no scenario or file ${JSON.stringify(word)}; choose from ${known.join(', ')}`, output);
    const file = isFile ? readGivenFile(word, 'yaml') : null;
    if (file?.ok === false) return refuse(`cannot read ${word}: ${file.error}`, output);
    let told = -1;
    const undo = client.bridge.subscribe('state', null, (notice) => {
      const run = scenarioIn(notice);
      if (run === null) return;
      // The scenario may have advanced by several steps since the last state update, so print every step not yet printed.
      for (const [i, step] of run.steps.entries()) {
        if (i <= told || i > run.current) continue;
        told = i;
        output.event({ event: 'step', scenario: run.name, step: i + 1, title: step.title, text: step.text });
        output.text(`${i + 1}/${run.steps.length}  ${step.title}`);
      }
    });
    const played = await client.control('scenario', { name, text: file?.value ?? null });
    undo();
    output.event({ event: 'scenario', name, held: played.ok, error: played.ok ? null : played.error.message });
    if (!played.ok) return refuse(played.error.message, output);
    output.text('every expectation was met');
    return 0;
  },
});

function scenarioIn(notice: StateNotice): HostState['scenario'] {
  if (notice.kind === 'snapshot') return notice.state.scenario;
  const change = notice.changes.findLast(({ part }) => part === 'scenario');
  return change?.part === 'scenario' ? change.value : null;
}

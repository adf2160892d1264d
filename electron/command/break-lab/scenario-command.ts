/** `kapacitor-lab scenario`: plays a scenario in a running lab, and prints each step. */
import { basename } from 'node:path';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { errorText } from '../../../member/base/errors/error-text.ts';
import type { LabBridge } from '../../contract/bridge.ts';
import type { StateNotice } from '../../contract/notices.ts';
import type { HostState } from '../../contract/state.ts';
import { inLab } from '../arguments/common-options.ts';
import { readGivenFile } from '../arguments/given-file.ts';
import { labCommand, fetchLabState } from '../targets/lab-client.ts';
import { exactWords, optional } from '../arguments/options.ts';
import { refuse, type Output } from '../output/output.ts';

export const scenarioCommand = labCommand({
  name: 'scenario',
  words: 'NAME|FILE',
  text: 'Play a scenario to its end. The exit status is 0 if every expectation was met.',
  options: {
    ...inLab,
    handout: optional('handout', 'FILE', 'write the steps, their commands and pictures to this HTML file'),
  },
  read: (words) =>
    exactWords(words, ['word'], 'scenario needs one name or file, as in kapacitor-lab scenario failover'),
  run: async (client, { word, handout }, { output }) => {
    const isFile = /[/\\]|\.ya?ml$/i.test(word) && existsSync(word);
    const name = isFile ? basename(word).replace(/\.ya?ml$/i, '') : word;
    const { scenarios } = await fetchLabState(client.bridge);
    const names = scenarios.map((one) => one.name);
    if (!isFile && !names.includes(word))
      return refuse(`there is no scenario or file ${JSON.stringify(word)}; choose from ${names.join(', ')}`, output);

    const file = isFile ? readGivenFile(word, 'yaml') : null;
    if (file?.ok === false) return refuse(`cannot read ${word}: ${file.error}`, output);

    const stopPrinting = printSteps(client.bridge, output);
    const played = await client.control('scenario', { name, text: file?.value ?? null });
    stopPrinting();

    output.event({ event: 'scenario', name, held: played.ok, error: played.ok ? null : played.error.message });
    if (!played.ok) return refuse(played.error.message, output);
    output.text('every expectation was met');
    return handout === undefined ? 0 : saveHandout(client.bridge, name, handout, output);
  },
});

async function saveHandout(bridge: LabBridge, name: string, file: string, output: Output): Promise<number> {
  const made = await bridge.request('scenario.handout', { name });
  if (!made.ok) return refuse(made.error.message, output);

  try {
    await writeFile(file, made.value.html);
  } catch (error) {
    return refuse(`cannot write ${file}: ${errorText(error)}`, output);
  }
  output.text(`Saved ${file}.`);
  return 0;
}

/** Prints each step as the running scenario reaches it. Returns a function that ends this. */
function printSteps(bridge: LabBridge, output: Output): () => void {
  let lastPrinted = -1;

  return bridge.subscribe('state', null, (notice) => {
    const run = scenarioIn(notice);
    if (run === null) return;

    // The scenario may have advanced by several steps since the last notice.
    for (const [index, { title, text }] of run.steps.entries()) {
      if (index <= lastPrinted || index > run.current) continue;
      lastPrinted = index;
      output.event({ event: 'step', scenario: run.name, step: index + 1, title, text });
      output.text(`${index + 1}/${run.steps.length}  ${title}`);
    }
  });
}

function scenarioIn(notice: StateNotice): HostState['scenario'] {
  if (notice.kind === 'snapshot') return notice.state.scenario;

  const change = notice.changes.findLast(({ part }) => part === 'scenario');
  return change?.part === 'scenario' ? change.value : null;
}

import { resolve } from 'node:path';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { Answer, LabBridge } from '../contract/bridge.ts';
import type { ProjectState } from '../contract/project.ts';
import { command, syntaxOf, type OrderOf } from './command.ts';
import { envOption, inLab, trustFlag } from './common-options.ts';
import { connectLab } from './lab-client.ts';
import { flag } from './options.ts';
import { refuse } from './output.ts';
import { projectText } from './project-text.ts';

const syntax = syntaxOf({
  name: 'project',
  words: '[FOLDER]',
  text: 'Make the lab follow a folder of scripts, or show the state of its files.',
  more: [
    'Until you trust the folder, all alerts go to the inbox, and no program runs.',
    "The lab keeps its environment until you choose another one. --env '' chooses none.",
  ],
  options: {
    isTrusted: trustFlag,
    environment: envOption,
    closes: flag('close', 'stop following the folder, and remove its definitions from the members'),
    ...inLab,
  },
  mostWords: 1,
  takesPaths: true,
  read([folder], { closes, isTrusted, environment }) {
    if (closes && (folder !== undefined || isTrusted)) return err('project --close takes no folder and no --trust');
    if (closes && environment !== undefined) return err('project --close takes no --env');
    return ok({ folder: folder === undefined ? null : resolve(folder) });
  },
});

type ProjectCommand = OrderOf<typeof syntax>;
export const projectCommand = command({
  ...syntax,
  run: async (order, context) => {
    const { output } = context;
    const client = await connectLab(order, context);
    if (!client.ok) return refuse('no lab is running; start it with kapacitor-lab up', output);
    const state = await changed(order, client.value.bridge).finally(() => client.value.close());
    if (!state.ok) return refuse(state.error, output);
    output.event({
      event: 'project',
      project: state.value && { ...state.value, files: state.value.files.map(fileFacts) },
    });
    output.text(state.value === null ? 'The lab has no folder open.' : projectText(state.value));
    return state.value?.files.some(({ error, refusal }) => (error ?? refusal) !== null) === true ? 1 : 0;
  },
});

function plain<T>(answer: Answer<T>): Result<T, string> {
  return answer.ok ? answer : err(answer.error.message);
}

async function changed(
  { folder, isTrusted, closes, environment }: ProjectCommand,
  bridge: LabBridge,
): Promise<Result<ProjectState | null, string>> {
  if (closes) return plain(await bridge.request('project.close', null));
  const now = folder === null ? plain(await bridge.request('project.refresh', { isAll: false })) : ok(null);
  const dir = folder ?? (now.ok && (isTrusted || environment !== undefined) ? now.value?.dir : undefined);
  return dir === undefined ? now : plain(await bridge.request('project.open', { dir, isTrusted, environment }));
}

function fileFacts({
  text: _text,
  definition: _definition,
  uses: _uses,
  ...facts
}: ProjectState['files'][number]): typeof facts {
  return facts;
}

/** `kapacitor-lab project`: makes a running lab follow a project folder, or shows the state of its files. */
import { resolve } from 'node:path';
import { err, ok } from '../../../member/base/errors/result.ts';
import type { Answer, LabBridge } from '../../contract/bridge.ts';
import type { ProjectState } from '../../contract/project.ts';
import { command, defineSyntax, type Context, type OrderOf } from '../command.ts';
import { envOption, inLab, trustFlag } from '../arguments/common-options.ts';
import { connectLab } from '../targets/lab-client.ts';
import { flag } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';
import { projectText } from '../output/project-text.ts';

const syntax = defineSyntax({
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

type ProjectOrder = OrderOf<typeof syntax>;
export const projectCommand = command({ ...syntax, run: runProject });

/** Returns the exit code: 1 if a file has an error, or a member has refused one. */
async function runProject(order: ProjectOrder, context: Context): Promise<number> {
  const { output } = context;
  const client = await connectLab(order, context);
  if (!client.ok) return refuse('no lab is running; start it with kapacitor-lab up', output);

  const answer = await updateProject(order, client.value.bridge).finally(() => client.value.close());
  if (!answer.ok) return refuse(answer.error.message, output);

  const project = answer.value;
  if (project === null) {
    output.event({ event: 'project', project });
    output.text('The lab has no folder open.');
    return 0;
  }

  output.event({ event: 'project', project: { ...project, files: project.files.map(fileFacts) } });
  output.block(projectText(project));
  return project.files.some(({ error, refusal }) => (error ?? refusal) !== null) ? 1 : 0;
}

/** Opens, closes or refreshes the lab's project. Returns its new state, or null if no folder is open. */
async function updateProject(
  { folder, isTrusted, closes, environment }: ProjectOrder,
  bridge: LabBridge,
): Promise<Answer<ProjectState | null>> {
  if (closes) return bridge.request('project.close', null);
  if (folder !== null) return bridge.request('project.open', { dir: folder, isTrusted, environment });

  const current = await bridge.request('project.refresh', { isAll: false });
  const changesSettings = isTrusted || environment !== undefined;
  if (!current.ok || current.value === null || !changesSettings) return current;

  return bridge.request('project.open', { dir: current.value.dir, isTrusted, environment });
}

/** A file's state without its contents. */
function fileFacts(file: ProjectState['files'][number]): object {
  const { text: _text, definition: _definition, uses: _uses, ...facts } = file;
  return facts;
}

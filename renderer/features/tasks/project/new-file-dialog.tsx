/** The dialog that adds a task, a template or a handler to a project's folder. */
import { useState, type ReactElement } from 'react';
import type { ProjectState } from '../../../../electron/contract/project.ts';
import { changeDraft } from '../../../shared/app/drafts.ts';
import { session } from '../../../shared/app/session.ts';
import { fileDraftName } from '../../../shared/project/use-project.ts';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { TextField } from '../../../ui/fields.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { starterScript } from './starter-script.ts';

const kinds = {
  task: { folder: 'tasks/', ending: '.tick', text: () => starterScript('var crit = 10.0') },
  template: {
    folder: 'templates/',
    ending: '.tick',
    text: () => starterScript('// Each task sets this\nvar crit float'),
  },
  handler: {
    folder: 'handlers/',
    ending: '.yaml',
    text: (id: string) => `topic: cpu-alerts\nid: ${id}\nkind: post\noptions:\n  url: https://example.com/alerts\n`,
  },
} as const;

/** Starts a file as a draft. Nothing is written until it is saved. */
export function NewFileDialog({
  project,
  onClose,
}: {
  readonly project: ProjectState;
  readonly onClose: () => void;
}): ReactElement {
  const [kind, setKind] = useState<keyof typeof kinds>('task');
  const [name, setName] = useState('');
  const { folder, ending, text } = kinds[kind];
  // A project that keeps its tasks at the top gets the new one there too.
  const hasTasksAtTop = project.files.some((file) => file.kind === 'task' && !file.path.includes('/'));
  const path = `${kind === 'task' && hasTasksAtTop ? '' : folder}${name}${ending}`;
  const problem = fileNameProblem(name, path, project);
  const isOff = name === '' || problem !== null;

  const create = (): void => {
    changeDraft(fileDraftName(project, path), '', (earlierDraft) => earlierDraft || text(name), { isKept: true });
    session.setState({ task: path });
    onClose();
  };

  const foot = (
    <Button look="primary" className="ml-auto" isOff={isOff} onClick={create}>
      Create
    </Button>
  );

  return (
    <Dialog label="New file" isOpen onClose={onClose} width={440} foot={foot}>
      <div className="grid gap-3 px-[22px] pb-4">
        <Segmented
          label="Kind"
          className="justify-self-start"
          value={kind}
          onChange={setKind}
          segments={[
            { value: 'task', label: 'Task' },
            { value: 'template', label: 'Template' },
            { value: 'handler', label: 'Handler' },
          ]}
        />
        <TextField
          label="Name"
          isMono
          value={name}
          error={problem}
          hint={name === '' ? undefined : path}
          onChange={setName}
        />
      </div>
    </Dialog>
  );
}

function fileNameProblem(name: string, path: string, { files }: ProjectState): string | null {
  if (!/^(\w[\w.-]*)?$/.test(name)) return 'Use only letters, digits, hyphens, dots and underscores.';

  const isTaken = files.some((file) => file.path.toLowerCase() === path.toLowerCase());
  return isTaken ? `${path} exists already.` : null;
}

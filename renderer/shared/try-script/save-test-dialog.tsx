import { FlaskConical } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { shellWord } from '../../../electron/contract/shell-word.ts';
import type { Result } from '../../../member/base/errors/result.ts';
import type { NewTest } from '../../../electron/authoring/script-tests/new-test.ts';
import { counted } from '../../state/selectors/words.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { TextField } from '../../ui/fields.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { useLab } from '../app/lab-context.tsx';
import { fileName, useProject } from '../project/use-project.ts';
import { saveTest } from './save-test.ts';

interface SaveTestDialogProps {
  readonly suggestedName: string;
  readonly test: Omit<NewTest, 'name' | 'data' | 'alerts'>;
  /** `notice` is added to the confirmation. */
  readonly readData: () => Promise<Result<NewTest['data'] & { readonly notice?: string }, string>>;
  readonly onClose: () => void;
}

/** Asks for a name, and saves a test that expects what the script raises now. In a project, it lies beside the script. */
export function SaveTestDialog({ suggestedName, test, readData, onClose }: SaveTestDialogProps): ReactElement {
  const { bridge } = useLab();
  const beside = useProject()?.files.find(
    ({ kind, path }) => kind === 'task' && fileName(path).replace(/\.[^.]*$/, '') === test.task,
  )?.path;
  const [name, setName] = useState(suggestedName.replace(/[^\w.-]+/g, '_').slice(0, 100));
  const [error, setError] = useState<string | null>(null);
  const isValid = /^\w[\w.-]{0,99}$/.test(name);
  const save = async (): Promise<void> => {
    const data = await readData();
    if (!data.ok) return setError(data.error);
    const saved = await saveTest(
      bridge,
      { ...test, name, data: data.value, ...(beside === undefined ? {} : { scriptFile: fileName(beside) }) },
      beside,
    );
    if (!saved.ok) return setError(saved.error);
    onClose();
    showNote({
      title: `Saved as a test that expects ${counted(saved.value.alerts, 'alert')}.`,
      text: `${data.value.notice ?? ''} Run it with kapacitor-lab test ${shellWord(saved.value.folder)}`.trim(),
      icon: FlaskConical,
    });
  };
  return (
    <Dialog
      label="Save as test"
      isOpen
      onClose={onClose}
      width={460}
      confirm={{ children: 'Save test', isOff: !isValid, onClick: save }}
    >
      <div className="px-[22px] pb-4">
        <TextField
          label="Name of the test"
          isMono
          value={name}
          error={isValid ? error : 'Use only letters, digits, hyphens, dots and underscores.'}
          hint={`The test expects the alerts that the script raises now. It is saved ${beside === undefined ? 'in the lab’s folder' : `beside ${beside}`}.`}
          onChange={(next) => (setName(next), setError(null))}
        />
      </div>
    </Dialog>
  );
}

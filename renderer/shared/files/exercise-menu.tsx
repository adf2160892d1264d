import { GraduationCap } from 'lucide-react';
import type { ReactElement } from 'react';
import { Button, type ButtonProps } from '../../ui/button.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { useTabs } from '../app/cluster-tabs.ts';
import { download } from './download.ts';
import { openProfileFile } from './open-file.ts';

const files = import.meta.glob<string>('../../../resources/exercises/*.kaplab', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const exercises = Object.entries(files).map(([path, text]) => ({
  file: path.replace(/^.*\/\d+-/, ''),
  title: /^ {2}title: (.*)$/m.exec(text)?.[1] ?? path,
  text,
}));

/** Opens one of the shipped exercises as a new lab. A trainer can also save its file, to change it and hand it out. */
export function ExerciseMenu({
  canSave = false,
  ...button
}: ButtonProps & { readonly canSave?: boolean }): ReactElement {
  const tabs = useTabs();
  const opening = exercises.map(({ file, title, text }) => ({
    name: title,
    run: () => void openProfileFile(tabs, new File([text], file)),
  }));
  const saving = exercises.map(({ file, text }) => ({ name: `Save ${file}`, run: () => download(file, text) }));
  return (
    <ButtonMenu
      label="Exercises"
      width={300}
      groups={canSave ? [opening, saving] : [opening]}
      trigger={
        <Button icon={GraduationCap} {...button}>
          Exercises
        </Button>
      }
    />
  );
}

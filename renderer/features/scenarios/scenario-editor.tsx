/** The file of one of the user's scenarios. The lab checks it when it is saved, and keeps the old one if it has an error. */
import { ArrowLeft, BookOpen, Download } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { useDraft } from '../../shared/app/drafts.ts';
import { hasMod, keyText } from '../../shared/app/keys.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { openManual } from '../../shared/app/session.ts';
import { download } from '../../shared/files/download.ts';
import { ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { Button } from '../../ui/button.tsx';
import { Kbd } from '../../ui/chip.tsx';
import { CodeEditor } from '../../ui/editor/code-editor.tsx';
import { yamlLanguage } from '../../ui/editor/yaml-language.ts';
import type { ScenarioFile } from './use-own-scenarios.ts';

interface ScenarioEditorProps {
  readonly file: ScenarioFile;
  readonly onSaved: (file: ScenarioFile) => void;
  readonly onClose: () => void;
}

export default function ScenarioEditor({
  file: { name, text: saved },
  onSaved,
  onClose,
}: ScenarioEditorProps): ReactElement {
  const { bridge } = useLab();
  const { text, edit } = useDraft(`scenario ${name}`, saved, true);
  const [refused, setRefused] = useState<{ readonly text: string; readonly error: string } | null>(null);
  const save = async (): Promise<void> => {
    const answer = await bridge.request('scenario.open', { name: `${name}.yml`, text });
    if (answer.ok) onSaved({ name: answer.value.name, text });
    else setRefused({ text, error: answer.error.message });
  };
  const error = refused?.text === text ? refused.error : null;
  const line = /^scenario .*?, line (\d+):/.exec(error ?? '')?.[1];
  return (
    <div
      className="flex min-h-0 flex-1 flex-col"
      onKeyDownCapture={(event) => {
        if (!hasMod(event) || event.key.toLowerCase() !== 's') return;
        event.preventDefault();
        void save();
      }}
    >
      <ScreenHeader
        title={`${name}.yml`}
        lead={
          <Button
            look="ghost"
            bare
            icon={ArrowLeft}
            iconSize={16}
            aria-label="Back to Scenarios"
            className="-ml-2"
            onClick={onClose}
          />
        }
        actions={
          <>
            <Button look="ghost" icon={BookOpen} onClick={() => openManual('guides/scenarios.md#actions')}>
              Actions and conditions
            </Button>
            <Button icon={Download} onClick={() => download(`${name}.yml`, text)}>
              Export
            </Button>
            {text !== saved && (
              <Button look="ghost" onClick={() => edit(null)}>
                Discard
              </Button>
            )}
            <Button look="primary" spokenName="Save scenario" isOff={text === saved} onClick={save}>
              Save
              <Kbd isHint>{keyText('Ctrl S')}</Kbd>
            </Button>
          </>
        }
      />
      {error !== null && (
        <p role="alert" className="shrink-0 border-b border-line-1 bg-dead-soft px-5 py-2 text-xs break-words">
          <b className="font-semibold">Not saved.</b> {error}
        </p>
      )}
      <div data-region="canvas" className="flex min-h-0 flex-1 flex-col">
        <CodeEditor
          label={`Text of ${name}.yml`}
          value={text}
          onChange={edit}
          extensions={yamlLanguage}
          marked={line === undefined ? [] : [Number(line)]}
          className="flex-1 bg-sunken"
        />
      </div>
    </div>
  );
}

/** The file of one of the user's scenarios. It is checked as the user types, and saved only without an error. */
import { ArrowLeft, BookOpen, Download, Play } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import type { RequestOutput } from '../../../electron/contract/requests.ts';
import { useDraft } from '../../shared/app/drafts.ts';
import { hasMod, keyText } from '../../shared/app/keys.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { goTo, openManual } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { download } from '../../shared/files/download.ts';
import { hostCall } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';
import { ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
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
  const { text, edit } = useDraft(`scenario ${name}`, saved, { isKept: true });
  const [refused, setRefused] = useState<{ readonly text: string; readonly error: string } | null>(null);
  const [actions, problem] = [useActions(), useProblem(text)];
  const save = async (): Promise<boolean> => {
    const answer = await bridge.request('scenario.open', { name: `${name}.yml`, text });
    if (answer.ok) onSaved({ name: answer.value.name, text });
    else setRefused({ text, error: answer.error.message });
    return answer.ok;
  };
  const run = async (): Promise<void> => {
    if (!(await save())) return;
    // An earlier version of this scenario may still be playing.
    await bridge.request('scenario.leave', { heal: true });
    await actions.startScenario(name);
    goTo('topology');
  };
  const error = refused?.text === text ? refused.error : null;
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
            <Button look="ghost" icon={BookOpen} onClick={() => openManual('reference/scenario-files.md#actions')}>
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
            <Button icon={Play} isOff={problem !== null} onClick={run}>
              Run
            </Button>
            <Button look="primary" spokenName="Save scenario" isOff={text === saved} onClick={() => void save()}>
              Save
              <Kbd isHint>{keyText('Ctrl S')}</Kbd>
            </Button>
          </>
        }
      />
      <div data-region="canvas" className="flex min-h-0 flex-1 flex-col">
        <CodeEditor
          label={`Text of ${name}.yml`}
          value={text}
          onChange={edit}
          extensions={yamlLanguage}
          marked={problem?.line ? [problem.line] : []}
          className="flex-1 bg-sunken"
        />
      </div>
      {(error ?? problem) !== null && (
        <p role="alert" className="shrink-0 border-t border-line-1 bg-dead-soft px-5 py-2 text-xs break-words">
          {error !== null && <b className="font-semibold">Not saved.</b>} {error ?? problem?.message}
        </p>
      )}
    </div>
  );
}

const typingPauseMs = 300;

function useProblem(text: string): RequestOutput<'scenario.check'> {
  const { bridge } = useLab();
  const question = hostCall('scenario.check', { text }, { settleMs: typingPauseMs });
  const { value, error } = useQuestion(bridge, question, { keepsPrevious: true });
  return useMemo(() => (error === null ? value : { line: null, message: error.message }), [value, error]);
}

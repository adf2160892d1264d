/** One file of a project: its editor, what its rule sees, and its tests. */
import { History, Undo2, WandSparkles } from 'lucide-react';
import { useDeferredValue, useMemo, type KeyboardEvent, type ReactElement } from 'react';
import type { ProjectState } from '../../../../electron/contract/project.ts';
import { useDraft } from '../../../shared/app/drafts.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { hasMod, keyText } from '../../../shared/app/keys.ts';
import { useInspectorOpen } from '../../../shared/app/use-inspector.ts';
import { openBacktest } from '../../../shared/backtest/backtest-run.ts';
import { fileDraftName, fileName, idOfFile, taskOfFile } from '../../../shared/project/use-project.ts';
import { versionOf } from '../../../shared/rule-view/use-view.ts';
import { hasOwnDbrps } from '../../../shared/tasks/task-changes.ts';
import { varsOf } from '../../../shared/tickscript/script-vars.ts';
import { Button } from '../../../ui/button.tsx';
import { Chip, Kbd } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { CodeEditor } from '../../../ui/editor/code-editor.tsx';
import { yamlLanguage } from '../../../ui/editor/yaml-language.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { ScriptNodes } from '../editor/script-nodes.ts';
import { TickEditor } from '../editor/tick-editor.tsx';
import { formatScript } from '../editor/tickscript.ts';
import type { TaskRow } from '../task-rows.ts';
import { useMemberCounters } from '../use-pipeline.ts';
import { ViewPane } from '../view/view-pane.tsx';
import { useLineMarks } from '../view/use-line-marks.ts';
import { useViewPane } from '../view/use-view-pane.ts';
import type { ShownFile } from './file-state.ts';
import { TestsPane } from './tests-pane.tsx';
import { useProjectActions } from './use-project-actions.ts';
import { useSaveFile } from './use-save-file.tsx';

interface FileViewProps {
  readonly project: ProjectState;
  readonly files: readonly ShownFile[];
  readonly file: ShownFile;
  /** The task as the members have it, if the file defines one. */
  readonly row: TaskRow | undefined;
}

export function FileView({ project, files, file, row }: FileViewProps): ReactElement {
  const { path, kind } = file;
  const { text, edit } = useDraft(fileDraftName(project, path), file.text, { isKept: true });
  const { save, dialog } = useSaveFile(project, file);
  const id = idOfFile(path);
  const isScript = path.endsWith('.tick');

  // A task's YAML file has no script of its own, so the view replays the one that the task uses.
  const task = taskOfFile(file) ?? row?.model;
  const script = useDeferredValue(isScript ? text : (task?.script ?? ''));
  const vars = useStable(task?.vars ?? {});
  const dbrps = useStable(hasOwnDbrps(script) ? [] : (task?.dbrps ?? []));
  const isTask = kind === 'task' && script !== '';
  const counters = useMemberCounters(row);
  const nodes = useMemo(() => new ScriptNodes(script, varsOf(vars)), [script, vars]);

  const isInspectorOpen = useInspectorOpen();
  const { isLow, isNarrow } = useFrame();

  // A low window has no room for the view below the script. It takes turns with the tests beside it.
  const isViewDisplaced = isLow && !isNarrow && isInspectorOpen;
  const hasView = isTask && !isViewDisplaced;
  const pane = useViewPane({ draft: versionOf({ id, script: hasView ? script : '', dbrps, vars }), row });
  const { notes, marked } = useLineMarks(pane, counters, nodes);

  const onKeyDown = (event: KeyboardEvent): void => {
    const key = hasMod(event) ? event.key.toLowerCase() : '';
    const isSave = key === 's';
    const isFormat = key === 'f' && event.shiftKey && isScript;
    if (!isSave && !isFormat) return;

    event.preventDefault();
    if (isSave) void save();
    else edit(formatScript(text));
  };

  const editor = { label: `Text of ${path}`, value: text, onChange: edit, className: 'min-w-0 flex-1 bg-sunken' };

  return (
    <div className="relative flex min-h-0 min-w-0 flex-1 overflow-hidden" onKeyDown={onKeyDown}>
      <section aria-label={path} className="@container flex min-h-0 min-w-0 flex-1 flex-col">
        <FileHead file={file} onSave={save} onEdit={edit} text={text} />
        <FileTrouble project={project} file={file} />
        <div className="flex min-h-0 flex-1 @max-[640px]:flex-col">
          {isScript ? (
            <TickEditor {...editor} vars={vars} isTemplate={kind === 'template'} notes={notes} marked={marked} />
          ) : (
            <CodeEditor {...editor} extensions={yamlLanguage} />
          )}
          {hasView && (
            <ViewPane
              {...{ pane, counters }}
              script={nodes}
              className="flex-1 border-line-1 @max-[640px]:border-t @min-[640px]:border-l"
            />
          )}
        </div>
      </section>
      {isInspectorOpen && <TestsPane project={project} files={files} file={file} />}
      {dialog}
    </div>
  );
}

interface FileHeadProps {
  readonly file: ShownFile;
  readonly text: string;
  readonly onEdit: (text: string | null) => void;
  readonly onSave: () => Promise<void>;
}

function FileHead({ file: { path, kind, draft, state }, text, onEdit, onSave }: FileHeadProps): ReactElement {
  const { isSlim } = useFrame();
  return (
    <div className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 pr-3.5 pl-5">
      <h2 title={path} className="truncate text-md">
        <span className="text-ink-3 @max-[560px]:hidden">{path.slice(0, -fileName(path).length)}</span>
        <b className="font-semibold">{fileName(path)}</b>
      </h2>
      {draft !== undefined && (
        <>
          {!isSlim && <Chip tone={state.kind === 'conflict' ? 'suspect' : 'focus'}>{state.text}</Chip>}
          <Button
            look="ghost"
            bare
            icon={Undo2}
            aria-label="Discard changes"
            title="Discard changes"
            onClick={() => onEdit(null)}
          />
        </>
      )}
      <span className="ml-auto flex items-center gap-1.5">
        {path.endsWith('.tick') && (
          <Button
            look="ghost"
            bare
            icon={WandSparkles}
            aria-label="Format"
            title={`Format (${keyText('Ctrl Shift F')})`}
            onClick={() => onEdit(formatScript(text))}
          />
        )}
        {kind === 'task' && (
          <Button icon={History} spokenName="Backtest" onClick={() => openBacktest({ subject: idOfFile(path) })}>
            <span className="@max-[520px]:hidden">Backtest</span>
          </Button>
        )}
        <Button look="primary" spokenName="Save" onClick={onSave}>
          Save
          <span className="inline-flex @max-[520px]:hidden">
            <Kbd isHint>{keyText('Ctrl S')}</Kbd>
          </span>
        </Button>
      </span>
    </div>
  );
}

/** What is wrong with the saved file, and what the members run instead. */
function FileTrouble({ project, file }: Pick<FileViewProps, 'project' | 'file'>): ReactElement | null {
  const actions = useProjectActions(project);
  // `error` is the app's own finding in the file, and `refusal` a member's answer to it.
  const { error, refusal, state } = file;
  const problem = error ?? refusal;
  if (problem === null && state.kind !== 'partial') return null;

  return (
    <div
      role="alert"
      className={classes(
        'flex max-h-28 shrink-0 items-center gap-2.5 overflow-y-auto border-b border-line-1 py-1.5 pr-3.5 pl-5 text-xs',
        problem === null ? 'bg-suspect-soft' : 'bg-dead-soft',
      )}
    >
      <p className="min-w-0 flex-1 break-words">
        <b className="font-semibold">
          {problem === null ? `The file is saved, but: ${state.text}.` : consequence(file)}
        </b>{' '}
        {problem}
      </p>
      {error === null && <Button onClick={actions.sendAgain}>Try again</Button>}
    </div>
  );
}

function consequence({ kind, keepsEarlier, definedOn }: ShownFile): string {
  if (kind === 'test') return 'This test can’t run.';
  if (keepsEarlier) return 'The members keep the last good version.';
  return definedOn.length === 0 ? 'The saved file does not run.' : 'Not every member has the saved file.';
}

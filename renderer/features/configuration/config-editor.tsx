import { EditorView } from '@codemirror/view';
import { CircleX } from 'lucide-react';
import { useEffect, useMemo, useState, type KeyboardEvent, type ReactElement } from 'react';
import { createPortal } from 'react-dom';
import type { ConfigCheck, MemberConfigFile } from '../../../electron/contract/configuration.ts';
import { tomlEntries, valueText, type TomlEntry } from '../../../member/base/config/toml-text.ts';
import { optionAt } from '../../../member/config/schema.ts';
import { hasMod } from '../../shared/app/keys.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import type { Configs } from './use-configs.ts';
import { useCursorWords } from '../../shared/app/editing.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useInspectorOpen } from '../../shared/app/use-inspector.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { CodeEditor } from '../../ui/editor/code-editor.tsx';
import { toggleSecret } from '../../ui/editor/hidden-parts.ts';
import { setLineProblem } from '../../ui/editor/line-problem.ts';
import { Icon } from '../../ui/icon.tsx';
import { ConfigChanges } from './config-changes.tsx';
import { configLanguage, configLanguageWithHelp } from './config-language.ts';
import { OptionInspector } from './option-inspector.tsx';
import { fixFor, sourceNotes } from './option-words.ts';
import { SectionList } from './section-list.tsx';
import type { Apply } from './use-apply.ts';

interface ConfigEditorProps {
  readonly name: string;
  readonly text: string;
  readonly config: MemberConfigFile;
  readonly configs: Configs;
  readonly check: ConfigCheck | null;
  readonly progress: Apply['progress'];
  readonly onChange: (text: string) => void;
  readonly onApply: () => void;
}

export function ConfigEditor(props: ConfigEditorProps): ReactElement {
  const { name, text, config, configs, check, progress, onChange, onApply } = props;
  const { isNarrow } = useFrame();
  const isInspectorOpen = useInspectorOpen();
  const [view, setView] = useState<EditorView | null>(null);
  const [line, setLine] = useState(1);
  const showCursor = useCursorWords('TOML');
  const entries = useMemo(() => tomlEntries(text), [text]);
  const problem = check?.problem ?? null;
  const wrongLine = problem?.line ?? null;
  const notes = useMemo(() => sourceNotes(text, config, wrongLine, check?.warnings), [text, config, wrongLine, check]);
  const current = entryAt(entries, text, line);
  const wrong = entries.find((entry) => entry.line === problem?.line);
  const [place] = useState(() => document.createElement('div'));
  useEffect(() => {
    const from = wrong?.kind === 'key' ? wrong.valueFrom : (wrong?.from ?? 0);
    const at = problem?.line ?? null;
    const shown = at === null ? null : { line: at, from, to: wrong?.to ?? 0, element: place };
    view?.dispatch({ effects: setLineProblem.of(shown) });
    // Scroll the message into view: it appears below the line, where the list of changes could cover it.
    if (view !== null && at !== null && at === view.state.doc.lineAt(view.state.selection.main.head).number)
      showProblem(view, place);
  }, [view, problem, wrong, place]);
  const goTo = (entry: TomlEntry): void => {
    view?.dispatch({
      selection: { anchor: entry.from },
      effects: EditorView.scrollIntoView(entry.from, { y: 'start', yMargin: 20 }),
    });
    view?.focus();
  };
  /** Replaces only the option's value, not the whole line, so that the cursor stays on that line. */
  const fix = (entry: TomlEntry, value: string): void => {
    view?.dispatch({ changes: { from: entry.valueFrom, to: entry.to, insert: value } });
    view?.focus();
  };
  const keys = (event: KeyboardEvent): void => {
    if (!hasMod(event) || event.key.toLowerCase() !== 's') return;
    event.preventDefault();
    onApply();
  };
  return (
    <div className="relative flex min-h-0 flex-1 overflow-hidden" data-region="canvas" onKeyDown={keys}>
      {!isNarrow && (
        <SectionList entries={entries} notes={notes} wrongLine={wrongLine} current={current} onChoose={goTo} />
      )}
      <div className="flex min-w-0 flex-1 flex-col">
        <CodeEditor
          ref={setView}
          label={`kapacitor.conf of ${name}`}
          value={text}
          onChange={onChange}
          onCursor={(cursor) => {
            setLine(cursor.line);
            showCursor(cursor);
          }}
          extensions={isInspectorOpen ? configLanguage : configLanguageWithHelp}
          notes={notes}
          className="flex-1 bg-sunken"
        />
        {problem !== null &&
          (problem.line === null ? (
            <Problem message={problem.message} />
          ) : (
            createPortal(
              <LineProblem name={name} text={text} message={problem.message} entry={wrong} onFix={fix} />,
              place,
            )
          ))}
        <ConfigChanges
          name={name}
          running={config.running}
          text={text}
          problem={problem}
          progress={progress}
          onShowProblem={wrong === undefined ? null : () => goTo(wrong)}
        />
      </div>
      {isInspectorOpen && (
        <OptionInspector
          name={name}
          text={text}
          entry={current}
          isWrong={wrong !== undefined && wrong === current}
          config={config}
          configs={configs}
          onToggleSecret={() => (view === null ? undefined : toggleSecret(view))}
        />
      )}
    </div>
  );
}

/** Scrolls the cursor's line and the message below it into view. */
function showProblem(view: EditorView, message: HTMLElement): void {
  const { head } = view.state.selection.main;
  view.dispatch({
    effects: EditorView.scrollIntoView(head, { y: 'nearest', yMargin: message.offsetHeight + 8 }),
  });
}

/** The option at the cursor or, if there is none, the enclosing section. A list value may span several lines. */
function entryAt(entries: readonly TomlEntry[], text: string, line: number): TomlEntry | null {
  const last = entries.findLast((entry) => entry.line <= line);
  if (last === undefined) return null;
  const end = last.line + valueText(text, last).split('\n').length - 1;
  return line <= end ? last : null;
}

function Problem({ message, fix }: { readonly message: string; readonly fix?: ReactElement | null }): ReactElement {
  return (
    // Use padding rather than margins, because the editor ignores margins when it measures this message's height.
    <div className="pt-0.5 pr-3.5 pb-1.5 pl-3.5">
      <div
        role="alert"
        className={classes(
          'flex items-start gap-2.5 rounded-md bg-dead-soft px-3 py-2.5',
          'font-sans text-xs leading-[18px] whitespace-normal text-ink-2',
        )}
      >
        <Icon of={CircleX} size={16} className="mt-px text-dead" />
        <span className="min-w-0 flex-1 break-words">{message}</span>
        {fix}
      </div>
    </div>
  );
}

/** Shows the member's error message and suggests the value that the user probably meant. */
function LineProblem({
  name,
  text,
  message,
  entry,
  onFix,
}: Pick<ConfigEditorProps, 'name' | 'text'> & {
  readonly onFix: (entry: TomlEntry, value: string) => void;
  readonly message: string;
  readonly entry: TomlEntry | undefined;
}): ReactElement {
  const isRunning = useHost(({ members }) => members.some((one) => one.name === name && one.process === 'running'));
  const option = entry?.kind === 'key' ? optionAt(entry.path) : undefined;
  const fixed = entry === undefined || option === undefined ? null : fixFor(option.field, valueText(text, entry));
  return (
    <Problem
      message={`${message}. ${name} ${isRunning ? 'is still running with' : 'is not running, and keeps'} its previous configuration.`}
      fix={
        entry === undefined || fixed === null ? null : (
          <Button className="h-6 text-xs" onClick={() => onFix(entry, fixed)}>
            Use {fixed}
          </Button>
        )
      }
    />
  );
}

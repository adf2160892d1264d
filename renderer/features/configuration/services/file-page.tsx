/** The options that only kapacitor.conf sets, as read-only TOML. */
import { EditorView } from '@codemirror/view';
import { useEffect, useMemo, useState, type ReactElement } from 'react';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { useInspectorOpen } from '../../../shared/app/use-inspector.ts';
import { exceptionsOf, type FileOption } from '../../../shared/services/member-values.ts';
import { SwitchButton } from '../../../ui/button.tsx';
import { CodeEditor, type CursorPlace } from '../../../ui/editor/code-editor.tsx';
import type { LineNote } from '../../../ui/editor/line-notes.ts';
import { configLanguage, configLanguageWithHelp } from '../config-language.ts';

interface FilePageProps {
  readonly options: readonly FileOption[];
  readonly chosen: FileOption | undefined;
  readonly onChoose: (option: FileOption) => void;
  readonly showsDefaults: boolean;
  readonly onShowDefaults: (isOn: boolean) => void;
}

export function FilePage({ options, chosen, onChoose, showsDefaults, onShowDefaults }: FilePageProps): ReactElement {
  const [view, setView] = useState<EditorView | null>(null);
  const isInspectorOpen = useInspectorOpen();
  const lines = linesOf(options);
  const notes = new Map(
    lines.flatMap(({ option }, index) => (option?.versions[1] ? [[index + 1, noteOf(option)]] : [])),
  );
  const chosenLine = lines.findIndex(({ option }) => option !== undefined && option.path === chosen?.path) + 1;
  const marked = useMemo(() => [chosenLine], [chosenLine]);

  useEffect(() => {
    if (view === null || chosenLine === 0 || chosenLine > view.state.doc.lines) return;

    const { from, to } = view.state.doc.line(chosenLine);
    const { head } = view.state.selection.main;
    if (head >= from && head <= to) return;

    view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'center' }) });
  }, [view, chosenLine]);

  const onCursor = ({ line }: CursorPlace): void => {
    const option = lines[line - 1]?.option;
    // A new text moves the cursor too.
    if (option !== undefined && view?.hasFocus === true) onChoose(option);
  };

  return (
    <section aria-label="kapacitor.conf" className="flex min-w-0 flex-1 flex-col">
      <div className="border-b border-line-1 px-6 py-4">
        <h2 className="text-md font-semibold">kapacitor.conf</h2>
        <p className="text-ink-2">The running values. To change one, edit the server’s file and restart the member.</p>
      </div>
      <CodeEditor
        ref={setView}
        label="Running values"
        isReadOnly
        value={lines.map(({ text }) => text).join('\n')}
        extensions={isInspectorOpen ? configLanguage : configLanguageWithHelp}
        notes={notes}
        marked={marked}
        onCursor={onCursor}
        className="flex-1 bg-sunken [&_.cm-gutters]:hidden! [&_.cm-line]:px-6!"
      />
      <div className="flex h-10 shrink-0 items-center border-t border-line-1 px-4 *:flex-row-reverse *:font-normal">
        <SwitchButton label="Show defaults too" on={showsDefaults} onChange={onShowDefaults}>
          Show defaults too
        </SwitchButton>
      </div>
    </section>
  );
}

function linesOf(options: readonly FileOption[]): readonly { readonly text: string; readonly option?: FileOption }[] {
  const tables = grouped(options, ({ path }) => path.slice(0, Math.max(0, path.lastIndexOf('.'))));

  return Array.from(tables).flatMap(([table, own], index) => {
    const header = /\.\d+$/.test(table) ? `[[${own[0].section}]]` : `[${table}]`;
    return [
      ...(index === 0 ? [] : [{ text: '' }]),
      ...(table === '' ? [] : [{ text: header }]),
      ...own.map((option) => {
        const value = option.versions[0].text.replaceAll('\n', ' ');
        return { option, text: `${option.path.slice(option.path.lastIndexOf('.') + 1)} = ${value}` };
      }),
    ];
  });
}

function noteOf(option: FileOption): LineNote {
  if (option.isIntended) return { text: 'each member has its own' };

  const exceptions = exceptionsOf(option).map(({ who, text }) => `${who} ${text}`);
  return { text: `≠ ${exceptions.join('; ')}`, tone: 'warning' };
}

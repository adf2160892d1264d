/** A field for an InfluxQL query, with syntax highlighting. */
import { StreamLanguage } from '@codemirror/language';
import type { EditorView } from '@codemirror/view';
import type { ReactElement } from 'react';
import { CodeEditor } from '../../../ui/editor/code-editor.tsx';

const keyword = /^(?:select|from|where|and|or|as|group|order|by|asc|desc|fill|s?limit|s?offset|tz)\b/i;

const influxQl = StreamLanguage.define({
  name: 'InfluxQL',
  token(stream) {
    if (stream.match(/^--.*/)) return 'comment';
    if (stream.match(/^'(?:[^'\\]|\\.)*'?/)) return 'string';
    if (stream.match(/^"(?:[^"\\]|\\.)*"?/)) return 'propertyName';
    if (stream.match(/^\d[\w.]*/)) return 'number';
    if (stream.match(keyword)) return 'keyword';

    if (!stream.match(/^\w+/)) stream.next();
    return null;
  },
});

/**
 * Makes Tab move to the next field. Normally the user presses Escape to leave the editor, but here that would close the
 * dialog.
 */
function letTabLeave(view: EditorView | null): void {
  view?.setTabFocusMode(true);
}

interface QueryFieldProps {
  readonly value: string;
  readonly onChange: (query: string) => void;
}

export function QueryField({ value, onChange }: QueryFieldProps): ReactElement {
  return (
    <div className="grid min-w-0 gap-1 text-xs">
      <span aria-hidden="true" className="text-ink-2">
        Query
      </span>
      <CodeEditor
        ref={letTabLeave}
        label="Query"
        value={value}
        onChange={onChange}
        extensions={influxQl}
        className="h-24 rounded-sm bg-sunken p-px shadow-line-ctl focus-within:shadow-[inset_0_0_0_1px_var(--kl-focus),0_0_0_3px_var(--kl-focus-soft)]"
      />
      <span className="text-ink-3">
        For example: <code className="mono">SELECT * FROM telegraf.autogen.cpu WHERE time &gt; now() - 2h</code>
      </span>
    </div>
  );
}

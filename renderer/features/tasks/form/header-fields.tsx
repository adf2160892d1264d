/** The headers of a rule's webhook. A secret is hidden while it is typed, and a saved one is never shown. */
import { Plus, X } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { Button } from '../../../ui/button.tsx';
import { TextField } from '../../../ui/fields.tsx';
import { useReportUnread } from '../../../ui/unread-fields.ts';
import { headersOf, isSecretHeader, savedHeaderSecrets } from './destination.ts';
import { SecretField } from './secret-field.tsx';
import type { RuleDestination } from './use-destination.ts';

interface HeaderRow {
  readonly name: string;
  readonly text: string;
  /** The saved secret, which counts while the text is empty. */
  readonly kept?: string;
}

const valueOf = ({ text, kept = '' }: HeaderRow): string => (text === '' ? kept : text.trim());

function nameProblem(row: HeaderRow, earlier: readonly HeaderRow[]): string | null {
  const name = row.name.trim().toLowerCase();
  if (name === '') return valueOf(row) === '' ? null : 'Enter a name.';
  if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name)) return 'Enter only the name, such as X-Team.';
  return earlier.some((other) => other.name.trim().toLowerCase() === name) ? 'This header is there already.' : null;
}

function valueProblem({ text }: HeaderRow): string | null {
  return /^[\t -~]*$/.test(text) ? null : 'A header can hold only ASCII characters.';
}

export function HeaderFields({ of: { chosen, saved, choose } }: { readonly of: RuleDestination }): ReactElement {
  const { headers: _headers, ...otherOptions } = chosen.options;
  const headers = headersOf(chosen);
  const secrets = savedHeaderSecrets(saved);

  // The typed rows may be unfinished. They count until something else changes the headers, such as Save or Discard.
  const [typed, setTyped] = useState<{ readonly rows: readonly HeaderRow[]; readonly basis: string } | null>(null);
  const basisOf = (own: object): string => JSON.stringify([own, secrets]);
  const given = Object.entries(headers).map(([name, value]): HeaderRow =>
    secrets.includes(value) ? { name, text: '', kept: value } : { name, text: value },
  );
  const rows = typed?.basis === basisOf(headers) ? typed.rows : given;

  const problems = rows.map((row, at) => ({ name: nameProblem(row, rows.slice(0, at)), value: valueProblem(row) }));
  useReportUnread(
    'Header',
    problems.some(({ name, value }) => name !== null || value !== null),
  );

  const setRows = (next: readonly HeaderRow[]): void => {
    const valid = next.filter(
      (row, at) => row.name.trim() !== '' && (nameProblem(row, next.slice(0, at)) ?? valueProblem(row)) === null,
    );
    const entered = Object.fromEntries(valid.map((row) => [row.name.trim(), valueOf(row)]));

    setTyped({ rows: next, basis: basisOf(entered) });
    choose({ ...chosen, options: valid.length === 0 ? otherOptions : { ...otherOptions, headers: entered } });
  };

  return (
    <div className="col-span-full grid gap-2">
      {rows.map((row, at) => (
        <div key={at} role="group" aria-label={`Header ${at + 1}`} className="grid grid-cols-[2fr_3fr_auto] gap-x-2">
          <TextField
            label="Header"
            placeholder="Authorization"
            value={row.name}
            error={problems[at]?.name ?? null}
            onChange={(name) => setRows(rows.with(at, { ...row, name }))}
          />
          <SecretField
            label="Value"
            isSecret={row.kept !== undefined || isSecretHeader(row.name, row.text)}
            isSaved={row.kept !== undefined}
            value={row.text}
            error={problems[at]?.value ?? null}
            onChange={(text) => setRows(rows.with(at, { ...row, text }))}
          />
          <Button
            look="ghost"
            bare
            icon={X}
            aria-label="Remove this header"
            className="mt-5"
            onClick={() => setRows(rows.toSpliced(at, 1))}
          />
        </div>
      ))}
      <Button
        look="ghost"
        icon={Plus}
        className="-ml-2 justify-self-start"
        onClick={() => setRows([...rows, { name: '', text: '' }])}
      >
        Add a header
      </Button>
    </div>
  );
}

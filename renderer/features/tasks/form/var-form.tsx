/** The form of a script's vars. Those that conditions, windows, sources, messages and topics use come first. */
import { Eye, EyeOff } from 'lucide-react';
import { useId, useMemo, useState, type ReactElement, type ReactNode } from 'react';
import { ownOf } from '../../../../member/base/values/own-members.ts';
import { secretsIn } from '../../../shared/text/secrets.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { control } from '../../../ui/fields.tsx';
import { Fold } from '../../../ui/fold.tsx';
import type { TaskDraft } from '../page/use-task-draft.ts';
import { literalRows } from './literal-vars.ts';
import { exampleOf, type TemplateRow } from './template-vars.ts';
import { varSections, type VarSection } from './var-sections.ts';

interface VarFormProps {
  readonly script: string;
  readonly rows: readonly TemplateRow[];
  /** The texts that the members have, or the defaults. A row that differs offers to go back. */
  readonly earlier: ReadonlyMap<string, string>;
  /** What such a text is called. */
  readonly earlierWord?: 'was' | 'default';
  readonly onChange: (name: string, text: string) => void;
}

const sections: readonly VarSection[] = ['Thresholds and times', 'Data', 'Alert'];

/** Chronograf's scripts have no comments. */
const chronografHelp: Readonly<Record<string, string>> = {
  crit: 'The threshold for critical',
  lower: 'The lower end of the range',
  upper: 'The upper end of the range',
  threshold: 'Critical at this many points or fewer',
  period: 'Length of the window',
  every: 'How often it is tested',
  shift: 'How far back it compares',
};

export const formSection = 'grid grid-cols-1 gap-2.5 border-b border-line-1 px-5 pt-[15px] pb-[17px] last:border-0';

const durationsLast = (a: TemplateRow, b: TemplateRow): number =>
  Number(a.type === 'duration') - Number(b.type === 'duration');

export function VarForm({ script, rows, ...fieldProps }: VarFormProps): ReactElement {
  const used = useMemo(() => varSections(script), [script]);

  // Only Chronograf's scripts have this var.
  const isChronograf = rows.some(({ name }) => name === 'triggerType');

  // Vars without a section are folded away. One without a default must be filled in, so it always gets a section.
  const sectionOf = ({ name, preset }: TemplateRow): VarSection | undefined =>
    used.get(name) ?? (preset === null ? 'Data' : undefined);
  const others = rows.filter((row) => sectionOf(row) === undefined);

  const fields = (sectionRows: readonly TemplateRow[]): ReactNode =>
    sectionRows.map((row) => (
      <VarField
        key={row.name}
        row={row}
        help={row.description || (isChronograf ? ownOf(chronografHelp, row.name) : undefined)}
        {...fieldProps}
      />
    ));

  return (
    <>
      {sections.map((section) => {
        const sectionRows = rows.filter((row) => sectionOf(row) === section).sort(durationsLast);
        return (
          sectionRows.length > 0 && (
            <section key={section} aria-label={section} className={formSection}>
              <h2 className="text-xs font-medium text-ink-3">{section}</h2>
              {fields(sectionRows)}
            </section>
          )
        );
      })}
      {others.length > 0 && (
        <div className={formSection}>
          {others.length === rows.length ? (
            fields(others)
          ) : (
            <Fold summary={`${others.length} more ${others.length === 1 ? 'variable' : 'variables'}`}>
              {fields(others)}
            </Fold>
          )}
        </div>
      )}
    </>
  );
}

interface VarFieldProps extends Omit<VarFormProps, 'script' | 'rows'> {
  readonly row: TemplateRow;
  readonly help: string | undefined;
}

function VarField({ row, help, earlier, earlierWord = 'was', onChange }: VarFieldProps): ReactElement {
  const { name, type, text, error, preset, isMissing } = row;
  const id = useId();
  const [isShown, setShown] = useState(false);

  const isShort = ['int', 'float', 'duration', 'bool'].includes(type);

  // `90` and `90.0` are no change.
  const before = earlier.get(name);
  const isSameNumber = isShort && text !== '' && Number(before) === Number(text);
  const isChanged = before !== undefined && before !== text && !isSameNumber;

  const looksSecret = (value: string): boolean => secretsIn(`var ${name} = '${value}'`).length > 0;
  const isSecret = type === 'string' && (looksSecret(text) || looksSecret(before ?? ''));

  const problem = error ?? (isMissing && preset !== null ? 'Enter a value.' : null);

  return (
    <div
      className={classes(
        'grid items-center gap-x-3 text-sm',
        isShort ? 'grid-cols-[minmax(0,1fr)_76px]' : 'grid-cols-[92px_minmax(0,1fr)]',
      )}
    >
      <div className="min-w-0">
        <div className="flex flex-wrap items-center gap-x-2">
          <label htmlFor={id} title={name} className="truncate font-[550]">
            {name}
          </label>
          {isChanged && (
            <button
              type="button"
              title="Go back to this value"
              aria-label={`Reset ${name}`}
              onClick={() => onChange(name, before)}
              className="max-w-full truncate rounded-sm bg-focus-soft px-1.5 py-1 text-2xs leading-4 font-medium text-focus"
            >
              {isShort ? `${earlierWord} ${before}` : 'changed'}
            </button>
          )}
        </div>
        {isShort && (
          <p id={`${id}-help`} className="line-clamp-4 text-xs leading-4 text-pretty wrap-anywhere text-ink-3">
            {help}
          </p>
        )}
      </div>
      <span className="flex min-w-0 items-center gap-1">
        <input
          id={id}
          type={isSecret && !isShown ? 'password' : 'text'}
          aria-required={preset === null}
          aria-invalid={problem !== null || undefined}
          aria-describedby={`${id}-help ${id}-problem`}
          value={text}
          placeholder={isMissing && !isShort ? exampleOf(type) : undefined}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => onChange(name, event.target.value)}
          className={classes(
            control,
            'h-7 min-w-0 flex-1 px-[9px] text-ellipsis',
            (type === 'lambda' || type === 'regex') && 'mono text-xs',
          )}
        />
        {isSecret && (
          <Button
            look="ghost"
            bare
            icon={isShown ? EyeOff : Eye}
            aria-label={`${isShown ? 'Hide' : 'Show'} ${name}`}
            onClick={() => setShown(!isShown)}
          />
        )}
      </span>
      {!isShort && (
        <p
          id={`${id}-help`}
          className="col-span-2 mt-0.5 line-clamp-3 text-xs leading-4 wrap-anywhere text-ink-3 empty:hidden"
        >
          {help}
        </p>
      )}
      <p id={`${id}-problem`} className="col-span-2 mt-0.5 text-xs text-dead empty:hidden">
        {problem}
      </p>
    </div>
  );
}

/** The form of a task with its own script. A text that is not valid stays in its field, and the script keeps the last one. */
export function ScriptVarForm({ draft }: { readonly draft: TaskDraft }): ReactElement {
  const { script } = draft.content;
  const base = draft.saved?.script ?? script;
  const earlier = useMemo(() => new Map(literalRows(base, {}).map(({ name, text }) => [name, text])), [base]);

  return <VarForm script={script} rows={draft.variables} earlier={earlier} onChange={draft.setVariable} />;
}

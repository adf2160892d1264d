/** One option of a service: its commonest value, and the members that have another. */
import { ChevronDown, EqualNot, KeyRound } from 'lucide-react';
import { useCallback, useState, type ReactElement } from 'react';
import { exceptionsOf, shortValue, type ComparedOption } from '../../../shared/services/member-values.ts';
import { OptionControl } from '../../../shared/services/option-control.tsx';
import { counted } from '../../../state/selectors/words.ts';
import { Button, LinkButton, SwitchButton } from '../../../ui/button.tsx';
import { Chip } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';

/** Undefined while the option is untouched. Null restores the file's value. */
type Draft = string | null | undefined;

interface OptionRowProps {
  readonly option: ComparedOption;
  readonly draft: Draft;
  readonly canEdit: boolean;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
  readonly onDraft: (draft: Draft) => void;
}

export const optionGrid =
  'grid min-h-[43px] grid-cols-[minmax(88px,132px)_minmax(0,1fr)_76px] items-start gap-x-3 gap-y-2 border-t border-line-1 px-6 py-[7px]';

export function OptionRow(props: OptionRowProps): ReactElement {
  const { option, draft, canEdit, isChosen, onChoose, onDraft } = props;
  const { key, versions, isIntended, isHidden } = option;
  const canSync = canEdit && !isIntended && !isHidden;

  return (
    <div
      role="group"
      aria-label={`Option ${key}`}
      tabIndex={canEdit ? undefined : 0}
      onFocus={onChoose}
      onPointerDown={onChoose}
      className={classes(
        optionGrid,
        '-outline-offset-2',
        isChosen && 'bg-hover shadow-[inset_2px_0_0_var(--kl-focus)]',
      )}
    >
      <span className="mono py-1 break-words">{key}</span>
      <div className="grid min-h-7 grid-cols-1 items-center">
        {canEdit ? <Control {...props} /> : <Value option={option} />}
      </div>
      <Mark option={option} draft={draft} />
      {versions.length > 1 && (
        <div className="col-start-2 flex items-center gap-2">
          <ul className={classes('min-w-0 flex-1 text-xs break-words', isIntended ? 'text-ink-3' : 'text-suspect')}>
            {exceptionsOf(option).map(({ who, text }) => (
              <li key={who} className="flex gap-[7px]">
                <Icon of={EqualNot} size={13} className="mt-0.5" />
                <span className="min-w-0">
                  {who} <span className="mono">{text}</span>
                  {isIntended && ', as intended'}
                </span>
              </li>
            ))}
          </ul>
          {canSync && (
            <ButtonMenu
              label={`Sync ${key}`}
              width={300}
              groups={[
                versions.map(({ text, members }) => ({
                  name: `Use ${shortValue(text)} everywhere`,
                  detail: counted(members.length, 'member'),
                  run: () => onDraft(text),
                })),
              ]}
              trigger={
                <Button spokenName={`Sync ${key}`}>
                  Sync <Icon of={ChevronDown} size={14} />
                </Button>
              }
            />
          )}
        </div>
      )}
    </div>
  );
}

function Value({ option: { field, versions } }: Pick<OptionRowProps, 'option'>): ReactElement {
  const [{ text }] = versions;
  if (text === '') return <span className="text-ink-3">not set</span>;
  if (!field.secret) return <span className="mono break-words whitespace-pre-wrap select-text">{text}</span>;

  return (
    <span className="flex items-center gap-2 text-ink-2">
      <Icon of={KeyRound} size={14} className="text-ink-3" /> Set, and never shown
    </span>
  );
}

function Control({ option, draft, onDraft }: OptionRowProps): ReactElement {
  const { key, field, versions } = option;
  const [{ value, text }] = versions;
  const [isReplacing, setReplacing] = useState(false);
  const focusField = useCallback((box: HTMLElement | null) => box?.querySelector('input')?.focus(), []);

  // Where the members differ, saving the commonest value is a change too.
  const change = (next: Draft): void =>
    onDraft(next === text && versions.length === 1 && !field.secret ? undefined : next);

  if (draft === null)
    return (
      <span className="flex items-center justify-between gap-2 text-ink-2">
        The value from the file <LinkButton onClick={() => onDraft(undefined)}>Leave as is</LinkButton>
      </span>
    );

  if (field.kind === 'bool')
    return (
      <span className="-ml-2 flex">
        <SwitchButton label={key} on={(draft ?? text) === 'true'} onChange={(isOn) => change(String(isOn))} />
      </span>
    );

  if (field.secret && value === true && draft === undefined && !isReplacing)
    return (
      <span className="flex items-center justify-between gap-2">
        <Value option={option} />
        <LinkButton aria-label={`Replace ${key}`} onClick={() => setReplacing(true)}>
          Replace
        </LinkButton>
      </span>
    );

  return (
    <div ref={isReplacing ? focusField : undefined}>
      <OptionControl isBare name={key} field={field} held={value} draft={draft} onDraft={change} isOff={false} />
    </div>
  );
}

function Mark({ option, draft }: Pick<OptionRowProps, 'option' | 'draft'>): ReactElement {
  const { field, versions, overriddenOn } = option;
  const [{ text, members }] = versions;
  const isOverride = members.some((member) => overriddenOn.includes(member));
  const saysOldValue = versions.length === 1 && members.length > 0 && !field.secret && text !== '';

  return (
    <span className="flex h-7 items-center justify-end text-2xs text-ink-3">
      {draft === undefined ? (
        isOverride && 'override'
      ) : (
        <Chip tone="focus" className="max-w-full">
          <span title={text} className="truncate">
            {saysOldValue ? `was ${text}` : 'edited'}
          </span>
        </Chip>
      )}
    </span>
  );
}

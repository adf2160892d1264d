/** The settings of a rule that most rules leave as they are. */
import { ChevronRight } from 'lucide-react';
import { useId, useState, type ReactElement } from 'react';
import { useHost, useMemberNames } from '../../../shared/app/lab-context.tsx';
import { changeNewTask } from '../../../shared/rules/new-task.ts';
import { comparisons, withLimit } from '../../../shared/rules/rule.ts';
import { everywhere, useTaskSharing } from '../../../shared/tasks/task-sharing.ts';
import { classes } from '../../../ui/class-names.ts';
import { CheckField, SelectField, TextField } from '../../../ui/fields.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { comparisonName } from './condition-fields.tsx';
import { topicProblem } from './destination.ts';
import { MessageField } from './message-field.tsx';
import { Editable } from './rule-step.tsx';
import { DurationField } from './typed-field.tsx';
import type { RulePartProps } from './watch-fields.tsx';

interface MoreProps extends Omit<RulePartProps, 'known'> {
  /** The message from an event that the rule would have sent. */
  readonly example: string | null;
  /** The task's ID. */
  readonly id: string;
  /** The members that a new task is not saved on. Null for a saved task, which stays on the members that have it. */
  readonly leftOut: readonly string[] | null;
}

export function MoreFields(props: MoreProps): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <div className="col-span-full -mt-1 flex min-w-0 items-center gap-3.5">
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
          className="flex h-6 shrink-0 items-center gap-1.5 rounded-sm font-medium text-ink-2 hover:text-ink-1"
        >
          <Icon of={ChevronRight} size={14} className={classes(isOpen && 'rotate-90')} />
          Message and more
        </button>
        {!isOpen && <span className="truncate text-xs text-ink-3">{props.example}</span>}
      </div>
      {isOpen && (
        <Editable>
          <FoldedFields {...props} />
        </Editable>
      )}
    </>
  );
}

function FoldedFields({ rule, set, example, id, leftOut }: MoreProps): ReactElement {
  const usedLevels = (['warn', 'crit'] as const).filter((level) => rule.limits[level].value !== null);
  const expectsData = rule.expectData !== '';

  return (
    <>
      <div className="col-span-full">
        <MessageField rule={rule} onChange={(message) => set({ message })} example={example} />
      </div>
      <TopicField value={rule.topic} onChange={(topic) => set({ topic })} />
      {rule.kind === 'threshold' &&
        usedLevels.map((level) => (
          <SelectField
            key={level}
            label={`${level === 'warn' ? 'Warning' : 'Critical'} if it is`}
            value={rule.limits[level].is}
            options={comparisons.map((value) => ({ value, name: comparisonName(value) }))}
            onChange={(is) => set(withLimit(rule, level, { ...rule.limits[level], is }))}
          />
        ))}
      <div className="col-span-full flex flex-wrap gap-x-6">
        <CheckField
          label="Send only when the level changes"
          isOn={rule.onlyChanges}
          onChange={(onlyChanges) => set({ onlyChanges })}
        />
        {rule.kind !== 'deadman' && (
          <CheckField
            label="Report it as a problem if its data stops"
            isOn={expectsData}
            onChange={(isOn) => set({ expectData: isOn ? '15m' : '' })}
          />
        )}
      </div>
      {rule.kind !== 'deadman' && expectsData && (
        <DurationField label="Longest pause" value={rule.expectData} onChange={(expectData) => set({ expectData })} />
      )}
      {leftOut !== null && <SaveOn id={id} leftOut={leftOut} />}
    </>
  );
}

/** The topic field. It also accepts new names, because a topic is created when a task first publishes to it. */
function TopicField(field: { readonly value: string; readonly onChange: (topic: string) => void }): ReactElement {
  const list = useId();
  const topics = useHost((host) => host.topics);

  return (
    <>
      <TextField {...field} label="Topic" error={topicProblem(field.value)} list={list} />
      <datalist id={list}>
        {topics.map(({ topic }) => (
          <option key={topic} value={topic} />
        ))}
      </datalist>
    </>
  );
}

function SaveOn({ id, leftOut }: { readonly id: string; readonly leftOut: readonly string[] }): ReactElement {
  const members = useMemberNames();
  const isSharedByAll = useTaskSharing().isSavedOnce({ id });
  if (isSharedByAll) return <p className="col-span-full text-xs text-ink-2">{everywhere}</p>;

  return (
    <div role="group" aria-label="Save on" className="col-span-full flex flex-wrap items-center gap-x-4">
      <span className="text-xs text-ink-2">Save on</span>
      {members.map((name) => (
        <CheckField
          key={name}
          label={name}
          isOn={!leftOut.includes(name)}
          onChange={(isOn) =>
            changeNewTask({ leftOut: isOn ? leftOut.filter((other) => other !== name) : [...leftOut, name] })
          }
        />
      ))}
    </div>
  );
}

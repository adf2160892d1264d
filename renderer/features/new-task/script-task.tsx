import { WandSparkles } from 'lucide-react';
import { useId, type ReactElement } from 'react';
import { hasMod, keyText } from '../../shared/app/keys.ts';
import { changeNewTask, type NewTask } from '../../shared/rules/new-task.ts';
import { InfluxOutNotice } from '../../shared/tasks/influx-out-notice.tsx';
import { followedDbrps } from '../../shared/tasks/script-sources.ts';
import { hasOwnDbrps } from '../../shared/tasks/task-changes.ts';
import { useDataNames } from '../../shared/tickscript/use-data-names.ts';
import { TickEditor } from '../../shared/tickscript/tick-editor.tsx';
import { formatScript } from '../../shared/tickscript/tickscript.ts';
import { TryPanel } from '../../shared/try/try-panel.tsx';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { control } from '../../ui/fields.tsx';
import { TaskHead, TaskName, useNameProblem } from './task-head.tsx';

/** A task that begins with an empty script. */
export function ScriptTask({ task }: { readonly task: NewTask }): ReactElement {
  const { own: script, rule, isTemplate } = task;
  const name = task.name === '' ? (isTemplate ? 'new_template' : 'new_task') : task.name;
  const problem = useNameProblem(task, name);
  const { databases, retentionPolicies } = useDataNames();
  const dbrps =
    isTemplate || hasOwnDbrps(script) ? [] : followedDbrps({ script, vars: {} }, [{ db: rule.db, rp: rule.rp }]);
  const place = (part: { readonly db?: string; readonly rp?: string }): void =>
    changeNewTask({ rule: { ...rule, ...part } });
  return (
    <>
      <TaskHead
        task={task}
        content={{ id: name, isTemplate, script, templateId: '', dbrps, vars: {} }}
        isOff={problem !== null || script.trim() === ''}
      />
      <section
        aria-label="New script"
        data-region="canvas"
        className="flex min-h-0 flex-1 flex-col"
        onKeyDown={(event) => {
          if (!hasMod(event) || !event.shiftKey || event.key.toLowerCase() !== 'f') return;
          event.preventDefault();
          changeNewTask({ own: formatScript(script) });
        }}
      >
        <div className="flex h-11 shrink-0 items-center gap-2.5 border-b border-line-1 pr-3.5 pl-5">
          <TaskName name={name} problem={problem} isFixed={false} what={isTemplate ? 'Template' : 'Task'} />
          <span className="ml-auto flex items-center gap-2.5 text-xs text-ink-2">
            {isTemplate ? (
              'Declare what each task sets, as in: var crit float'
            ) : dbrps.length === 0 ? (
              'The databases are set in the script.'
            ) : (
              <>
                <Place
                  label="Database"
                  value={dbrps[0]?.db ?? rule.db}
                  known={databases}
                  onChange={(db) => place({ db })}
                />
                <Place
                  label="Retention policy"
                  value={dbrps[0]?.rp ?? rule.rp}
                  known={retentionPolicies}
                  onChange={(rp) => place({ rp })}
                />
              </>
            )}
          </span>
          <Button
            look="ghost"
            icon={WandSparkles}
            title={keyText('Ctrl Shift F')}
            onClick={() => changeNewTask({ own: formatScript(script) })}
          >
            Format
          </Button>
        </div>
        <InfluxOutNotice script={script} vars={null} onChange={(own) => changeNewTask({ own })} />
        <TickEditor
          label={`TICKscript of ${name}`}
          value={script}
          isTemplate={isTemplate}
          onChange={(own) => changeNewTask({ own })}
          placeholder="Start with “stream” or “batch”. Press Ctrl Space for suggestions."
          className="flex-1 bg-sunken"
        />
        {!isTemplate && <TryPanel script={script} type={null} task={name} dbrps={dbrps} />}
      </section>
    </>
  );
}

interface PlaceProps {
  readonly label: string;
  readonly value: string;
  readonly known: readonly string[];
  readonly onChange: (value: string) => void;
}

/** A field for the database or the retention policy. Any name is allowed, because the database may not exist yet. */
function Place({ label, value, known, onChange }: PlaceProps): ReactElement {
  const list = useId();
  return (
    <label className="flex items-center gap-1.5 whitespace-nowrap">
      {label}
      <input
        list={list}
        value={value}
        spellCheck={false}
        autoComplete="off"
        onChange={(event) => onChange(event.target.value)}
        className={classes(control, 'mono h-7 w-28! px-2')}
      />
      <datalist id={list}>
        {known.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </label>
  );
}

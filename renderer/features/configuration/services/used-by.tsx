/** What would stop if a service did. */
import { ChevronRight, Database, FileCode2, Split, type LucideIcon } from 'lucide-react';
import type { ReactElement } from 'react';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { isAlertService } from '../../../../member/config/schema.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { openSearch, openTask, openTopic } from '../../../shared/app/session.ts';
import { openTaskList } from '../../../shared/rules/new-task.ts';
import type { Service } from '../../../shared/services/member-values.ts';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { counted } from '../../../state/selectors/words.ts';
import { Icon } from '../../../ui/icon.tsx';
import { VisibleRows } from '../../../ui/visible-rows.tsx';
import type { ServiceUse, ServiceUses } from './use-service-uses.ts';

interface User {
  readonly icon: LucideIcon;
  readonly name: string;
  readonly detail: string;
  readonly count: string;
  readonly open: () => void;
}

interface UsedByProps {
  readonly service: Service;
  readonly uses: ServiceUses;
  /** With several InfluxDBs, a task's databases don't say which one it reads. */
  readonly isOnlyInflux: boolean;
}

export function UsedBy({ service, uses, isOnlyInflux }: UsedByProps): ReactElement | null {
  if (isOnlyInflux)
    return (
      <Users users={databasesOf(uses.tasks)} total={counted(uses.tasks.length, 'task')} isComplete={uses.isComplete} />
    );
  if (!isAlertService(service.section)) return null;

  const own = uses.of(service);
  const rules = new Set(own.flatMap((use) => use.rules));
  return <Users users={own.map(userOf)} total={counted(rules.size, 'rule')} isComplete={uses.isComplete} />;
}

function userOf({ topic, handler, script, rules }: ServiceUse): User {
  if (script !== undefined)
    return { icon: FileCode2, name: script, detail: 'in its script', count: '', open: () => openTask(script) };

  const count = rules.length === 0 ? '' : counted(rules.length, 'rule');
  return { icon: Split, name: topic, detail: `handler ${handler}`, count, open: () => openTopic(topic) };
}

function databasesOf(tasks: readonly ListedTask[]): readonly User[] {
  const names = tasks.flatMap(({ dbrps }) => dbrps.map(({ db, rp }) => `${db}.${rp}`));
  const counts = [...grouped(names, (name) => name)].sort(([, a], [, b]) => b.length - a.length);

  return counts.map(([name, { length }]) => ({
    icon: Database,
    name,
    detail: '',
    count: counted(length, 'task'),
    open: () => openTaskSearch(name),
  }));
}

function openTaskSearch(text: string): void {
  openTaskList();
  openSearch(text, 'tasks');
}

function Users({
  users,
  total,
  isComplete,
}: {
  readonly users: readonly User[];
  readonly total: string;
  readonly isComplete: boolean;
}): ReactElement {
  const some = isComplete ? `Used by ${total}` : 'Used by these, and maybe by more';
  const none = isComplete ? 'Used by nobody' : 'It is not known who uses it.';

  return (
    <section aria-label="Used by" className="border-t border-line-1 px-4 pt-5 pb-3">
      <h3 className="px-2 pb-1.5 text-xs font-medium text-ink-3">{users.length === 0 ? none : some}</h3>
      <ul>
        <VisibleRows as="li" rows={users} keyOf={({ name, detail }) => `${name} ${detail}`} rowPx={32}>
          {({ icon, name, detail, count, open }, place) => (
            <li {...place}>
              <button
                type="button"
                onClick={open}
                className="flex h-8 w-full items-center gap-[9px] rounded-sm px-2 hover:bg-hover"
              >
                <Icon of={icon} size={14} className="text-ink-3" />
                <span className="truncate font-[550]">
                  <Named text={name} />
                </span>{' '}
                <span className="truncate text-xs text-ink-3">{detail}</span>{' '}
                <span className="num ml-auto text-xs text-ink-2">{count}</span>
                <Icon of={ChevronRight} size={14} className="text-ink-2" />
              </button>
            </li>
          )}
        </VisibleRows>
      </ul>
    </section>
  );
}

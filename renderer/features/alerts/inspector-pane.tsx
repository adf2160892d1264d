/** The parts that the details of a firing alert and those of an entry in the history share. */
import { ChevronRight } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { receiverWords } from '../../shared/alerts/receiver-words.ts';
import { openTask, openTopic } from '../../shared/app/session.ts';
import { handlerIcon } from '../../shared/icons/handler-icons.ts';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';

interface PaneProps {
  readonly label: string;
  readonly isDrawer: boolean;
  readonly isWide?: boolean;
  readonly children: ReactNode;
}

export function InspectorPane({ label, isDrawer, isWide = false, children }: PaneProps): ReactElement {
  return (
    <aside
      data-region="inspector"
      aria-label={label}
      tabIndex={0}
      className={classes(
        'flex shrink-0 flex-col overflow-x-hidden overflow-y-auto bg-raised text-xs [overflow-wrap:anywhere]',
        isWide ? 'w-[min(860px,100%)]' : 'w-[min(var(--kl-w-inspector),100%)]',
        !isDrawer && (isWide ? 'max-w-2/3' : 'max-w-1/3'),
        isDrawer ? 'appear absolute inset-y-0 right-0 z-20 shadow-menu' : 'border-l border-line-1',
      )}
    >
      {children}
    </aside>
  );
}

interface FactsProps {
  readonly alert: {
    readonly topic: string;
    readonly task?: string | undefined;
    readonly tags?: Readonly<Record<string, string>> | undefined;
  };
  /** False for the alert of a group or a summary. */
  readonly hasTask?: boolean;
  /** The terms and descriptions that come first. */
  readonly children: ReactNode;
}

export function AlertFacts({ alert: { topic, task, tags }, hasTask = true, children }: FactsProps): ReactElement {
  return (
    <dl className="grid grid-cols-[46px_minmax(0,1fr)] items-baseline leading-6 [&>dt]:text-ink-3">
      {children}
      {hasTask && (
        <>
          <dt>Task</dt>
          <dd>
            {task === undefined || task === '' ? 'unknown' : <FactLink text={task} onClick={() => openTask(task)} />}
          </dd>
        </>
      )}
      {topic !== '' && (
        <>
          <dt>Topic</dt>
          <dd>
            <FactLink text={topic} onClick={() => openTopic(topic)} />
          </dd>
        </>
      )}
      <dt>Tags</dt>
      <dd className="flex min-w-0 flex-wrap gap-1">
        {tags === undefined ? 'unknown' : Object.keys(tags).length === 0 && 'none'}
        {Object.entries(tags ?? {}).map(([name, value]) => (
          <span key={name} className="mono rounded-sm bg-grey-soft px-[7px] leading-5">
            {name}={value}
          </span>
        ))}
      </dd>
    </dl>
  );
}

function FactLink({ text, onClick }: { readonly text: string; readonly onClick: () => void }): ReactElement {
  return (
    <button
      type="button"
      onClick={onClick}
      className="flex w-full items-baseline justify-between gap-2 whitespace-normal hover:underline"
    >
      <Named text={text} />
      <Icon of={ChevronRight} size={14} className="self-center text-ink-2" />
    </button>
  );
}

interface HandlerItemProps {
  readonly id: string;
  readonly kind: string;
  readonly options?: HandlerSpec['options'] | undefined;
  /** A few words, at the right of the handler's name. */
  readonly text: string;
  readonly isBad: boolean;
  readonly error?: string | undefined;
  readonly children?: ReactNode;
}

export function HandlerItem({
  id,
  kind,
  options = null,
  text,
  isBad,
  error,
  children,
}: HandlerItemProps): ReactElement {
  const { title, target } = receiverWords({ kind, options });
  const channel = /^[#@]/.test(target) ? ` ${target}` : '';

  return (
    <li className="flex gap-2 text-ink-2">
      <Icon of={handlerIcon(kind)} size={14} className="mt-[3px]" />
      <div className="grid min-w-0 flex-1 gap-0.5">
        <p className="flex flex-wrap items-baseline gap-x-1.5">
          <b title={target} className="text-sm font-medium text-ink-1 empty:hidden">
            {title + channel}
          </b>{' '}
          {id} <span className={classes('num ml-auto', isBad && 'font-[550] text-dead')}>{text}</span>
        </p>
        {error && <p className="font-mono select-text">{error}</p>}
        {children}
      </div>
    </li>
  );
}

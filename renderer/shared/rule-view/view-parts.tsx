/** The parts that every view of a replay has: its headline, its source, and what takes the chart's place. */
import { History } from 'lucide-react';
import { useState, type KeyboardEvent, type ReactElement, type ReactNode } from 'react';
import { isErrorOf } from '../../../member/base/errors/error-words.ts';
import type { ViewRead } from '../../../member/base/rules/rule-view.ts';
import { capital, counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { useTabs } from '../app/cluster-tabs.ts';
import { useIsLab } from '../app/lab-context.tsx';
import type { InfluxChoice } from '../backtest/backtest-run.ts';
import {
  addressProblem,
  chooseInflux,
  ChooseInflux,
  InfluxFields,
  useInfluxChoice,
} from '../backtest/influx-choice.tsx';
import { StartInflux } from '../try-script/start-influx.tsx';
import { useAccess } from './use-access.ts';
import type { ViewState } from './use-view.ts';
import type { ViewTrouble } from './view-trouble.ts';
import type { Headline } from './view-words.ts';

export function ViewHeadline({
  of: { title, text },
  isBusy = false,
  children,
}: {
  readonly of: Headline;
  readonly isBusy?: boolean;
  readonly children?: ReactNode;
}): ReactElement {
  return (
    <div className="flex shrink-0 items-start gap-4">
      <div
        role="status"
        aria-label="What it sees"
        aria-busy={isBusy}
        className="min-w-0 flex-1 text-sm wrap-anywhere select-text"
      >
        <p className="line-clamp-4 text-md leading-[22px] font-semibold tracking-[-.006em]">{title}</p>{' '}
        <p className="mt-px line-clamp-4 text-ink-2 empty:hidden">{text.trim()}</p>
      </div>
      {children}
    </div>
  );
}

export const linkLook = 'min-h-6 shrink-0 text-ink-2 underline decoration-line-3 underline-offset-3 hover:text-ink-1';

export function SourceLine({
  read,
  className,
  children,
}: {
  readonly read: ViewRead | undefined;
  readonly className?: string;
  readonly children: string;
}): ReactElement {
  const [isOpen, setOpen] = useState(false);

  return (
    <div className={classes('shrink-0 text-xs text-ink-3', className)}>
      <p className="flex min-h-8 items-center gap-[7px]">
        <Icon of={History} size={13} className="shrink-0" />
        <span className="min-w-0 flex-1 py-1">{children}</span>
        {read !== undefined && read.statements.length > 0 && (
          <button type="button" aria-expanded={isOpen} className={linkLook} onClick={() => setOpen(!isOpen)}>
            What was read
          </button>
        )}
      </p>
      {isOpen && read !== undefined && (
        <div
          role="region"
          aria-label="What was read"
          tabIndex={0}
          className="grid max-h-28 gap-1 overflow-y-auto pb-2 text-ink-2"
        >
          <p>
            It uses {counted(read.points, 'point')}
            {read.queries > 0 && `, and has sent ${counted(read.queries, 'query', 'queries')} since it was opened`}.
            {read.isShortened && ' The range was shortened, so that InfluxDB has little work.'}
          </p>
          <Statements of={read.statements} />
        </div>
      )}
    </div>
  );
}

function Statements({ of: statements }: { readonly of: readonly string[] }): ReactElement {
  return (
    <>
      {[...new Set(statements)].map((statement) => (
        <p key={statement} className="mono text-xs wrap-anywhere select-text">
          {statement}
        </p>
      ))}
    </>
  );
}

/** For each kind of read that needs the user's consent. */
const askingWords = {
  batch: {
    title: 'This rule has its own query, which may be heavy.',
    text: 'It runs once for each time that it was due, newest first, for at most five seconds.',
    button: 'Run the query',
  },
  'other-data': { title: 'The draft needs other data.', text: 'Nothing is read until you say so.', button: 'Read it' },
  size: {
    title: 'One minute of this rule’s data is too much to read unasked.',
    text: 'Up to 2 000 000 points would be read.',
    button: 'Read it',
  },
} as const;

export function troubleHeadline(trouble: ViewTrouble): Headline {
  switch (trouble.kind) {
    case 'off':
      return { title: 'Replays are switched off for this connection.', text: 'Nothing is read from InfluxDB.' };
    case 'no-influx':
      return { title: 'No InfluxDB is known, so there are no values.', text: '' };
    case 'no-member':
      return { title: 'No member responds, so it is unknown which InfluxDB has the values.', text: '' };
    case 'hidden':
      return {
        title: 'Your login may not read scripts, so only levels are shown.',
        text: 'Nothing is read from InfluxDB.',
      };
    case 'asking':
      return { title: askingWords[trouble.why].title, text: askingWords[trouble.why].text };
    case 'failed':
      return {
        title: failureTitles[trouble.cause],
        text: trouble.cause === 'unread' ? '' : `${capital(trouble.message).replace(/\.$/, '')}.`,
      };
  }
}

const failureTitles = {
  script: 'The script can’t run.',
  data: 'The data can’t be read.',
  unreplayable: 'This rule can’t be replayed.',
  login: 'InfluxDB wants a login.',
  unreachable: 'InfluxDB has not answered.',
  refused: 'The points could not be read.',
  unread: 'Nothing has been read yet.',
} as const;

/** What the user can do about a trouble. Null if there is nothing. */
export function TroubleRemedy({
  trouble,
  allow,
  children,
}: {
  readonly trouble: ViewTrouble;
  readonly allow: ViewState['allow'];
  readonly children?: ReactNode;
}): ReactElement | null {
  const isLab = useIsLab();

  if (trouble.kind === 'asking')
    return (
      <div className="grid shrink-0 justify-items-start gap-2">
        <div
          role="region"
          aria-label="What would be read"
          tabIndex={0}
          className="grid max-h-28 w-full gap-1 overflow-y-auto rounded-md bg-sunken px-3 py-2 shadow-line"
        >
          <Statements of={trouble.statements} />
        </div>
        <Button onClick={() => allow(trouble.consent)}>{askingWords[trouble.why].button}</Button>
      </div>
    );

  const cause = trouble.kind === 'failed' ? trouble.cause : trouble.kind;
  if (trouble.kind === 'failed' && isLab && isErrorOf('needs-influx', trouble.message))
    return <StartInflux why="This query needs InfluxDB." />;
  if (cause === 'login' && !isLab) return <InfluxLogin onDone={() => allow(null)} />;
  if (!['no-influx', 'no-member', 'unreachable', 'refused', 'unread', 'off'].includes(cause)) return null;

  return (
    <div className="flex shrink-0 flex-wrap items-center gap-2 empty:hidden">
      {trouble.kind === 'failed' && <Button onClick={() => allow(null)}>Try again</Button>}
      {!isLab && cause !== 'off' && <ChooseInflux />}
      {children}
    </div>
  );
}

/** One login serves the whole connection. */
function InfluxLogin({ onDone }: { readonly onDone: () => void }): ReactElement {
  const saved = useInfluxChoice();
  const access = useAccess();
  const usual = typeof access === 'string' ? '' : access.influx.replace(/(?<=\/\/)[^/@]*@/, '');
  const { window: link } = useTabs();
  const [typed, setTyped] = useState<Partial<InfluxChoice>>({});
  const choice = { ...saved, ...typed };
  const isValid = addressProblem(choice.influx ?? '') === null;

  const logIn = async (): Promise<void> => {
    await chooseInflux(link, saved, choice.isKept ? { ...choice, influx: choice.influx ?? usual } : choice);
    if (choice.user === saved.user && choice.password === saved.password) onDone();
  };

  // In a confirmation, Enter must not confirm the change.
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !(event.target instanceof HTMLInputElement)) return;

    event.preventDefault();
    if (isValid) void logIn();
  };

  return (
    <div
      role="group"
      aria-label="InfluxDB’s login"
      onKeyDown={onKeyDown}
      className="grid max-w-[460px] shrink-0 gap-2.5"
    >
      <InfluxFields choice={choice} usual={usual} onChange={(part) => setTyped({ ...typed, ...part })} />
      <Button className="justify-self-start" isOff={!isValid} onClick={logIn}>
        Use this login
      </Button>
    </div>
  );
}

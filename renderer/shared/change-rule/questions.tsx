/** The questions that a change to a rule asks. They outlast its page, and the palette asks them too. */
import { Fragment, useState, type ComponentProps, type ReactElement } from 'react';
import { create } from 'zustand';
import type { RuleAlert, RuleChoice } from '../../../electron/contract/rule-change.ts';
import { firingKey } from '../../../member/api/firing-account.ts';
import { useIsLab } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { VisibleRows } from '../../ui/visible-rows.tsx';

/** For each cluster, the questions in the order in which they were asked. */
const useQuestions = create<Readonly<Record<string, readonly ReactElement[]>>>(() => ({}));
let askedCount = 0;

/** Shows the oldest unanswered question of the cluster on screen. */
export function OpenQuestion(): ReactElement | null {
  const cluster = useSession((state) => state.cluster);
  return useQuestions((byCluster) => byCluster[cluster]?.[0] ?? null);
}

/** Queues a dialog in this cluster's tab. Resolves with what the dialog passes to `answer`. */
export function ask<T>(cluster: string, render: (answer: (value: T) => void) => ReactElement): Promise<T> {
  return new Promise((resolve) => {
    const answer = (value: T): void => {
      useQuestions.setState((byCluster) => ({
        [cluster]: (byCluster[cluster] ?? []).filter((other) => other !== question),
      }));
      resolve(value);
    };

    const question = <Fragment key={askedCount++}>{render(answer)}</Fragment>;
    useQuestions.setState((byCluster) => ({ [cluster]: [...(byCluster[cluster] ?? []), question] }));
  });
}

function Question(props: Omit<ComponentProps<typeof Dialog>, 'isOpen'>): ReactElement {
  return <Dialog role="alertdialog" isOpen width={560} className="wrap-anywhere" {...props} />;
}

/** What becomes of open alerts. It is `none` if there is none that the app could end. */
type AlertsChoice = RuleChoice['alerts'];

export interface AlertsQuestion {
  readonly alerts: readonly RuleAlert[];
  /** Why there may be more. */
  readonly unknown: string | null;
  readonly title: string;
  readonly text: string;
  /** The main button. */
  readonly action: string;
  /** The answers, if they are not to end the alerts now or to keep them open. */
  readonly answers?: Readonly<Record<'end' | 'keep', string>>;
  /** What each answer leads to. */
  readonly effects: Readonly<Record<'end' | 'keep', string>>;
  /** The answer that a lab preselects. On a connection, the user must choose. */
  readonly usual: 'end' | 'keep';
}

/** Null if the user cancels. */
export function askAboutAlerts(cluster: string, question: AlertsQuestion): Promise<AlertsChoice | null> {
  return ask(cluster, (answer) => <AlertsDialog question={question} answer={answer} />);
}

function AlertsDialog({
  question,
  answer,
}: {
  readonly question: AlertsQuestion;
  readonly answer: (choice: AlertsChoice | null) => void;
}): ReactElement {
  const { title, text, action, effects, usual, alerts, unknown } = question;
  const [choice, setChoice] = useState(useIsLab() ? usual : null);

  const clearable = alerts.filter(({ canClear }) => canClear);
  const others = alerts.filter(({ canClear }) => !canClear);

  // Null while the user has yet to choose.
  const result = clearable.length === 0 ? 'none' : choice;
  const them = clearable.length === 1 ? 'it' : 'them';
  const { answers = { end: `End ${them}`, keep: `Keep ${them} open` } } = question;

  return (
    <Question
      label={title}
      onClose={() => answer(null)}
      confirm={{ children: action, isOff: result === null, onClick: () => answer(result) }}
    >
      <div className="grid min-h-0 gap-3 overflow-y-auto px-[22px] pb-4">
        <p className="text-ink-2">{text}</p>
        {unknown !== null && <p className="text-suspect">It is unknown which alerts are open. {unknown}</p>}
        {clearable.length > 0 && (
          <>
            <AlertList label="Open alerts" alerts={clearable} />
            <div role="radiogroup" aria-label="What becomes of the open alerts" className="grid gap-2">
              {(['end', 'keep'] as const).map((value) => (
                <label key={value} className="flex gap-2.5">
                  <input
                    type="radio"
                    name="open alerts"
                    checked={choice === value}
                    onChange={() => setChoice(value)}
                    className="mt-0.5 size-4 shrink-0 accent-(--kl-solid)"
                  />
                  <span>
                    <b className="block font-[550]">{answers[value]}</b>{' '}
                    <span className="text-xs text-ink-2">{effects[value]}</span>
                  </span>
                </label>
              ))}
            </div>
          </>
        )}
        {others.length > 0 && (
          <>
            <p>These alerts may stay open, and can’t be ended from here. End them at their receivers.</p>
            <AlertList label="Alerts that may stay open" alerts={others} />
          </>
        )}
      </div>
    </Question>
  );
}

function AlertList({ label, alerts }: { readonly label: string; readonly alerts: readonly RuleAlert[] }): ReactElement {
  return (
    <ul
      aria-label={label}
      tabIndex={0}
      className="max-h-36 overflow-y-auto rounded-md bg-sunken px-3 py-1.5 shadow-line-1"
    >
      <VisibleRows rows={alerts} keyOf={firingKey} rowPx={24} as="li">
        {({ id, topic, level }, place) => (
          <li {...place} className="flex min-h-6 items-center gap-2">
            <SeverityGlyph of={level} size={13} />
            <span className="sr-only">{level}</span> {id} <span className="ml-auto text-xs text-ink-2">in {topic}</span>
          </li>
        )}
      </VisibleRows>
    </ul>
  );
}

interface RetryQuestion {
  readonly title: string;
  readonly failures: readonly string[];
  /** How things stand if the user stops here. */
  readonly left: readonly string[];
  /** The button that goes on in spite of the failures, such as `Delete anyway`. */
  readonly skip: string | undefined;
}

export function askToRetry(cluster: string, { title, failures, left, skip }: RetryQuestion) {
  return ask<'retry' | 'skip' | 'stop'>(cluster, (answer) => (
    <Question
      label={title}
      onClose={() => answer('stop')}
      foot={
        <>
          <Button look="ghost" className="ml-auto" onClick={() => answer('stop')}>
            Stop here
          </Button>
          {skip !== undefined && (
            <Button look="danger" onClick={() => answer('skip')}>
              {skip}
            </Button>
          )}
          <Button look="primary" onClick={() => answer('retry')}>
            Retry
          </Button>
        </>
      }
    >
      <Sentences first={failures} rest={left} />
    </Question>
  ));
}

interface FinishQuestion {
  readonly title: string;
  readonly left: readonly string[];
  /** False if the app can't finish it. `advice` then says why. */
  readonly canFinish: boolean;
  /** The commands that *Finish* is known to send. */
  readonly commands: readonly string[];
  readonly advice: string;
}

/** Returns whether the user wants the change finished. */
export function askToFinish(cluster: string, question: FinishQuestion): Promise<boolean> {
  const { title, left, canFinish, commands, advice } = question;

  return ask(cluster, (answer) => (
    <Question
      label={title}
      onClose={() => answer(false)}
      foot={
        <span className="ml-auto flex gap-2">
          <Button look={canFinish ? 'ghost' : 'primary'} onClick={() => answer(false)}>
            {canFinish ? 'Leave it' : 'Close'}
          </Button>
          {canFinish && (
            <Button look="primary" onClick={() => answer(true)}>
              Finish
            </Button>
          )}
        </span>
      }
    >
      <Sentences first={left} rest={[advice]} commands={commands} />
    </Question>
  ));
}

interface SentencesProps {
  readonly first: readonly string[];
  readonly rest: readonly string[];
  readonly commands?: readonly string[];
}

function Sentences({ first, rest, commands = [] }: SentencesProps): ReactElement {
  return (
    <div className="grid min-h-0 gap-2 overflow-y-auto px-[22px] pb-4">
      {Array.from(new Set(first), (sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      <p className="text-ink-2">{rest.join(' ')}</p>
      {commands.length > 0 && (
        <ul aria-label="Commands" className="mono grid gap-1 rounded-md bg-sunken px-3 py-1.5 text-xs shadow-line-1">
          {commands.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      )}
    </div>
  );
}

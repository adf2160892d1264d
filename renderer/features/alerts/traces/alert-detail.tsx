import { Check, Copy, History, SquareTerminal, Zap } from 'lucide-react';
import { Fragment, useState, type ReactElement } from 'react';
import { startOf } from '../../../../electron/contract/alert-times.ts';
import { filmMs } from '../../../../electron/contract/film.ts';
import type { AlertRecord } from '../../../../electron/contract/state.ts';
import { useIsLab, useLab, useWorld } from '../../../shared/app/lab-context.tsx';
import { Sentence } from '../../../shared/text/sentence.tsx';
import { goTo, select, session } from '../../../shared/app/session.ts';
import { usePresent } from '../../../shared/history/use-present.ts';
import {
  alertAsText,
  alertRows,
  alertSentence,
  type AlertRow,
  type OutcomeTone,
} from '../../../state/selectors/alerts.ts';
import { showTopicCommand } from '../../../state/selectors/commands.ts';
import { zone } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { Chip, SeverityChip, type ChipTone } from '../../../ui/chip.tsx';
import { copyText } from '../../../ui/clipboard.ts';
import { CopyButton } from '../../../ui/copy-button.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { LifePicture } from './life-picture.tsx';
import { classes } from '../../../ui/class-names.ts';

export function AlertDetail({ alert }: { readonly alert: AlertRecord }): ReactElement | null {
  const host = useWorld((world) => world.host);
  const history = useWorld((world) => world.history);
  const isLab = useIsLab();
  if (host === null) return null;
  return (
    <section
      aria-label="Alert detail"
      className="flex min-h-0 min-w-0 flex-1 flex-col overflow-x-hidden overflow-y-auto"
      tabIndex={0}
    >
      <div className="px-5 pt-4 pb-3.5">
        <div className="flex flex-wrap items-center gap-x-2 gap-y-1">
          <Fragment key={`title ${alert.key}`}>
            <SeverityChip of={alert.level} />
            <h2 className="overflow-hidden text-lg font-semibold tracking-[-.012em] text-ellipsis whitespace-nowrap">
              {alert.event}
            </h2>
            <span className="text-xs whitespace-nowrap text-ink-3">topic {alert.topic}</span>
            {alert.inline && <Chip tone="suspect">inline handler, one per member</Chip>}
          </Fragment>
          <span className="ml-auto flex items-center">
            {isLab && <ShowMoment alert={alert} />}
            <CopyAsText key={alert.key} text={() => alertAsText(host, history, alert)} />
          </span>
        </div>
        <p role="status" aria-label="What happened to this alert" className="mt-2 max-w-[780px] text-md">
          <Sentence parts={alertSentence(host, history, alert)} />
        </p>
      </div>
      <LifePicture alert={alert} />
      <DidTable rows={alertRows(host, history, alert)} />
      <div className="mt-auto flex items-center gap-2.5 border-t border-line-1 px-5 py-2 text-xs text-ink-2">
        <Icon of={SquareTerminal} size={14} className="text-ink-3" />
        <span className="mono overflow-hidden text-ellipsis whitespace-nowrap">{showTopicCommand(alert.topic)}</span>
        <CopyButton label="Copy command" text={showTopicCommand(alert.topic)} />
        <span className="ml-auto whitespace-nowrap text-ink-3">Times are in {zone(alert.at)}</span>
      </div>
    </section>
  );
}

function ShowMoment({ alert }: { readonly alert: AlertRecord }): ReactElement {
  const { replay } = useLab().feed;
  const present = usePresent();
  const isKept = replay.isFilm || present - startOf(alert) < filmMs;
  const show = (): void => {
    session.setState({ alertKey: alert.key, topic: alert.topic });
    replay.showAlert(alert);
    goTo('topology');
  };
  return (
    <Button
      look="ghost"
      icon={History}
      isOff={!isKept}
      title={isKept ? undefined : 'The timeline only covers the last hour.'}
      onClick={show}
    >
      Show this moment
    </Button>
  );
}

function CopyAsText({ text }: { readonly text: () => string }): ReactElement {
  const [isCopied, setCopied] = useState(false);
  return (
    <Button
      look="ghost"
      icon={isCopied ? Check : Copy}
      onClick={() => void copyText(text()).then(setCopied)}
      onBlur={() => setCopied(false)}
    >
      Copy as text
    </Button>
  );
}

const tones: Readonly<Record<OutcomeTone, ChipTone>> = {
  plain: 'plain',
  good: 'alive',
  fault: 'fault',
  warning: 'suspect',
  bad: 'dead',
};
const cell =
  '[&_td]:h-(--kl-h-row) [&_td]:border-b [&_td]:border-line-1 [&_td]:px-3 [&_td:first-child]:pl-5 [&_td:last-child]:pr-5';

function DidTable({ rows }: { readonly rows: readonly AlertRow[] }): ReactElement {
  return (
    <table
      aria-label="What each member did"
      className="w-full border-collapse text-xs whitespace-nowrap [&_tr:last-child_td]:border-b-0"
    >
      <thead>
        <tr
          className={classes(
            'text-2xs text-ink-3 [&_th]:h-7 [&_th]:border-b [&_th]:border-line-1 [&_th]:px-3',
            '[&_th:first-child]:pl-5 [&_th:last-child]:pr-5',
          )}
        >
          <th scope="col" className="w-26">
            After
          </th>
          <th scope="col" className="w-28">
            Member
          </th>
          <th scope="col" className="w-[70px]">
            Role
          </th>
          <th scope="col">Action</th>
          <th scope="col" className="!text-right">
            Outcome
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.key} className={cell}>
            <td className="num text-ink-2">{row.after}</td>
            <td>
              <button
                type="button"
                className="font-[550] hover:underline"
                onClick={() => {
                  goTo('topology');
                  select({ kind: 'member', name: row.member });
                }}
              >
                {row.member}
              </button>
            </td>
            <td className="text-ink-2">{row.role}</td>
            <td className="max-w-0 overflow-hidden text-ellipsis" title={row.did}>
              {row.did}
            </td>
            <td className="w-0 text-right">
              <Chip tone={tones[row.tone]}>
                {row.tone === 'fault' && <Icon of={Zap} size={11} />}
                {row.tone === 'good' && <Icon of={Check} size={11} />}
                {row.outcome}
              </Chip>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** An event's way through the members, as the window saw it. */
import { Check, Copy, History, Zap } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { startOf } from '../../../../electron/contract/alert-times.ts';
import { filmMs } from '../../../../electron/contract/film.ts';
import type { AlertRecord } from '../../../../electron/contract/state.ts';
import { useHost, useLab, useWorld } from '../../../shared/app/lab-context.tsx';
import { Sentence } from '../../../shared/text/sentence.tsx';
import { goTo, openDetails, session } from '../../../shared/app/session.ts';
import { usePresent } from '../../../shared/past-view/use-present.ts';
import {
  alertAsText,
  alertRows,
  alertSentence,
  type AlertRow,
  type OutcomeTone,
} from '../../../state/selectors/alerts.ts';
import { Button } from '../../../ui/button.tsx';
import { Chip, type ChipTone } from '../../../ui/chip.tsx';
import { copyText } from '../../../ui/clipboard.ts';
import { Icon } from '../../../ui/icon.tsx';
import { LifePicture } from './life-picture.tsx';
import { classes } from '../../../ui/class-names.ts';

export function Trace({ alert }: { readonly alert: AlertRecord }): ReactElement {
  const [host, statusLog] = [useHost((state) => state), useWorld((world) => world.statusLog)];
  return (
    <section aria-label="Trace" className="shrink-0 border-b border-line-1">
      <p role="status" aria-label="What happened to this alert" className="px-4 py-3 text-md">
        <Sentence parts={alertSentence(host, statusLog, alert)} />
        {alert.inline && (
          <Chip tone="suspect" className="ml-2">
            inline handler, one per member
          </Chip>
        )}
      </p>
      <LifePicture alert={alert} />
      <DidTable rows={alertRows(host, statusLog, alert)} />
    </section>
  );
}

export function TraceActions({ alert }: { readonly alert: AlertRecord }): ReactElement {
  const [host, statusLog] = [useHost((state) => state), useWorld((world) => world.statusLog)];
  return (
    <>
      {host.connection === null && <ShowMoment alert={alert} />}
      <CopyAsText text={() => alertAsText(host, statusLog, alert)} />
    </>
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
                  openDetails({ kind: 'member', name: row.member });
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

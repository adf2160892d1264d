import { Check, CircleX, FileText, Info, Play, RefreshCw, Square, TriangleAlert, type LucideIcon } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import type { TroubleFacts } from '../../../electron/contract/requests.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost, useLab } from '../../shared/app/lab-context.tsx';
import { Fact, ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { goTo, openLog } from '../../shared/app/session.ts';
import { showMoment } from '../../shared/past-view/show-moment.ts';
import { hostCall } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';
import { Time } from '../../shared/text/time.tsx';
import { age, bytes, clock, duration, figure, finePercent } from '../../state/selectors/words.ts';
import { Bar } from '../../ui/bar.tsx';
import { Button } from '../../ui/button.tsx';
import { CopyButton } from '../../ui/copy-button.tsx';
import { FoldButton } from '../../ui/fold.tsx';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { useNow } from '../../ui/use-now.ts';
import { ReportDialog } from './report-dialog.tsx';

/** The first things to check if something does not work: processes, ports, queues, errors and versions. */
export default function TroubleshootingScreen(): ReactElement {
  const { value: facts, error, again: look } = useQuestion(useLab().bridge, hostCall('trouble.read', null));
  const version = useHost((host) => host.version);
  const dir = useHost((host) => host.lab.plan.dir);
  const since = useHost((host) => host.processes.find(({ name }) => name === 'host')?.since ?? null);
  const now = useNow(1000);
  const [isReporting, setReporting] = useState(false);
  return (
    <>
      <ScreenHeader
        title="Troubleshooting"
        facts={
          <>
            <Fact>
              host <b className="num">{version}</b>
            </Fact>
            {since !== null && (
              <Fact>
                up <b className="num">{age(now - since)}</b>
              </Fact>
            )}
            <Fact>nothing leaves this computer</Fact>
          </>
        }
        actions={
          <>
            <span className="flex items-center gap-1 text-xs text-ink-2">
              Lab folder
              <CopyButton label="Copy folder path" text={dir} />
            </span>
            <Button look="primary" icon={FileText} onClick={() => setReporting(true)}>
              Write report
            </Button>
          </>
        }
      />
      <div data-region="canvas" tabIndex={0} className="min-h-0 flex-1 overflow-y-auto">
        {error !== null && (
          <ErrorPanel
            title="The checks could not be run."
            original={error.message}
            actions={<Button onClick={look}>Check again</Button>}
          />
        )}
        {facts === null && error === null && <LoadingPanel what="Checking ports, disk and processes" />}
        {facts !== null && <Checks facts={facts} onAgain={look} />}
        {facts !== null && <Events events={facts.events} />}
        <Processes />
        {facts !== null && (
          <>
            <Queues queues={facts.queues} />
            <Versions versions={facts.versions} />
          </>
        )}
      </div>
      {isReporting && <ReportDialog onClose={() => setReporting(false)} />}
    </>
  );
}

function Part({
  title,
  heading = title,
  note,
  action,
  children,
}: {
  readonly title: string;
  readonly heading?: ReactNode;
  readonly note?: ReactNode;
  readonly action?: ReactNode;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <section aria-label={title} className="border-b border-line-1 pb-3 last:border-b-0">
      <div className="flex min-h-11 items-center gap-2 pt-2 pr-3.5 pl-5">
        <h2 className="font-semibold">{heading}</h2>
        <span className="num text-xs text-ink-3">{note}</span>
        <span className="ml-auto">{action}</span>
      </div>
      {children}
    </section>
  );
}

function FoldedPart({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <section aria-label={title} className="border-b border-line-1">
      <FoldButton isOpen={isOpen} onChange={setOpen} className="h-10 px-5">
        {title}
      </FoldButton>
      {isOpen && <div className="pb-3">{children}</div>}
    </section>
  );
}

const cells =
  '[&_th]:h-7 [&_th]:px-3 [&_th]:text-2xs [&_th]:text-ink-3 [&_td]:h-(--kl-h-row) [&_td]:border-t [&_td]:border-line-1 ' +
  '[&_td]:px-3 [&_td:first-child]:pl-5 [&_th:first-child]:pl-5 [&_td:last-child]:pr-5 [&_th:last-child]:pr-5';

function Processes(): ReactElement {
  const processes = useHost((host) => host.processes);
  const plan = useHost((host) => host.lab.plan);
  const now = useNow(1000);
  const portsOf = (name: string): string => {
    const member = plan.members.find((one) => one.name === name);
    if (member !== undefined) return `${member.gossip} ${member.rpc} ${member.api}`;
    return name === 'host' ? `${plan.inboxPort} inbox` : '';
  };
  return (
    <Part title="Processes" note="started by this lab; they stop with it">
      <table aria-label="Processes" className={`w-full text-xs ${cells}`}>
        <thead>
          <tr>
            <th>Process</th>
            <th>Pid</th>
            <th>State</th>
            <th className="text-right">CPU</th>
            <th className="text-right">Memory</th>
            <th>Gossip, RPC, API</th>
            <th className="text-right">Up</th>
          </tr>
        </thead>
        <tbody>
          {processes.map(({ name, pid, state, since, cpu, memoryBytes }) => (
            <tr key={name}>
              <td className="font-[550]">{name}</td>
              <td className="num">{pid ?? '–'}</td>
              <td>
                <span className="flex items-center gap-1.5">
                  <StatusGlyph of={state === 'running' ? 'alive' : state} size={10} />
                  {state}
                </span>
              </td>
              <td className="num text-right">{cpu === null ? '–' : finePercent(cpu)}</td>
              <td className="num text-right">{memoryBytes === null ? '–' : bytes(memoryBytes)}</td>
              <td className="mono">{portsOf(name)}</td>
              <td className="num text-right text-ink-2">{state === 'running' ? age(now - since) : '–'}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Part>
  );
}

function Checks({
  facts,
  onAgain,
}: {
  readonly facts: TroubleFacts;
  readonly onAgain: () => Promise<void>;
}): ReactElement {
  const { isNarrow } = useFrame();
  const bad = facts.checks.filter(({ isFine }) => !isFine).length;
  const all = facts.checks.length;
  const verdict = (
    <span className="flex items-center gap-2 text-md">
      <Icon of={bad === 0 ? Check : TriangleAlert} size={16} className={bad === 0 ? 'text-alive' : 'text-suspect'} />
      {bad === 0 ? `All ${all} checks have passed.` : `${bad} of ${all} checks ${bad === 1 ? 'needs' : 'need'} a look.`}
    </span>
  );
  return (
    <Part
      title="Checks"
      heading={verdict}
      note={duration(facts.tookMs)}
      action={
        <Button look="ghost" icon={RefreshCw} onClick={onAgain}>
          Check again
        </Button>
      }
    >
      <ul className={`grid gap-x-8 px-5 text-xs ${isNarrow ? '' : 'grid-cols-2'}`}>
        {facts.checks
          .toSorted((a, b) => Number(a.isFine) - Number(b.isFine))
          .map(({ name, isFine, text }) => (
            <li key={name} className="flex min-h-[30px] items-center gap-2 border-b border-line-1">
              <Icon of={isFine ? Check : TriangleAlert} size={14} className={isFine ? 'text-alive' : 'text-suspect'} />
              <span className="w-32 shrink-0 font-[550]">
                {name}
                <span className="sr-only">{isFine ? ', passed' : ', to review'}</span>
              </span>
              <span title={text} className="min-w-0 truncate text-ink-2">
                {text}
              </span>
            </li>
          ))}
      </ul>
    </Part>
  );
}

const eventIcons: Readonly<Record<TroubleFacts['events'][number]['kind'], readonly [LucideIcon, string]>> = {
  error: [CircleX, 'text-dead'],
  exit: [Square, 'text-ink-2'],
  start: [Play, 'text-ink-3'],
};
const withTenths = (at: number): string => clock(at, 1);

function Events({ events }: Pick<TroubleFacts, 'events'>): ReactElement {
  const { replay } = useLab().feed;
  const lab = useHost((host) => host.lab.plan.name);
  const show = (at: number): void => {
    showMoment(replay, lab, at);
    goTo('topology');
  };
  return (
    <Part title="Recent errors and exits" note="exact messages, newest first">
      {events.length === 0 ? (
        <p className="flex items-center gap-2 px-5 text-xs text-ink-2">
          <Icon of={Info} size={14} /> Nothing has failed.
        </p>
      ) : (
        <ol className="max-h-72 overflow-y-auto" tabIndex={0} aria-label="Recent errors and exits">
          {events.map(({ at, name, kind, text }, index) => {
            const [icon, ink] = eventIcons[kind];
            return (
              <li
                key={`${at} ${index}`}
                className="flex min-h-9 items-center gap-3 border-t border-line-1 py-1.5 pr-3.5 pl-5 text-xs"
              >
                <Time at={at} format={withTenths} className="num w-18 shrink-0 text-ink-3" />
                <Icon of={icon} size={14} className={ink} />
                <span className="w-22 shrink-0 font-[550]">{name}</span>
                <span className={`min-w-0 flex-1 break-words whitespace-pre-wrap ${kind === 'error' ? 'mono' : ''}`}>
                  {text}
                </span>
                <Button look="ghost" className="text-xs!" onClick={() => show(at)}>
                  Show moment
                </Button>
                {name !== 'host' && (
                  <Button look="ghost" className="text-xs!" onClick={() => openLog(name)}>
                    Open log
                  </Button>
                )}
              </li>
            );
          })}
        </ol>
      )}
    </Part>
  );
}

function Queues({ queues }: Pick<TroubleFacts, 'queues'>): ReactElement {
  return (
    <FoldedPart title="Queues and journal">
      <ul className="grid grid-cols-4 gap-6 px-5">
        {queues.map(({ name, value, limit, unit }) => {
          const words = unit === 'bytes' ? bytes : figure;
          return (
            <li key={name} className="min-w-0">
              <div className="truncate text-xs text-ink-3">{name}</div>
              <div className="num text-lg font-semibold">{words(value)}</div>
              <Bar
                label={name}
                fraction={limit === 0 ? 0 : value / limit}
                fill="bg-ink-2"
                className="my-1.5 h-[3px]!"
              />
              <div className="num text-2xs text-ink-3">of {words(limit)}</div>
            </li>
          );
        })}
      </ul>
    </FoldedPart>
  );
}

function Versions({ versions }: Pick<TroubleFacts, 'versions'>): ReactElement {
  return (
    <FoldedPart title="Versions">
      <dl className="grid grid-cols-[repeat(auto-fill,minmax(220px,1fr))] gap-x-6 gap-y-1 px-5 text-xs">
        {versions.map(({ name, version }) => (
          <div key={name} className="flex gap-2">
            <dt className="text-ink-3">{name}</dt>
            <dd className="num min-w-0 truncate">{version}</dd>
          </div>
        ))}
      </dl>
    </FoldedPart>
  );
}

/** The sample hosts. Each has one menu for the pattern of its data, and a chart for planning the next minute. */
import { ChevronDown, Flame, Pause, Play, Wind } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import {
  cpuFields,
  idleAt,
  isIn,
  rackOf,
  shape as shapes,
  type Shape,
} from '../../../electron/contract/sample-data.ts';
import { incidentRule, isIncidentRule, ruleIncidents } from '../../../electron/contract/shipped-rules.ts';
import { getTask } from '../../../member/api/routes/tasks.ts';
import { useAnswering, useLive } from '../../shared/api/use-live.ts';
import { useCanChange, useHost, useIsLost } from '../../shared/app/lab-context.tsx';
import { useActions } from '../../shared/app/use-actions.tsx';
import { capital, listed, percent } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu, type MenuItem } from '../../ui/menu.tsx';
import { useNow } from '../../ui/use-now.ts';
import { card, columns, details, LatestPoints, ListTitle, RowToggle, Sparkline } from './data-parts.tsx';
import { hostAlerts, hostLine, pastSeconds, shapeOf, shapeWords, type DataHost } from './host-data.ts';
import { HostPlot } from './host-plot.tsx';
import { MemberRates, Readers, WrittenAs } from './member-rates.tsx';
import { onHostKey, ShapeDrawing, shapeName } from './shapes.tsx';
import { useTaken } from './use-taken.ts';

export function SampleHosts(): ReactElement {
  const hasHosts = useHost(({ data }) => data.hosts.length > 0);
  const isOff = useHost(({ data }) => data.kind === 'none');
  const isFollowing = useHost(({ data }) => data.following?.ended === null);
  const why = `They are off, because they would mix with ${isFollowing ? 'production’s hosts' : 'the data from your InfluxDB'}.`;
  const canStart = isOff && !isFollowing;
  return (
    <section aria-label="Sample hosts">
      {hasHosts ? <Hosts /> : <ListTitle title="Sample hosts" note={!canStart && why} />}
      {!hasHosts && canStart && <FirstShape />}
    </section>
  );
}

const sentences: Readonly<Record<Shape, string>> = {
  steady: 'Normal CPU usage, well below all thresholds.',
  spike: 'High CPU usage for a minute. Raises an alert.',
  gap: 'No data for 45 seconds, as if the host were down.',
  flapping: 'Alternates between high and normal CPU usage until stopped.',
};

function FirstShape(): ReactElement {
  const actions = useActions();
  const isLost = useIsLost();
  const begin = async (chosen: Shape): Promise<void> => {
    await actions.pauseData(false);
    if (chosen !== 'steady') await actions.shape('web-01', chosen);
  };
  return (
    <div className="grid gap-2.5">
      <p className="text-ink-2">This lab has no sample data. Choose which to send.</p>
      <div className="grid grid-cols-[repeat(4,minmax(0,176px))] gap-3">
        {shapes.options.map((each) => (
          <button
            key={each}
            type="button"
            disabled={isLost}
            onClick={() => void begin(each)}
            className="flex flex-col rounded-md bg-raised p-4 whitespace-normal shadow-line enabled:hover:bg-overlay disabled:opacity-50"
          >
            <ShapeDrawing of={each} scale={2} />
            <span className="mt-3 block font-semibold">{shapeName(each)}</span>
            <span className="block text-xs text-pretty text-ink-2">{sentences[each]}</span>
          </button>
        ))}
      </div>
    </div>
  );
}

function Hosts(): ReactElement {
  const data = useHost((host) => host.data);
  const [actions, canChange, isLost] = [useActions(), useCanChange(), useIsLost()];
  const now = useNow(1000);
  const [chosen, setChosen] = useState<readonly [string, Shape]>([data.hosts[0]?.host ?? '', 'spike']);
  const isPaused = data.writing.at(-1)?.until !== null;
  // The lines keep scrolling left while the generator is paused.
  const second = Math.floor((isPaused ? now : (data.lastPointAt ?? now)) / 1_000);
  const choose = (host: string, shape: Shape, afterSeconds?: number): void => {
    if (!canChange || isLost) return;
    setChosen([host, shape]);
    void actions.shape(host, shape, afterSeconds);
  };
  return (
    <>
      <ListTitle title="Sample hosts" note={isPaused ? 'paused' : 'CPU usage in the last 5 min'}>
        {canChange && (
          <Button
            look="ghost"
            icon={isPaused ? Play : Pause}
            isOff={isLost}
            onClick={() => actions.pauseData(!isPaused)}
          >
            {isPaused ? 'Resume' : 'Pause'}
          </Button>
        )}
      </ListTitle>
      <ul aria-label="Hosts" className={card}>
        {data.hosts.map((host) => (
          <HostRow
            key={host.host}
            host={host}
            second={second}
            onChoose={(shape, afterSeconds) => choose(host.host, shape, afterSeconds)}
          />
        ))}
      </ul>
      <OfferCommand line={`kapacitor-lab data ${chosen.join(' ')}`} />
    </>
  );
}

interface HostProps {
  readonly host: DataHost;
  readonly second: number;
  readonly onChoose: (shape: Shape, afterSeconds?: number) => void;
}

function HostRow(props: HostProps): ReactElement {
  const { host, second, onChoose } = props;
  const [isOpen, setOpen] = useState(false);
  const writing = useHost(({ data }) => data.writing);
  const values = hostLine(host, writing, second).values.slice(0, pastSeconds + 1);
  const busy = values.at(-1) ?? null;
  return (
    <li
      aria-label={`${host.host}, ${shapeWords(host, second)}`}
      onKeyDownCapture={(event) => onHostKey(event, onChoose)}
      className="border-line-1 not-first:border-t"
    >
      <div className={classes(columns, 'h-[35px]')}>
        <RowToggle isOpen={isOpen} onToggle={() => setOpen(!isOpen)}>
          <b className="font-semibold">{host.host}</b>
        </RowToggle>
        <span className="text-xs text-ink-3">rack {rackOf(host.host)}</span>
        <Sparkline values={values.filter((_, at) => at % 3 === 0)} range={[0, 100]} className="text-ink-3" />
        <span
          className={classes(
            'num text-right',
            busy === null || busy <= 80
              ? 'text-ink-2'
              : busy > 90
                ? 'font-semibold text-dead'
                : 'font-semibold text-warning',
          )}
        >
          {busy === null ? '–' : percent(busy / 100)}
        </span>
        <HostMenu {...props} />
      </div>
      {isOpen && <HostDetails {...props} />}
    </li>
  );
}

function HostMenu({ host, second, onChoose }: HostProps): ReactElement {
  const [actions, canChange, isLost] = [useActions(), useCanChange(), useIsLost()];
  const { host: name, incident } = host;
  const [shape, words] = [shapeOf(host, second), shapeWords(host, second)];
  const isHot = incident === 'hot' || isIncidentRule(incident);
  const item = (title: string, next: Shape): MenuItem => ({
    name: title,
    command: `kapacitor-lab data ${name} ${next}`,
    run: () => onChoose(next),
  });
  const groups: readonly (readonly MenuItem[])[] = [
    [isHot ? { ...item('End the alert', 'steady'), icon: Wind } : { ...item('Raise an alert', 'spike'), icon: Flame }],
    (['steady', 'gap', 'flapping'] as const).map((one) => ({
      ...item(capital(one), one),
      isChecked: one === shape && !isIncidentRule(incident),
    })),
    [
      {
        name: 'Reset all hosts',
        command: 'kapacitor-lab data all steady',
        run: () => void actions.shape('all', 'steady'),
      },
    ],
    // Choosing the running incident ends it.
    incidentRule.options.map((rule) => ({
      name: ruleIncidents[rule].name,
      detail: rule,
      isChecked: rule === incident,
      command: `kapacitor-lab fault incident ${name} ${rule}`,
      run: () => void actions.incident(name, rule === incident ? null : rule),
    })),
  ];
  return (
    <ButtonMenu
      label={`Data of ${name}`}
      groups={groups.map((group) => group.map((one) => ({ ...one, isOff: isLost || !canChange })))}
      width={340}
      isLong
      trigger={
        <Button
          look="ghost"
          data-host-menu
          aria-label={`Data of ${name}: ${words}`}
          title={capital(words)}
          className={classes(
            'num -mr-2 max-w-full justify-self-end',
            words === 'steady' ? 'font-normal!' : 'font-semibold! text-ink-1!',
          )}
        >
          <span className="truncate">{capital(words)}</span>
          <Icon of={ChevronDown} size={14} className="shrink-0" />
        </Button>
      }
    />
  );
}

const shownPoints = 10;

function HostDetails({ host, second, onChoose }: HostProps): ReactElement {
  const writing = useHost(({ data }) => data.writing);
  const alerts = useHost((state) => state.alerts);
  const [taken, limit, shape] = [useTaken(), useWarnLimit(), shapeOf(host, second)];
  // Members report each second's data with a short delay, so the newest second is not shown yet.
  const points = Array.from({ length: pastSeconds }, (_, ago) => second - 1 - ago)
    .flatMap((at) => {
      const idle = writing.some((span) => isIn(span, at)) ? idleAt(host.host, at, host.spans) : null;
      return idle === null ? [] : { at, idle };
    })
    .slice(0, shownPoints)
    .map(({ at, idle }) => ({
      at: at * 1_000,
      text: `cpu,cpu=cpu-total,host=${host.host} usage_idle=${idle.toFixed(1)},usage_user=${cpuFields(idle).usage_user.toFixed(1)}`,
      note: listed(
        taken
          .filter((one) => one.taken.some((each) => each.second === at))
          .map(({ name }) => name)
          .toSorted(),
      ),
    }));
  return (
    <div className={details}>
      <div className="col-span-full px-4 pt-3">
        <p className="flex justify-between gap-3 text-xs text-ink-3">
          <span>The last 5 minutes{limit !== null && `. cpu_high warns above ${percent(limit / 100)}`}</span>
          Click in the next minute to plan a change
        </p>
        <div className="h-[53px]">
          <HostPlot
            {...{ host, writing, second, limit }}
            alerts={hostAlerts(alerts, host.host, second)}
            onPlan={(afterSeconds) => onChoose(shape === 'steady' ? 'spike' : shape, afterSeconds)}
          />
        </div>
      </div>
      <MemberRates second={second} taken={taken} />
      <Readers />
      <WrittenAs />
      <LatestPoints points={points} />
    </div>
  );
}

/**
 * The CPU usage above which the sample task warns, read from its script. Null if the user has changed that part of the
 * script.
 */
function useWarnLimit(): number | null {
  const [member = null] = useAnswering();
  const { value } = useLive(member, getTask('cpu_high', ['script']), { everyMs: 10_000 });
  const idle = /^[ \t]*var warn = (\d+(?:\.\d+)?)$/m.exec(value?.script ?? '')?.[1];
  return idle === undefined ? null : 100 - Number(idle);
}

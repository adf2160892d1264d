/**
 * Shows a connection's details: which members it reaches, where it fails, and what the app is allowed to do on the
 * cluster.
 */
import { AppWindow, ArrowLeft, CircleX, FlaskConical, Pencil, RefreshCw, Trash2, TriangleAlert } from 'lucide-react';
import { useEffect, useMemo, useState, type ReactElement } from 'react';
import type { ConnectionSettings } from '../../../electron/contract/connections.ts';
import type { ConnectionState, HostState, LabMember } from '../../../electron/contract/state.ts';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { LabProvider, useLab, useWorld } from '../../shared/app/lab-context.tsx';
import { RatesChart } from '../../shared/screen/rates-chart.tsx';
import { connectTo, goHome } from '../../shared/app/session.ts';
import { remoteStory } from '../../state/selectors/remote-story.ts';
import { age, measured } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { LoadingPanel } from '../../ui/panels.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { useNow } from '../../ui/use-now.ts';
import { SafetyChips } from '../../shared/connections/safety-chips.tsx';
import { ConnectionTopics } from './connection-topics.tsx';
import { CopyDialog } from './copy-dialog.tsx';
import { SettingSwitch } from './safety-step.tsx';
import { ReachInspector } from './reach-inspector.tsx';
import { Ladder, reportMs, stepNames } from '../../shared/connections/ladder.tsx';

interface DetailProps {
  readonly settings: ConnectionSettings;
}

export function ConnectionDetail({ settings }: DetailProps): ReactElement {
  const tabs = useTabs();
  const { name } = settings;
  const looked = useMemo(() => tabs.look(name), [tabs, name]);
  useEffect(() => looked.enter(), [looked]);
  return (
    <LabProvider handle={looked.handle}>
      <main
        data-region="main"
        aria-label={`Connection ${name}`}
        className="col-span-full flex min-h-0 min-w-0 flex-col bg-canvas"
      >
        <Head settings={settings} />
        <Body settings={settings} />
      </main>
    </LabProvider>
  );
}

function Head({ settings }: DetailProps): ReactElement {
  const tabs = useTabs();
  const { bridge } = useLab();
  const { isNarrow } = useFrame();
  const { name, hue, urls } = settings;
  const [isCopying, setCopying] = useState(false);
  return (
    <header className="flex items-center gap-3 border-b border-line-1 px-5 py-2.5">
      <Button look="ghost" bare icon={ArrowLeft} aria-label="Back to Home" onClick={goHome} />
      <span className="h-9 w-1 rounded-xs" style={{ background: `var(--kl-hue-${hue})` }} />
      <div className="min-w-0">
        <h1 className="flex items-center gap-2 text-lg font-semibold tracking-[-.016em] whitespace-nowrap">
          {name} <SafetyChips settings={settings} />
        </h1>
        <p className="mono overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-3">{urls.join(' ')}</p>
      </div>
      <span className="ml-auto flex items-center gap-2">
        <Button
          icon={RefreshCw}
          bare={isNarrow}
          aria-label="Probe again"
          onClick={async () => void (await bridge.request('connection.probe', null))}
        >
          {isNarrow ? null : 'Probe again'}
        </Button>
        <Button icon={FlaskConical} onClick={() => setCopying(true)}>
          Copy into a lab
        </Button>
        {isCopying && <CopyDialog from={name} onClose={() => setCopying(false)} />}
        <Button icon={Pencil} bare={isNarrow} aria-label="Edit" onClick={() => connectTo(settings)}>
          {isNarrow ? null : 'Edit'}
        </Button>
        <Button look="primary" icon={AppWindow} spokenName={`Open ${name}`} onClick={() => tabs.open(name)}>
          Open in tab
        </Button>
      </span>
    </header>
  );
}

function Body({ settings }: DetailProps): ReactElement {
  const host = useWorld((world) => world.host);
  const now = useNow(1000);
  const [chosen, setChosen] = useState<string | null>(null);
  const connection = host?.connection ?? null;
  if (host === null || connection === null) return <LoadingPanel what="Connecting to the members" />;
  const story = remoteStory(host, now);
  const inspected = connection.reach.find(({ member }) => member === chosen);
  return (
    <div className="relative flex min-h-0 flex-1">
      <div className="min-w-0 flex-1 overflow-y-auto">
        <p
          role="status"
          className={classes(
            'flex min-h-11 items-center gap-2.5 border-b border-line-1 px-5 text-md',
            story.isWrong && 'bg-suspect-soft',
          )}
        >
          {story.isWrong && <Icon of={TriangleAlert} size={16} className="text-suspect" />}
          {story.text}
        </p>
        <Members host={host} reach={connection.reach} now={now} chosen={chosen} onChoose={setChosen} />
        <RatesChart />
        <Behaviour settings={settings} />
        <ConnectionTopics host={host} />
      </div>
      {inspected !== undefined && (
        <ReachInspector host={host} reach={inspected} now={now} onClose={() => setChosen(null)} />
      )}
    </div>
  );
}

interface MembersProps {
  readonly host: HostState;
  readonly reach: ConnectionState['reach'];
  readonly now: number;
  readonly chosen: string | null;
  readonly onChoose: (member: string) => void;
}

function Members({ host, reach, now, chosen, onChoose }: MembersProps): ReactElement {
  const head = 'h-8 px-2 text-2xs font-normal text-ink-3 first:pl-5 last:pr-5';
  return (
    <table aria-label={`Members of ${host.lab.plan.name}`} className="w-full text-start">
      <thead>
        <tr className="border-b border-line-1">
          <th className={head}>Member</th>
          <th className={head}>Reported status</th>
          <th className={head}>Reached</th>
          <th className={classes(head, 'text-right')}>Last response</th>
        </tr>
      </thead>
      <tbody>
        {reach.map(({ member: name, report, nextTryAt }) => {
          const member = host.members.find((each) => each.name === name);
          const failed = report?.steps.find(({ state }) => state === 'failed');
          return (
            <tr
              key={name}
              onClick={() => onChoose(name)}
              className={classes(
                'border-b border-line-1 align-top [&>td]:px-2 [&>td]:py-3 [&>td:first-child]:pl-5 [&>td:last-child]:pr-5',
                name === chosen ? 'bg-focus-soft [--kl-ink-3:var(--kl-ink-2)]' : 'hover:bg-hover',
              )}
            >
              <td className="font-[550] text-ink-1">
                {/* The row handles the click. The button makes it work from the keyboard. */}
                <button type="button" aria-expanded={name === chosen} className="text-start">
                  {name}
                </button>
              </td>
              <td>{member !== undefined && <Belief host={host} member={member} />}</td>
              <td className="max-w-0 min-w-72">
                <Ladder report={report} />
                {report !== null && report.cause !== null && (
                  <p className="mt-1.5 text-xs text-ink-2">
                    {report.cause}{' '}
                    {failed !== undefined && failed.detail !== '' && (
                      <span className="mono text-ink-3">
                        {stepNames[failed.id]}: {failed.detail}
                      </span>
                    )}
                  </p>
                )}
              </td>
              <td className="num text-right text-xs whitespace-nowrap">
                <Answered
                  member={member}
                  ms={report === null ? null : reportMs(report)}
                  nextTryAt={nextTryAt}
                  now={now}
                />
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/**
 * Shows this member's status as reported by the other members that respond. The status is unknown for Kapacitor 1.5.4,
 * which has no member list.
 */
function Belief({ host, member }: { readonly host: HostState; readonly member: LabMember }): ReactElement {
  const views = host.members
    .filter(({ name, process }) => name !== member.name && process === 'running')
    .flatMap((other) => other.views.filter((view) => view.member === member.name));
  const status = views[0]?.status;
  if (status === undefined) return <span className="text-xs text-ink-3">unknown</span>;
  return (
    <span className="flex items-center gap-2">
      <StatusGlyph of={status} /> {views.every((view) => view.status === status) ? status : 'disagree'}
    </span>
  );
}

function Answered({
  member,
  ms,
  nextTryAt,
  now,
}: {
  readonly member: LabMember | undefined;
  readonly ms: number | null;
  readonly nextTryAt: number | null;
  readonly now: number;
}): ReactElement {
  const isUp = member?.process === 'running';
  const seenAt = member?.seenAt ?? null;
  const seen = seenAt === null ? 'never' : `${age(now - seenAt)} ago`;
  return (
    <>
      <span className={isUp ? undefined : 'font-medium text-suspect'}>
        {seen}
        {isUp && ms !== null && `, ${measured(ms)}`}
      </span>
      {nextTryAt !== null && nextTryAt > now && (
        <span className="block text-ink-3">retrying in {age(nextTryAt - now)}</span>
      )}
    </>
  );
}

function Behaviour({ settings }: DetailProps): ReactElement {
  const tabs = useTabs();
  const [isRemoving, setRemoving] = useState(false);
  const { name, login, user, ca, tunnel, isReadOnly, isProduction, notifies } = settings;
  const fail = (title: string, original: string): void => showNote({ title, original, icon: CircleX, tone: 'bad' });
  const save = (part: Partial<ConnectionSettings>): void =>
    void tabs.window
      .request('connections.save', { settings: { ...settings, ...part }, secrets: {}, before: name })
      .then((saved) => {
        if (!saved.ok) fail(`Could not save the settings for ${name}.`, saved.error.message);
      });
  const remove = async (): Promise<void> => {
    tabs.close(name);
    const removed = await tabs.window.request('connections.remove', { name });
    if (!removed.ok) fail(`Could not forget ${name}.`, removed.error.message);
  };
  const logins = { none: 'No login.', password: `User ${user ?? ''}.`, token: 'Token login.' };
  return (
    <section aria-label="Connection settings" className="grid gap-3 px-5 py-4">
      <div className="grid grid-cols-2 gap-3">
        <SettingSwitch label="Read-only" on={isReadOnly} onChange={(on) => save({ isReadOnly: on })}>
          Nothing in this app can change the cluster until you switch this off.
        </SettingSwitch>
        <SettingSwitch label="Production" on={isProduction} onChange={(on) => save({ isProduction: on })}>
          You must type {name} before each change.
        </SettingSwitch>
        {window.desktop !== undefined && (
          <SettingSwitch label="Notifications" on={notifies} onChange={(on) => save({ notifies: on })}>
            A notification appears when an alert becomes WARNING or CRITICAL. Click it to see the alert here.
          </SettingSwitch>
        )}
      </div>
      <p className="flex items-center gap-2 text-xs text-ink-3">
        {logins[login]} {ca !== null && 'Private CA.'}{' '}
        {tunnel === null ? 'Direct connection.' : `SSH tunnel via ${tunnel.host}.`}
        <span className="ml-auto flex items-center gap-2">
          {isRemoving && <span>Saved secrets will be deleted too.</span>}
          <Button
            look={isRemoving ? 'danger' : 'ghost'}
            icon={Trash2}
            onClick={() => (isRemoving ? remove() : setRemoving(true))}
          >
            {isRemoving ? `Forget ${name}` : 'Forget this connection'}
          </Button>
        </span>
      </p>
    </section>
  );
}

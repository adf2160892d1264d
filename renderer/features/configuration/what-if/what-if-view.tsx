/**
 * Shows sliders for the cluster's settings and predicts their effects. The user can also measure the effects in the
 * lab.
 */
import { FilePen, Play } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import type { Measurement } from '../../../../electron/contract/configuration.ts';
import { measureCommand } from '../../../../electron/contract/config-command.ts';
import { withTomlChange, type TomlChange } from '../../../../member/base/config/toml-text.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import { configFile, useConfigs } from '../use-configs.ts';
import { changeDraft } from '../../../shared/app/drafts.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useCanChange, useLab, useMemberNames } from '../../../shared/app/lab-context.tsx';
import { Fact, ScreenHeader } from '../../../shared/screen-parts/screen-header.tsx';
import { goTo } from '../../../shared/app/session.ts';
import { hostCall } from '../../../shared/query/question.ts';
import { useQuestion } from '../../../shared/query/use-question.ts';
import { figure, goDuration, hourMinute } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { CheckField } from '../../../ui/fields.tsx';
import { ErrorPanel, LoadingPanel } from '../../../ui/panels.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import { CrashChart } from './crash-chart.tsx';
import { Effects, Figures } from './effects.tsx';
import { measurementOf, settingPaths, settingsFrom, type ClusterSettings, type SettingName } from './predictions.ts';
import { SettingSliders } from './setting-sliders.tsx';
import { WhatIfStory } from './what-if-story.tsx';

export default function WhatIfView(): ReactElement {
  const members = useMemberNames();
  const configs = useConfigs(members);
  const { value: first = null, error = null } = configs.get(members[0] ?? '') ?? {};
  const running = useMemo(() => (first === null ? null : settingsFrom((path) => first.values[path]?.text)), [first]);
  if (running === null)
    return (
      <>
        <ScreenHeader title="Configuration" />
        {error === null ? (
          <>
            <div className="h-11 shrink-0 border-b border-line-1" />
            <LoadingPanel what="Reading settings from the members" />
          </>
        ) : (
          <ErrorPanel
            title="The settings could not be read."
            original={error.message}
            next="Retrying shortly."
            onRetry={readAgain}
          />
        )}
      </>
    );
  const putIntoFiles = (changes: readonly TomlChange[]): void => {
    for (const [name, { value }] of configs)
      if (value !== null) changeDraft(configFile(name), value.file, (text) => changes.reduce(withTomlChange, text));
    goTo('configuration', 'file');
  };
  return <WhatIf running={running} members={members.length} onPut={putIntoFiles} />;
}

interface WhatIfProps {
  readonly running: ClusterSettings;
  readonly members: number;
  readonly onPut: (changes: readonly TomlChange[]) => void;
}

function WhatIf({ running, members, onPut }: WhatIfProps): ReactElement {
  const { isNarrow, isSlim } = useFrame();
  const [wanted, setWanted] = useState<Partial<ClusterSettings>>({});
  const [isKept, setKept] = useState(false);
  const canChange = useCanChange();
  const settings = { ...running, ...wanted };
  const changes = changesBetween(running, settings);
  const measuring = useMeasurements();
  const now = measurementOf(measuring.past, running, members);
  const then = measurementOf(measuring.past, settings, members);
  return (
    <>
      <ScreenHeader
        title="Configuration"
        facts={
          <>
            <Fact>
              <b className="num">{figure(members)}</b> {members === 1 ? 'member' : 'members'}
            </Fact>
            {now !== null && (
              <Fact>
                measured in this lab at {hourMinute(now.at)}, based on {now.crashes.length} crashes
              </Fact>
            )}
          </>
        }
        actions={
          <>
            <CheckField label="Keep settings after measuring" isOn={isKept} onChange={setKept}>
              <span className="text-xs text-ink-2">Keep settings</span>
            </CheckField>
            <Button look="ghost" isOff={changes.length === 0} onClick={() => setWanted({})}>
              Reset
            </Button>
            <Button
              {...(isNarrow ? { icon: FilePen } : {})}
              bare={isNarrow}
              aria-label="Copy to editor"
              isOff={changes.length === 0}
              onClick={() => onPut(changes)}
            >
              {isNarrow ? null : 'Copy to editor'}
            </Button>
            <Button
              look="primary"
              icon={Play}
              isOff={measuring.isRunning || members < 2 || !canChange}
              onClick={() => measuring.run(changes, isKept)}
            >
              Measure in lab
            </Button>
          </>
        }
      />
      <WhatIfStory running={running} settings={settings} members={members} isMeasuring={measuring.isRunning} />
      <div data-region="canvas" className={classes('flex min-h-0 flex-1 overflow-hidden', isSlim && 'flex-col')}>
        <SettingSliders
          running={running}
          settings={settings}
          members={members}
          onChange={(name, value) => setWanted({ ...wanted, [name]: value })}
        />
        <div className="flex min-w-0 flex-1 flex-col overflow-y-auto">
          <Figures running={running} settings={settings} members={members} />
          <CrashChart settings={settings} members={members} measured={then} />
          <Effects running={running} settings={settings} members={members} now={now} then={then} />
          <OfferCommand line={measureCommand(changes, isKept)} />
        </div>
      </div>
    </>
  );
}

function changesBetween(running: ClusterSettings, settings: ClusterSettings): readonly TomlChange[] {
  return (Object.keys(settingPaths) as SettingName[])
    .filter((name) => settings[name] !== running[name])
    .map((name) => ({
      path: settingPaths[name],
      value: name.endsWith('Ms') ? `"${goDuration(settings[name])}"` : String(settings[name]),
    }));
}

function useMeasurements(): {
  readonly past: readonly Measurement[];
  readonly isRunning: boolean;
  readonly run: (settings: readonly TomlChange[], keep: boolean) => Promise<void>;
} {
  const { bridge } = useLab();
  const past = useQuestion(bridge, hostCall('measure.past', null));
  const [isRunning, setRunning] = useState(false);
  return {
    past: past.value ?? [],
    isRunning,
    async run(settings, keep) {
      setRunning(true);
      const answer = await bridge.request('measure.run', { settings: [...settings], keep });
      setRunning(false);
      readAgain();
      if (answer.ok) return;
      const title = 'Could not measure the effect of these settings.';
      showNote({
        title,
        original: answer.error.message,
        tone: 'bad',
      });
    },
  };
}

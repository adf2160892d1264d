/** The editor for each member's kapacitor.conf, with an explanation of the option at the cursor. */
import { ListChecks, PanelRightOpen, RotateCw, Undo2 } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { MemberConfigFile } from '../../../electron/contract/configuration.ts';
import { tomlChanges } from '../../../member/base/config/toml-text.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { configFile, useConfigs, type Configs } from './use-configs.ts';
import { useDraft } from '../../shared/app/drafts.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useCanChange, useHost, useMemberNames } from '../../shared/app/lab-context.tsx';
import { Fact, ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { useSession } from '../../shared/app/session.ts';
import { setInspector, useInspectorOpen } from '../../shared/app/use-inspector.ts';
import { inWords } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { ConfigEditor } from './config-editor.tsx';
import { MemberChoice } from './member-choice.tsx';
import { ShareTasksSwitch } from './share-tasks-switch.tsx';
import { sameChanges, useApply } from './use-apply.ts';
import { useCheck } from './use-check.ts';
import { useCheckedSave } from './use-checked-save.tsx';

export default function ConfigurationScreen(): ReactElement {
  const members = useMemberNames();
  const selected = useSession(({ selection }) => (selection.kind === 'member' ? selection.name : null));
  const [wanted, setWanted] = useState(selected);
  const member = members.find((name) => name === wanted) ?? members[0] ?? '';
  const configs = useConfigs(members);
  const config = configs.get(member);
  const choice = <MemberChoice members={members} configs={configs} chosen={member} onChoose={setWanted} />;
  if (config?.value !== null && config?.value !== undefined)
    return <MemberConfig key={member} name={member} config={config.value} configs={configs} choice={choice} />;
  return (
    <>
      <ScreenHeader
        title="Configuration"
        facts={<Facts name={member} choice={choice} />}
        actions={<ApplyButtons name={member} count={members.length} />}
      />
      {config?.error === null || config?.error === undefined ? (
        <LoadingPanel what={`Reading kapacitor.conf from ${member}`} />
      ) : (
        <ErrorPanel
          title="The file could not be read."
          original={config.error.message}
          next="Retrying shortly."
          onRetry={readAgain}
        />
      )}
    </>
  );
}

function Facts({ name, choice }: { readonly name: string; readonly choice: ReactElement }): ReactElement {
  return (
    <>
      {choice}
      <Fact>
        <span className="mono">{configFile(name)}</span>
      </Fact>
    </>
  );
}

interface ApplyButtonsProps {
  readonly name: string;
  /** How many members the same changes can be applied to. */
  readonly count: number;
  /** Whether saving on all members is the main button. */
  readonly isForAll?: boolean;
  /** Applies the changes to this member only. Null while there is nothing to apply. */
  readonly onOne?: (() => Promise<void>) | null;
  readonly onAll?: (() => Promise<void>) | null;
}

function ApplyButtons({
  name,
  count,
  isForAll = false,
  onOne = null,
  onAll = null,
}: ApplyButtonsProps): ReactElement | null {
  const { isNarrow } = useFrame();
  const isRunning = useHost((host) => host.members.some((one) => one.name === name && one.process === 'running'));
  const verb = isRunning ? 'Save and restart' : 'Save on';
  const toAll = count === 2 ? 'Save on both' : `Save on all ${inWords(count)}`;
  const isIconOnly = isNarrow && !isForAll;
  if (!useCanChange()) return null;
  return (
    <>
      {count > 1 && (
        <Button
          {...(isForAll && { look: 'primary' })}
          {...(isIconOnly && { icon: ListChecks })}
          bare={isIconOnly}
          aria-label={toAll}
          isOff={onAll === null}
          onClick={() => onAll?.()}
        >
          {isIconOnly ? null : toAll}
        </Button>
      )}
      <Button
        {...(!isForAll && { look: 'primary' })}
        icon={RotateCw}
        isOff={onOne === null}
        spokenName={`${verb} ${name}`}
        onClick={() => onOne?.()}
      >
        {isNarrow || !isRunning ? 'Save' : verb}
      </Button>
    </>
  );
}

/** These take effect only when all members have the same value. */
const clusterOptions = new Set([
  'alert.redundancy',
  'alert.delay-per-member',
  'cluster.share-tasks',
  'cluster.share-services',
]);

function changesClusterOption(before: string, text: string): boolean {
  return tomlChanges(before, text).some(({ path }) => clusterOptions.has(path.toLowerCase()));
}

interface MemberConfigProps {
  readonly name: string;
  readonly config: MemberConfigFile;
  readonly configs: Configs;
  readonly choice: ReactElement;
}

function MemberConfig({ name, config, configs, choice }: MemberConfigProps): ReactElement {
  const { isNarrow } = useFrame();
  const { text, isOutdated, edit } = useDraft(configFile(name), config.file);
  const check = useCheck(name, text);
  const apply = useApply();
  const isInspectorOpen = useInspectorOpen();
  const canChange = useCanChange();
  const all = [...configs].flatMap(([other, { value }]) => (value === null ? [] : [{ name: other, text: value.file }]));
  // A member that is down has a file that it doesn't run with, so going back to the running text is a change too.
  const isChanged = text !== config.running || text !== config.file;
  const { previous = config.file } = config;
  const { checked, question } = useCheckedSave(name, text);
  const isReady = canChange && isChanged && check !== null && check.problem === null && apply.progress === null;
  const applyOne = checked(() => apply.run([{ name, text }]));
  const before = text === config.running ? config.file : config.running;
  const applyAll = checked(() =>
    apply.run(sameChanges(before, text, all).map((other) => (other.name === name ? { name, text } : other))),
  );
  const isForAll = all.length > 1 && changesClusterOption(before, text);
  const applyMain = isForAll ? applyAll : applyOne;
  return (
    <>
      <ScreenHeader
        title="Configuration"
        facts={
          <>
            <Facts name={name} choice={choice} />
            {isOutdated && <Chip tone="suspect">file changed since you began editing</Chip>}
          </>
        }
        actions={
          <>
            {canChange && text === config.file && previous !== text && (
              <Button
                look="ghost"
                icon={Undo2}
                bare={isNarrow}
                aria-label="Revert"
                title="Show the file as it was before the last save"
                onClick={() => edit(previous)}
              >
                {isNarrow ? null : 'Revert'}
              </Button>
            )}
            {text === config.file ? (
              <ShareTasksSwitch configs={configs} />
            ) : (
              <Button look="ghost" onClick={() => edit(null)}>
                Discard
              </Button>
            )}
            <ApplyButtons
              name={name}
              count={all.length}
              isForAll={isForAll}
              onOne={isReady ? applyOne : null}
              onAll={isReady ? applyAll : null}
            />
            {!isInspectorOpen && (
              <Button
                bare
                icon={PanelRightOpen}
                aria-label="Open inspector"
                onClick={() => setInspector({ isOpen: true, isNarrow })}
              />
            )}
          </>
        }
      />
      {question}
      <ConfigEditor
        name={name}
        text={text}
        config={config}
        configs={configs}
        check={check}
        progress={apply.progress}
        onChange={edit}
        onApply={() => (isReady ? void applyMain() : undefined)}
      />
    </>
  );
}

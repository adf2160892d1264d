import { ChevronDown, CircleX } from 'lucide-react';
import type { ReactElement } from 'react';
import { configFile, type Configs } from './use-configs.ts';
import { useDraft } from '../../shared/app/drafts.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost, useWorld } from '../../shared/app/lab-context.tsx';
import { numberOf } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { useCheck } from './use-check.ts';

/** The member selector: tabs for up to four members, otherwise a menu. */
export function MemberChoice({
  members,
  configs,
  chosen,
  onChoose,
}: {
  readonly members: readonly string[];
  /** A lab's files, whose drafts are checked. */
  readonly configs?: Configs;
  readonly chosen: string;
  readonly onChoose: (member: string) => void;
}): ReactElement {
  const { isNarrow } = useFrame();
  if (members.length > 4)
    return (
      <ButtonMenu
        label="Member"
        groups={[members.map((name) => ({ name, isChecked: name === chosen, run: () => onChoose(name) }))]}
        trigger={
          <Button icon={ChevronDown} spokenName={`Member: ${chosen}`}>
            {chosen}
          </Button>
        }
      />
    );
  return (
    <Segmented
      label="Member"
      areTabs
      isTight={isNarrow}
      value={chosen}
      onChange={onChoose}
      segments={members.map((name) => ({
        value: name,
        label: <MemberTab name={name} file={configs?.get(name)?.value?.file ?? ''} />,
      }))}
    />
  );
}

/**
 * One member's tab. Unsaved edits are kept when the user switches to another member, so each tab validates its own
 * member's draft and shows an icon if the draft has an error.
 */
function MemberTab({ name, file }: { readonly name: string; readonly file: string }): ReactElement {
  const { isNarrow } = useFrame();
  const isLost = useWorld((world) => world.connection === 'lost');
  const isRunning = useHost((host) => host.members.some((one) => one.name === name && one.process === 'running'));
  const { text } = useDraft(configFile(name), file);
  const isWrong = (useCheck(name, text === file ? null : text)?.problem ?? null) !== null;
  return (
    <Spoken name={isWrong ? `${name} has an error` : name}>
      <StatusGlyph of={isLost ? 'unknown' : isRunning ? 'alive' : 'stopped'} size={9} />
      {isNarrow ? numberOf(name) : name}
      {isWrong && <Icon of={CircleX} size={13} className="text-dead" />}
    </Spoken>
  );
}

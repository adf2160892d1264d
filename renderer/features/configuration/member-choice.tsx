import { ChevronDown } from 'lucide-react';
import type { ReactElement } from 'react';
import { useFrame } from '../../shared/frame-context.tsx';
import { useHost, useWorld } from '../../shared/lab-context.tsx';
import { numberOf } from '../../state/words.ts';
import { Button } from '../../ui/button.tsx';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { Segmented } from '../../ui/segmented.tsx';

/** The member selector: tabs for up to four members, otherwise a menu. */
export function MemberChoice({
  members,
  chosen,
  onChoose,
}: {
  readonly members: readonly string[];
  readonly chosen: string;
  readonly onChoose: (member: string) => void;
}): ReactElement {
  const { isNarrow } = useFrame();
  const isLost = useWorld((world) => world.connection === 'lost');
  const processes = useHost((host) => host.members.map(({ process }) => process).join(' ')).split(' ');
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
      segments={members.map((name, index) => ({
        value: name,
        name,
        label: (
          <>
            <StatusGlyph of={isLost ? 'unknown' : processes[index] === 'running' ? 'alive' : 'stopped'} size={9} />
            {isNarrow ? numberOf(name) : name}
          </>
        ),
      }))}
    />
  );
}

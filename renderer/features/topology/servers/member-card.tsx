/** The middle of a connection's map: the members and their links. Originals have no links. */
import { useRef, useState, type ReactElement } from 'react';
import { pointsPerSecond } from '../../../../electron/contract/survey.ts';
import { useAreOriginals, useHost, useMemberNames } from '../../../shared/app/lab-context.tsx';
import { select, useSession } from '../../../shared/app/session.ts';
import { MapLabel } from '../../../shared/map/map-labels.tsx';
import { useShownName } from '../../../shared/text/use-shown-names.ts';
import { isOutOfReach, shownStatus } from '../../../state/selectors/members.ts';
import { shortName } from '../../../state/selectors/short-names.ts';
import { partedText } from '../../../state/selectors/sides.ts';
import { pointRateText } from '../../../state/selectors/words.ts';
import { PictureDefs } from '../../../ui/glyphs.tsx';
import type { Size } from '../../../ui/use-size.ts';
import { Pulses } from '../map/gossip-pulses.tsx';
import { HealthyLinks } from '../map/link-summaries.tsx';
import { MapLinks } from '../map/map-links.tsx';
import { MapMembers } from '../map/map-members.tsx';
import type { MapMenu } from '../map/map-menu.tsx';
import { pageToMap, useFaultDrag } from '../map/use-fault-drag.ts';
import { useMapFocus } from '../map/use-map-focus.ts';
import { useShownLinks } from '../map/use-shown-links.ts';
import { useMemberCardModel } from './use-member-card-model.ts';

const headPx = 40;

export function MemberCard({ size, menu }: { readonly size: Size; readonly menu: MapMenu }): ReactElement {
  const stage = useRef<HTMLDivElement>(null);
  const mapSize = { width: size.width, height: size.height - headPx };
  const model = useMemberCardModel(mapSize);
  const { members, places, spots, isLost } = model;

  const [hovered, setHovered] = useState<string | null>(null);
  const { links, highlighted, isSelected } = useShownLinks(model, hovered);
  const focus = useMapFocus({ model, links, stage, onMenu: menu.openFromKeyboard });
  const drag = useFaultDrag(model, (x, y) => pageToMap(stage.current, mapSize, x, y));
  const isGossipShown = useSession((state) => state.isGossipShown);

  const upCount = members.filter((member) => shownStatus(member) === 'alive' || member.isProtected).length;

  // `alive` is what gossip says. Originals don't gossip, and a member that the app can't reach may be alive too.
  const areOriginals = useAreOriginals();
  const upWord = areOriginals || members.some(isOutOfReach) ? 'responding' : 'alive';

  const partitionText = useHost(partedText);
  const title = partitionText ?? `${upCount} of ${members.length} ${upWord}`;
  const shownName = useShownName();
  const names = useMemberNames().map(shownName);
  const mostLetters = members.length > 2 ? 15 : 20;

  return (
    <div style={size} className="rounded-lg bg-canvas shadow-line">
      <p style={{ height: headPx }} className="num flex items-center justify-between gap-2 px-3.5 text-xs">
        <b className="font-semibold">{isLost ? 'Unknown' : title}</b>
        <Intake />
      </p>
      <div
        ref={stage}
        role="application"
        aria-label="Cluster map"
        onKeyDown={focus.onKeyDown}
        className="relative select-none"
      >
        <svg {...mapSize} className="overflow-visible">
          <PictureDefs id="map" />
          {model.links.length > 0 && <HealthyLinks model={model} />}
          <MapLinks
            model={model}
            links={links}
            drag={drag}
            hovered={hovered}
            isSelected={isSelected}
            isTabStop={focus.isTabStop}
            onHover={setHovered}
            onMenu={menu.openAtPointer}
            onChoose={({ a, b }) => select({ kind: 'link', a, b })}
            onFocusKey={focus.noteFocus}
          />
          <MapMembers model={model} drag={drag} focus={focus} onHover={setHovered} onMenu={menu.openAtPointer} />
        </svg>
        {isGossipShown && model.links.length > 0 && <Pulses model={model} links={links} size={mapSize} />}
        {members.map((member) => (
          <MapLabel
            key={member.name}
            facts={member}
            name={shortName(shownName(member.name), names, mostLetters)}
            spot={spots.get(member.name)}
            radius={places.radius}
            look={places.label}
            isLit={member.name === highlighted}
            isPast={isLost}
          />
        ))}
      </div>
    </div>
  );
}

/** Says how much data arrives. An original’s survey has a rate. Our members report only whether data arrives. */
function Intake(): ReactElement | null {
  const running = useHost((host) => host.members).filter(({ process }) => process === 'running');

  const rates = running.flatMap(({ survey }) => pointsPerSecond(survey) ?? []);
  if (rates.length > 0) {
    const rate = Math.max(...rates);
    return <span className={rate > 0 ? 'text-ink-2' : 'text-suspect'}>{pointRateText(rate)}</span>;
  }

  // Of a member's `running` tasks, `fed` counts those that have lately got a point.
  const counts = running.flatMap(({ report }) => report?.tasks ?? []);
  if (counts.every((tasks) => tasks.running === 0)) return null;

  const isFed = counts.some(({ fed }) => fed > 0);
  return <span className={isFed ? 'text-ink-2' : 'text-suspect'}>{isFed ? 'data arrives' : 'no data lately'}</span>;
}

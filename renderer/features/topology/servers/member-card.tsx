/** The middle of a connection's map: the members and their links. Originals have no links. */
import { useRef, useState, type ReactElement } from 'react';
import { pointsPerSecond } from '../../../../electron/contract/survey.ts';
import { useAreOriginals, useHost, useMemberNames } from '../../../shared/app/lab-context.tsx';
import { select, useSession } from '../../../shared/app/session.ts';
import { MapLabel } from '../../../shared/map/map-labels.tsx';
import { isOutOfReach, shownStatus } from '../../../state/selectors/members.ts';
import { shortName } from '../../../state/selectors/short-names.ts';
import { partedText } from '../../../state/selectors/sides.ts';
import { pointRateText } from '../../../state/selectors/words.ts';
import { PictureDefs } from '../../../ui/glyphs.tsx';
import type { Size } from '../../../ui/use-size.ts';
import { Pulses, useShownLinks } from '../cluster-map.tsx';
import { HealthyLinks } from '../map-lines.tsx';
import { MapLinks } from '../map-links.tsx';
import { MapMembers } from '../map-members.tsx';
import type { MapMenu } from '../map-menu.tsx';
import { toMap, useBreaking } from '../use-breaking.ts';
import { useMapFocus } from '../use-map-focus.ts';
import { useMemberCardModel } from '../use-map-model.ts';

const headPx = 40;

export function MemberCard({ size, menu }: { readonly size: Size; readonly menu: MapMenu }): ReactElement {
  const stage = useRef<HTMLDivElement>(null);
  const room = { width: size.width, height: size.height - headPx };
  const model = useMemberCardModel(room);
  const { members, places, spots, isPast } = model;

  const [hovered, setHovered] = useState<string | null>(null);
  const { links, lit, isSelected } = useShownLinks(model, hovered);
  const focus = useMapFocus({ model, links, stage, onMenu: menu.openMenu });
  const drag = useBreaking(model, (x, y) => toMap(stage.current, room, x, y));
  const isGossipShown = useSession((state) => state.isGossipShown);

  const upCount = members.filter((member) => shownStatus(member) === 'alive').length;
  const upWord = useAreOriginals() || members.some(isOutOfReach) ? 'responding' : 'alive';
  const parted = useHost(partedText);
  const names = useMemberNames();

  return (
    <div style={size} className="rounded-lg bg-canvas shadow-line">
      <p style={{ height: headPx }} className="num flex items-center justify-between gap-2 px-3.5 text-xs">
        <b className="font-semibold">{isPast ? 'Unknown' : (parted ?? `${upCount} of ${members.length} ${upWord}`)}</b>
        <Intake />
      </p>
      <div
        ref={stage}
        role="application"
        aria-label="Cluster map"
        onKeyDown={focus.onKey}
        className="relative select-none"
      >
        <svg {...room} className="overflow-visible">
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
            onMenu={menu.openAt}
            onChoose={({ a, b }) => select({ kind: 'link', a, b })}
            onFocusKey={focus.setKey}
          />
          <MapMembers model={model} drag={drag} focus={focus} onHover={setHovered} onMenu={menu.openAt} />
        </svg>
        {isGossipShown && model.links.length > 0 && <Pulses model={model} links={links} size={room} />}
        {members.map((member) => (
          <MapLabel
            key={member.name}
            facts={member}
            name={shortName(member.name, names, members.length > 2 ? 14 : 20)}
            spot={spots.get(member.name)}
            radius={places.radius}
            look={places.label}
            isLit={member.name === lit}
            isPast={isPast}
          />
        ))}
      </div>
    </div>
  );
}

/** An original's survey has a rate. Our members report only whether data arrives, and a rate would cost requests. */
function Intake(): ReactElement | null {
  const running = useHost((host) => host.members).filter(({ process }) => process === 'running');

  const rates = running.flatMap(({ survey }) => pointsPerSecond(survey) ?? []);
  if (rates.length > 0) {
    const rate = Math.max(...rates);
    return <span className={rate > 0 ? 'text-ink-2' : 'text-suspect'}>{pointRateText(rate)}</span>;
  }

  const counts = running.flatMap(({ report }) => report?.tasks ?? []);
  if (counts.every((tasks) => tasks.running === 0)) return null;

  const isFed = counts.some(({ fed }) => fed > 0);
  return <span className={isFed ? 'text-ink-2' : 'text-suspect'}>{isFed ? 'data arrives' : 'no data lately'}</span>;
}

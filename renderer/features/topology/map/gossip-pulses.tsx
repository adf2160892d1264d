/** The gossip on the map. */
import type { ReactElement } from 'react';
import { PulseLayer } from '../../../shared/map/pulse-layer.tsx';
import type { LinkFacts } from '../../../state/selectors/links.ts';
import type { Size } from '../../../ui/use-size.ts';
import { useStable } from '../../../ui/use-stable.ts';
import type { MapModel } from './use-map-model.ts';

interface PulsesProps {
  readonly model: MapModel;
  readonly links: readonly LinkFacts[];
  readonly size: Size;
}

/**
 * Shows probes and acks as pulses that travel along the links. A pulse is hidden where it would cross a fault icon, a
 * link's label or the topic label in the centre of the map.
 */
export function Pulses({ model: { places, spots, middleOf }, links, size }: PulsesProps): ReactElement {
  const hasFaultIcon = (link: LinkFacts): boolean => link.sign !== null;
  const hasLabel = (link: LinkFacts): boolean => link.label !== null && places.kind === 'triangle';

  const markedLinks = links.filter((link) => hasFaultIcon(link) || hasLabel(link));
  const covered = markedLinks.map(middleOf);
  if (places.kind === 'circle') covered.push(places.center);

  const holes = useStable(covered);
  return <PulseLayer spots={spots} radius={places.radius} width={size.width} height={size.height} holes={holes} />;
}

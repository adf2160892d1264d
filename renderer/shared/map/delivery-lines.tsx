/** Draws the lines from members to the inbox. The member that delivers the alerts has the boldest line. */
import type { ReactElement } from 'react';
import type { DeliveryRoute } from '../../state/layout/delivery-routes.ts';

interface DeliveryLinesProps {
  readonly routes: readonly DeliveryRoute[];
  readonly patternId: string;
  /** Whether to use thicker lines and no labels, for presenting to an audience. */
  readonly isLarge?: boolean;
}

export function DeliveryLines({ routes, patternId, isLarge = false }: DeliveryLinesProps): ReactElement {
  return (
    <g aria-hidden="true">
      {routes.map((route) => (
        <DeliveryLine key={route.key} route={route} patternId={patternId} isLarge={isLarge} />
      ))}
    </g>
  );
}

interface LineLook {
  readonly stroke: string;
  readonly width: number;
  readonly dash?: string;
}

const looks: Readonly<Record<DeliveryRoute['role'], LineLook>> = {
  delivers: { stroke: 'var(--kl-ink-1)', width: 2.4 },
  inline: { stroke: 'var(--kl-focus)', width: 1.8 },
  refused: { stroke: 'var(--kl-fault)', width: 1.8, dash: '9 6' },
  waits: { stroke: 'var(--kl-ink-2)', width: 1.8, dash: '5 5' },
  standby: { stroke: 'var(--kl-ink-3)', width: 1.4, dash: '5 5' },
  silent: { stroke: 'var(--kl-line-3)', width: 1.5, dash: '1.5 6' },
  idle: { stroke: 'var(--kl-line-3)', width: 1.5, dash: '1.5 6' },
};

function DeliveryLine({
  route,
  patternId,
  isLarge,
}: Omit<DeliveryLinesProps, 'routes'> & { readonly route: DeliveryRoute }): ReactElement {
  const { stroke, width, dash } = looks[route.role];
  const strong = isLarge ? 5 : 3.5;
  const head = route.isTakeover ? 'head' : 'arrow';
  return (
    <>
      {route.clearsWay && <path d={route.d} fill="none" stroke="var(--halo, var(--kl-canvas))" strokeWidth="9" />}
      <path
        d={route.d}
        data-delivers-from={route.role === 'delivers' ? route.key : undefined}
        fill="none"
        stroke={stroke}
        strokeWidth={route.isTakeover ? strong : isLarge ? width * 1.4 : width}
        strokeDasharray={dash}
        strokeLinecap={route.role === 'silent' || route.role === 'idle' ? 'round' : undefined}
        markerEnd={route.hasHead ? `url(#${patternId}-${head})` : undefined}
      />
      {route.word !== null && !isLarge && (
        <text
          x={route.word.at.x}
          y={route.word.at.y}
          textAnchor="middle"
          fontSize="11.5"
          className="halo"
          fill={route.role === 'delivers' ? 'var(--kl-ink-2)' : 'var(--kl-ink-3)'}
        >
          {route.word.text}
        </text>
      )}
    </>
  );
}

import { useMemo, type ReactElement } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { textOf } from '../../../member/handlers/json-parts.ts';
import { useHandlers } from '../../shared/api/topics.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { counted } from '../../state/selectors/words.ts';

/** Shown while alerts are allowed to leave this computer. Counts the topic handlers that send to external targets. */
export function OutsideTargets(): ReactElement {
  const topics = useHost((host) => host.topics);
  const [member = null] = useAnswering();
  const names = useMemo(() => topics.map(({ topic }) => topic), [topics]);
  const all = [...useHandlers(member, names).values()].flatMap(({ handlers }) => handlers ?? []);
  const count = all.filter(leavesComputer).length;
  return (
    <span className={count > 0 ? 'text-suspect' : undefined}>{counted(count, 'target')} outside this computer</span>
  );
}

const localKinds = new Set(['publish', 'aggregate', 'group', 'log', 'exec']);

export function leavesComputer({ kind, options }: Pick<HandlerSpec, 'kind' | 'options'>): boolean {
  if (localKinds.has(kind)) return false;
  const target = kind === 'post' ? options?.['url'] : kind === 'tcp' ? options?.['address'] : undefined;
  // A `post` or `tcp` handler may point to this computer, so check its target. Any other kind counts as external here.
  return (
    target === undefined ||
    !/^(?:\w+:\/\/)?(?:[^/@]*@)?(?:localhost|127\.[\d.]+|\[::1\])(?::|\/|$)/.test(textOf(target))
  );
}

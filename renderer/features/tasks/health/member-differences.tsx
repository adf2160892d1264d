/** The members' own warnings about tasks and services that differ between them. */
import type { ReactElement } from 'react';
import { getComparison } from '../../../../member/api/routes/cluster.ts';
import { isErrorOf } from '../../../../member/base/error-words.ts';
import { useEachLive } from '../../../shared/api/use-live.ts';
import { useHost, useLacks } from '../../../shared/app/lab-context.tsx';
import { TroubleLine } from '../../../shared/screen/list-parts.tsx';
import { listed } from '../../../state/selectors/words.ts';
import { Named } from '../../../shared/tasks/rule-names.tsx';

export function MemberDifferences({ members }: { readonly members: readonly string[] }): ReactElement | null {
  const lives = useEachLive(useLacks('alerts') ? [] : members, getComparison, {
    everyMs: 5_000,
  });
  const known = useHost((host) => host.members);
  // All members of a cluster find the same, so one report is enough.
  const report = [...lives.values()].find(({ value }) => value?.comparison !== undefined)?.value;
  if (report?.comparison === undefined) return null;
  const nameOf = (address: string): string => {
    const id = report.members.find(({ api }) => api === address)?.id;
    return known.find((member) => member.id === id)?.name ?? address;
  };
  const sentence = (text: string): string =>
    `${text.charAt(0).toUpperCase()}${text.slice(1).replace(/(?<![^\s(])[^\s(]+:\d+/g, nameOf)}.`;
  const { differences, inline, unknown } = report.comparison;
  // The screen says elsewhere which members don't answer, and the other reasons pass within seconds.
  const old = unknown
    .filter(({ code, reason }) => (code === undefined ? isErrorOf('older-release', reason) : code === 'older-release'))
    .map(({ api }) => nameOf(api));
  const lines = [
    ...[...differences, ...inline].map(sentence),
    ...(old.length === 0
      ? []
      : [`An older release runs on ${listed(old)}, so it is unknown whether the members’ alert services differ.`]),
  ];
  if (lines.length === 0) return null;
  return (
    <TroubleLine isBad={false}>
      <ul
        aria-label="Differences between members"
        tabIndex={0}
        className="flex max-h-24 min-w-0 flex-col gap-1 overflow-y-auto text-xs wrap-anywhere"
      >
        {lines.map((line) => (
          <Line key={line} text={line} />
        ))}
      </ul>
    </TroubleLine>
  );
}

/** A warning says what is wrong, and gives the details after a colon. */
function Line({ text }: { readonly text: string }): ReactElement {
  const [, problem = '', details = text] = /^(.*?:)( .*)$/s.exec(text) ?? [];
  return (
    <li>
      <b className="font-semibold">{problem}</b>
      <Named text={details} />
    </li>
  );
}

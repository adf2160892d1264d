/** The recordings of all members. */
import { useMemo } from 'react';
import { getRecordedData, listRecordings } from '../../../../member/api/routes/recordings.ts';
import type { ResponseTo } from '../../../../member/api/routes/route.ts';
import { useAnswering, useEachLive, useLive } from '../../../shared/api/use-live.ts';
import { useMemberNames } from '../../../shared/app/lab-context.tsx';
import { isUnread } from '../../../shared/query/live.ts';
import { duration } from '../../../state/selectors/words.ts';

type Recording = ResponseTo<typeof listRecordings>['recordings'][number];

export interface Recorded extends Recording {
  /** The member that stores the recording. */
  readonly member: string;
  /** When the recording ended or, while it is still running, when it began. */
  readonly at: number;
}

export interface AllRecorded {
  /** Newest first. Null until one has been found, or every running member has answered. */
  readonly recordings: readonly Recorded[] | null;
  /** Why the recordings could not be read. */
  readonly error: string | null;
}

export function useRecorded(): AllRecorded {
  const members = useMemberNames();
  const answering = useAnswering();
  const lives = useEachLive(members, listRecordings);

  return useMemo(() => {
    const byMember = [...lives];
    const recordings = byMember.flatMap(([member, { value }]) =>
      (value?.recordings ?? []).map((recording) => ({ ...recording, member, at: Date.parse(recording.date) })),
    );

    // "No recordings" is true only once every running member has said so.
    const hasAnyList = byMember.some(([, { value }]) => value !== null);
    const awaited = answering.filter((member) => isUnread(lives.get(member)));
    const isKnown = recordings.length > 0 || (hasAnyList && awaited.length === 0);

    return {
      recordings: isKnown ? recordings.toSorted((a, b) => b.at - a.at) : null,
      error: byMember.find(([, live]) => live.error !== null)?.[1].error?.message ?? null,
    };
  }, [lives, answering]);
}

export interface RecordedFacts {
  readonly points: number;
  /** The timestamps of the earliest and latest points. */
  readonly from: number;
  readonly to: number;
  /** The databases and retention policies of the points in a stream recording, such as `telegraf.autogen`. */
  readonly places: readonly string[];
}

/** How much data a recording contains. The amount is final once the recording has ended. */
export function useRecordedFacts({ member, id, status }: Recorded): RecordedFacts | null {
  const everyMs = status === 'running' ? 1_000 : 3_600_000;
  const mostPoints = 0; // Only the figures are needed.
  const request = getRecordedData(id, mostPoints);

  // With the status in its path, the recording is read again as soon as it has ended.
  const { value } = useLive(member, { ...request, path: `${request.path}&${status}` }, { everyMs });

  return useMemo(() => {
    if (value === null) return null;

    const { points, from, to, dbrps } = value;

    return {
      points,
      from: from === null ? 0 : Date.parse(from),
      to: to === null ? 0 : Date.parse(to),
      places: dbrps.map(({ db, rp }) => `${db}.${rp}`),
    };
  }, [value]);
}

/** Turns a recording ID back into its title. IDs can't contain spaces, so `idFor` stores them as underscores. */
export function titleOf(id: string): string {
  return id.replaceAll('_', ' ');
}

export function idFor(title: string): string {
  return title
    .trim()
    .replaceAll(/\s+/g, '_')
    .replaceAll(/[^\w.-]+/g, '-');
}

const dayMs = 86_400_000;

/** Describes a recording's type and length, such as `stream, 2 min 30 s`. */
export function kindText({ type }: Recorded, facts: RecordedFacts | null): string {
  const kind = type === 'stream' ? 'stream' : 'query';
  if (facts === null) return kind;
  const ms = Math.max(1_000, facts.to - facts.from);
  const length = ms < 2 * dayMs ? duration(ms) : `${Math.round(ms / dayMs)} days`;
  return `${kind}, ${length}`;
}

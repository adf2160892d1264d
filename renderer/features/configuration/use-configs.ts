/** Each member's configuration, refetched every few seconds and after each change. */
import { useMemo, useState } from 'react';
import type { MemberConfigFile } from '../../../electron/contract/configuration.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { isUnread, type Live } from '../../shared/query/live.ts';
import { hostCall } from '../../shared/query/question.ts';
import { useQuestions, wholeLive } from '../../shared/query/use-question.ts';
import { useStable } from '../../ui/use-stable.ts';

export type Configs = ReadonlyMap<string, Live<MemberConfigFile>>;

/** The display name of a member's file, also used as the key for its draft. */
export const configFile = (member: string): string => `${member}/kapacitor.conf`;

const everyMs = 3_000;

/** Empty until each member has answered or failed once. */
export function useConfigs(members: readonly string[]): Configs {
  const names = useStable(members);
  const questions = useMemo(() => names.map((name) => hostCall('config.read', { name }, { everyMs })), [names]);
  const lives = useQuestions(useLab().bridge, questions, wholeLive<MemberConfigFile>);

  // A member that joins later must not take the others' files off the screen.
  const [isRead, setRead] = useState(false);
  if (!isRead && lives.length > 0 && !lives.some(isUnread)) setRead(true);

  return useMemo(
    () => new Map(lives.flatMap((live, at) => (isRead && !isUnread(live) ? [[names[at] ?? '', live] as const] : []))),
    [isRead, lives, names],
  );
}

/** Each member's configuration, refetched every few seconds and after each change. */
import { useEffect, useState } from 'react';
import type { MemberConfigFile } from '../../../electron/contract/configuration.ts';
import { wallNow } from '../../ui/clock.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { onChange } from '../../shared/api/read-again.ts';
import type { Live } from '../../shared/api/use-live.ts';

export type Configs = ReadonlyMap<string, Live<MemberConfigFile>>;

/** The display name of a member's file, also used as the key for its draft. */
export const configFile = (member: string): string => `${member}/kapacitor.conf`;

const everyMs = 3_000;
const nothingYet: Live<MemberConfigFile> = { value: null, readAt: null, error: null };

export function useConfigs(members: readonly string[]): Configs {
  const { bridge } = useLab();
  const names = members.join('\n');
  const [configs, setConfigs] = useState<Configs>(new Map());
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    /** Identifies the latest request, so that responses to earlier ones can be ignored. */
    let turn = 0;
    const read = async (): Promise<void> => {
      clearTimeout(timer);
      turn += 1;
      const mine = turn;
      const asked = names === '' ? [] : names.split('\n');
      const answers = await Promise.all(asked.map((name) => bridge.request('config.read', { name })));
      if (mine !== turn) return;
      setConfigs((before) => {
        const next = asked.map((name, index): readonly [string, Live<MemberConfigFile>] => {
          const known = before.get(name) ?? nothingYet;
          const answer = answers[index];
          if (answer?.ok !== true) return [name, { ...known, error: answer?.error ?? null }];
          const isSame = JSON.stringify(answer.value) === JSON.stringify(known.value);
          return [name, { value: isSame ? known.value : answer.value, readAt: wallNow(), error: null }];
        });
        return new Map(next);
      });
      timer = setTimeout(() => void read(), everyMs);
    };
    const stop = onChange(() => void read());
    void read();
    return () => {
      turn = -1;
      clearTimeout(timer);
      stop();
    };
  }, [bridge, names]);
  return configs;
}

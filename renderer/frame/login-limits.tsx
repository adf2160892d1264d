/** Tells the controls what a connection's login may not do. Originals and members before 0.4.0 don't say. */
import { useMemo, type ReactElement, type ReactNode } from 'react';
import { getLogin } from '../../member/api/routes/server.ts';
import { useAnswering, useLive } from '../shared/api/use-live.ts';
import { useHost, useLacks } from '../shared/app/lab-context.tsx';
import { RefusalsContext, type Refusals } from '../ui/refusals.ts';

export function LoginLimits({ children }: { readonly children: ReactNode }): ReactElement {
  const hasLogin = useHost(({ connection }) => connection !== null && connection.settings.login !== 'none');
  const [[member = null], areOriginals] = [useAnswering(), useLacks('alerts')];
  const login = useLive(hasLogin && !areOriginals ? member : null, getLogin, { everyMs: 60_000 }).value;
  const refusals = useMemo((): Refusals => {
    if (login === null) return {};
    const lacks = (permission: string): string => `The login ${login.name} lacks the permission ${permission}.`;
    return {
      ...(login.may.change ? {} : { change: lacks('KapacitorAPI') }),
      ...(login.may.silence ? {} : { silence: lacks('KapacitorSilence') }),
      ...(login.may.configure ? {} : { configure: lacks('KapacitorConfigAPI') }),
    };
  }, [login]);
  return <RefusalsContext value={refusals}>{children}</RefusalsContext>;
}

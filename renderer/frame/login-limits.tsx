/** Tells the controls what a connection's login may not do. Originals don't say. */
import { useMemo, type ReactElement, type ReactNode } from 'react';
import { getLogin } from '../../member/api/routes/server.ts';
import { useAnswering, useLive } from '../shared/api/use-live.ts';
import { useHasOriginalApi, useHost } from '../shared/app/lab-context.tsx';
import { RefusalsContext, type Refusals } from '../ui/refusals.ts';

export function LoginLimits({ children }: { readonly children: ReactNode }): ReactElement {
  const hasLogin = useHost(({ connection }) => connection !== null && connection.settings.login !== 'none');
  const [firstMember = null] = useAnswering();

  // InfluxData's Kapacitor has no route for the login.
  const areOriginals = useHasOriginalApi();

  // With a null member nothing is asked. `login` is null until a member has answered.
  const askedMember = hasLogin && !areOriginals ? firstMember : null;
  const login = useLive(askedMember, getLogin, { everyMs: 60_000 }).value;

  const refusals = useMemo((): Refusals => {
    if (login === null) return {};

    const { name, may } = login;
    const lacks = (permission: string): string => `The login ${name} lacks the permission ${permission}.`;

    return {
      ...(!may.change && { change: lacks('KapacitorAPI') }),
      ...(!may.silence && { silence: lacks('KapacitorSilence') }),
      ...(!may.configure && { configure: lacks('KapacitorConfigAPI') }),
    };
  }, [login]);

  return <RefusalsContext value={refusals}>{children}</RefusalsContext>;
}

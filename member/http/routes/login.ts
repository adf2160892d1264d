/** Tells callers what their login may do, so that a window can say so before they try (users.md#who-may-call). */
import type { LoginReport } from '../../api/login.ts';
import { basePath, loginPath, silencesPath } from '../../api/paths.ts';
import { quickJson } from '../exchange.ts';
import type { Route } from '../router.ts';

export const loginRoute: Route = {
  method: 'GET',
  pattern: basePath + loginPath,
  handle: ({ login = '', mayPost }) =>
    quickJson({
      name: login,
      may: { change: mayPost('/tasks'), silence: mayPost(silencesPath), configure: mayPost('/config') },
    } satisfies LoginReport),
};

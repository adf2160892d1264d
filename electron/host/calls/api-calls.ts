/**
 * Lets the page use the members' HTTP API directly, so that the contract does not need a separate call for each
 * endpoint.
 */
import type { HttpAnswer } from '../../watch/http-call.ts';
import type { ApiAnswer } from '../../contract/requests.ts';
import type { Lab } from '../../lab/lab.ts';
import type { CallGroup } from './call-group.ts';
import { valueOf } from '../host-failure.ts';

export function apiCalls(lab: Lab): CallGroup<'api'> {
  return {
    'api.read': async ({ member, path }) => plainAnswer(valueOf(await lab.members.readApi(member, path))),
    'api.change': async ({ member, method, path, body, command }) =>
      plainAnswer(
        valueOf(await lab.members.changeApi(member, path, { method, ...(body === null ? {} : { body }) }, command)),
      ),
  };
}

/** Drops the headers, which are not sent to the page. */
function plainAnswer({ status, body }: HttpAnswer): ApiAnswer {
  return { status, body };
}

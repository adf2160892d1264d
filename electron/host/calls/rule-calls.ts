/**
 * Changes rules for the page, in a lab or on a connection. Each request takes the way of `api.read` and `api.change`, so
 * it is confirmed, logged and shown like any other.
 */
import { ApiClient, type Transport } from '../../../member/api/client.ts';
import { basePath } from '../../../member/api/paths.ts';
import { err, ok } from '../../../member/base/errors/result.ts';
import { kapacitorCommand, withoutSecret } from '../../contract/kapacitor-command.ts';
import { areOriginals } from '../../contract/originals.ts';
import { commandLine, curl, inSequence } from '../../contract/shell-word.ts';
import type { HostState } from '../../contract/state.ts';
import { RuleChanges, withUnrecorded, type UnfinishedRecord } from '../../deploy/rules/rule-changes.ts';
import type { RuleCluster } from '../../deploy/rules/rule-run.ts';
import { fetchRuleVersions } from '../../deploy/rules/rule-versions.ts';
import { HostFailure } from '../host-failure.ts';
import type { CallGroup } from './call-group.ts';

interface RuleCallsOptions {
  readonly state: () => HostState;
  readonly api: CallGroup<'api'>;
  readonly record: UnfinishedRecord;
  readonly ownVersions?: RuleCluster['ownVersions'];
}

export function ruleCalls({ state, api, record, ownVersions }: RuleCallsOptions): CallGroup<'rule'> {
  const changes = new RuleChanges(record);
  const memberNamed = (name: string) => state().members.find((member) => member.name === name);

  const lineOf = (member: string, commands: readonly (readonly string[])[]): string =>
    inSequence(commands.map((words) => kapacitorCommand(memberNamed(member), ...words)));

  /** For a request that no `kapacitor` command sends. Those have no secret in their body. */
  const curlLine = (member: string, method: string, path: string, body: string | null): string => {
    const url = withoutSecret(memberNamed(member)?.api ?? '') + basePath + path;
    return commandLine(curl, '-X', method, url, ...(body === null ? [] : ['-d', body]));
  };

  const transportTo =
    (member: string, confirmed: string | undefined, unrecorded: string[]): Transport =>
    async (request, { commands = [] }) => {
      try {
        if (request.method === 'GET') return ok(await api['api.read']({ member, path: request.path }));

        const { method, path, json } = request;
        const body = json === undefined ? null : JSON.stringify(json);
        const command = commands.length > 0 ? lineOf(member, commands) : curlLine(member, method, path, body);
        const answer = await api['api.change']({ member, method, path, body, command, confirmed });
        if (answer.unrecorded !== undefined) unrecorded.push(answer.unrecorded);
        return ok(answer);
      } catch (error) {
        if (error instanceof HostFailure) return err(error.message);
        throw error;
      }
    };

  /** `unrecorded` gets the reasons why requests are missing in the log of changes. */
  const clusterFor = (confirmed?: string, unrecorded: string[] = []): RuleCluster => ({
    answering: () => state().members.flatMap(({ name, process }) => (process === 'running' ? name : [])),
    api: (member) => new ApiClient(member, transportTo(member, confirmed, unrecorded)),
    isOriginal(member) {
      const host = state();
      if (host.connection === null) return !host.lab.plan.isBundled;
      return areOriginals(host) || memberNamed(member)?.survey?.isOriginal === true;
    },
    ownVersions,
    clock: { now: () => Date.now(), wait: (ms) => new Promise((resolve) => setTimeout(resolve, ms)) },
  });

  return {
    async 'rule.plan'(intent) {
      const plan = await changes.plan(clusterFor(), intent, lineOf);
      if (plan.ok) return plan.value;

      if (plan.error.isOutdated === true) throw new HostFailure('wrong-state', plan.error.message);

      // The page names the member, which it finds in the details.
      throw new HostFailure('unreachable', plan.error.message, plan.error.member);
    },
    async 'rule.run'({ fingerprint, choice, confirmed }) {
      const unrecorded: string[] = [];
      const outcome = await changes.run(clusterFor(confirmed, unrecorded), fingerprint, choice);
      if (outcome === null) throw new HostFailure('not-found', 'this change is no longer planned, so begin it again');

      const [cause] = unrecorded;
      return cause === undefined ? outcome : withUnrecorded(outcome, cause);
    },
    async 'rule.versions'({ id }) {
      const read = await fetchRuleVersions(clusterFor(), id);
      if (!read.ok) throw new HostFailure('unreachable', read.error.message, read.error.member);
      return read.value;
    },
    'rule.unfinished': () => changes.unfinished(),
    'rule.dismiss': ({ id }) => record.forget(id).then(() => null),
  };
}

/** Adds and removes a lab's members, and calls their HTTP API. */
import { ok, type Result } from '../../member/base/errors/result.ts';
import type { LeftSubscription } from '../contract/requests.ts';
import { fetchCommonSetup, type CommonSetup } from './common-setup.ts';
import { endpointOf } from './lab-context.ts';
import { failure, noSuchMember, type LabError } from './lab-error.ts';
import { addLabMember, addLoneMember, removeLabMember } from './membership.ts';
import { findMember } from './provisioning/plan.ts';
import { memberOnFreePorts } from './provisioning/port-probe.ts';
import type { RunningLab } from './running-lab.ts';
import { type HttpAnswer, type HttpCall, jsonOf } from '../watch/http-call.ts';
import { memberState } from '../watch/member-state.ts';
import type { LabCore } from './lab-core.ts';
import { SerialQueue } from './serial-queue.ts';

function errorInAnswer(answer: HttpAnswer): string | null {
  const read = jsonOf(answer);
  return read.ok ? null : read.error;
}

export class LabMembers {
  private readonly lab: LabCore;
  private readonly additions = new SerialQueue();

  constructor(lab: LabCore) {
    this.lab = lab;
  }

  /** Adds one member at a time, because a new member's name and ports depend on the existing ones. */
  add(setup: CommonSetup | null = null): Promise<Result<string, LabError>> {
    return this.additions.run(() => this.addNextMember(setup));
  }

  /**
   * Adds a member, and gives it the tasks and services that the others agree on. In a lesson or an exercise nothing is
   * copied, because they teach what a new member lacks.
   */
  async addLikeOthers(): Promise<Result<{ name: string; differing: string[] }, LabError>> {
    const { running, store } = this.lab;
    const { scenario, exercise, lab } = store.state;
    const copiesSetup = running !== null && lab.plan.isBundled && scenario === null && exercise === undefined;

    const setup = copiesSetup ? await fetchCommonSetup(running.context) : ok(null);
    if (!setup.ok) return failure('unreachable', setup.error);

    const added = await this.add(setup.value);
    return added.ok ? ok({ name: added.value, differing: [...(setup.value?.differing ?? [])] }) : added;
  }

  addLone(): Promise<Result<string, LabError>> {
    return this.additions.run(async () => {
      const planned = await memberOnFreePorts(this.lab.plan);
      if (!planned.ok) return failure('wrong-state', planned.error);

      const { member } = planned.value;
      const line = `kapacitord -config ${member.name}/kapacitor.conf`;
      return this.lab.act(line, (running) => addLoneMember(running, member));
    });
  }

  private async addNextMember(setup: CommonSetup | null): Promise<Result<string, LabError>> {
    const planned = await memberOnFreePorts(this.lab.plan);
    if (!planned.ok) return failure('wrong-state', planned.error);

    const { member } = planned.value;
    return this.lab.act(`kapacitorctl member add 127.0.0.1:${member.rpc}`, (running) =>
      addLabMember(running, member, setup),
    );
  }

  remove(name: string): Promise<Result<{ left: LeftSubscription | null }, LabError>> {
    return this.lab.act(`kapacitorctl member remove ${memberState(this.lab, name)?.id ?? name}`, (running) =>
      removeLabMember(running, name),
    );
  }

  /** A GET request to a member's HTTP API. The path is relative to `/kapacitor/v1`. */
  async readApi(name: string, path: string): Promise<Result<HttpAnswer, LabError>> {
    const member = findMember(this.lab.plan, name);
    if (member === undefined) return noSuchMember(name);
    const answer = await endpointOf(this.lab.plan, member).request(path, { timeoutMs: 10_000 });
    return answer.ok ? answer : failure('unreachable', answer.error);
  }

  /**
   * Calls a member's HTTP API with a request that may change something, and records `command` as the equivalent command
   * line. An HTTP error status is returned as a normal response.
   */
  async changeApi(name: string, path: string, call: HttpCall, command: string): Promise<Result<HttpAnswer, LabError>> {
    const send = async ({ context: { plan } }: RunningLab): Promise<Result<HttpAnswer, LabError>> => {
      const member = findMember(plan, name);
      if (member === undefined) return noSuchMember(name);
      const sent = await endpointOf(plan, member).request(path, { ...call, timeoutMs: 30_000 });
      return sent.ok ? sent : failure('unreachable', sent.error);
    };
    return this.lab.act(command, send, errorInAnswer);
  }
}

/** Checks whether the members can run the new and changed handlers. */
import { findOwnOption } from '../../../member/api/own-options.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import { errorCheck, warningCheck, type Change, type ChecksByChange } from '../change.ts';
import { isHandler } from '../definition.ts';
import type { HandlerDefinition } from '../server/definitions.ts';
import { MemberServices, serviceUse, unmetNeedOn, type SendingAbility } from '../server/member-services.ts';
import type { ReachedMember } from '../server/reached-member.ts';

type MemberAbility = SendingAbility & { readonly name: string };

/** Asks all members about each handler, whichever of them gets the change, because a cluster shares its handlers. */
export async function checkSending(
  changes: readonly Change[],
  members: readonly ReachedMember[],
): Promise<Result<ChecksByChange, string>> {
  const servicesByMember = new Map(members.map(({ name, api }) => [name, new MemberServices(api)]));
  const checks = new Map<Change, readonly RolloutCheck[]>();

  for (const change of changes) {
    const wanted = change.steps[0]?.wanted ?? null;
    if (wanted === null || !isHandler(wanted)) continue;

    const use = serviceUse(wanted);
    if (use === undefined) continue;

    const abilities: MemberAbility[] = [];
    for (const [name, services] of servicesByMember) {
      const ability = await services.check(use);
      if (!ability.ok) return ability;
      abilities.push({ name, ...ability.value });
    }

    checks.set(change, [...handlerChecks(wanted, abilities), ...needChecks(wanted, abilities)]);
  }

  return ok(checks);
}

function handlerChecks({ kind, options }: HandlerDefinition, abilities: readonly MemberAbility[]): RolloutCheck[] {
  const checks: RolloutCheck[] = [];

  const ownOption = findOwnOption({ kind, options });
  const originals = abilities.filter(({ isOriginal }) => isOriginal);
  if (ownOption !== null && originals.length > 0) {
    const subject = ownOption.replace(/^the /, 'The ');
    const text = `${subject} needs current members of Kapacitor Lab, unlike ${joinNames(originals)}. Upgrade, or leave it out.`;
    checks.push(errorCheck(text));
  }

  for (const problem of new Set(abilities.flatMap((ability) => ability.problem ?? []))) {
    const unable = abilities.filter((ability) => ability.problem === problem);
    checks.push(warningCheck(`It can't send on ${joinNames(unable)}, because ${problem}.`));
  }

  const hidden = abilities.filter(({ isHidden }) => isHidden);
  if (hidden.length > 0) {
    const text = `It is unknown whether it can send on ${joinNames(hidden)}, because its service could not be read there.`;
    checks.push({ of: 'merge', result: 'unknown', text });
  }

  return checks;
}

/** Says where the handler has nowhere to send. */
function needChecks(handler: HandlerDefinition, abilities: readonly MemberAbility[]): RolloutCheck[] {
  const checks: RolloutCheck[] = [];
  for (const [need, members] of grouped(abilities, (ability) => unmetNeedOn(ability, handler))) {
    if (need !== null) checks.push(warningCheck(`It can't send on ${joinNames(members)}, because ${need}.`));
  }
  return checks;
}

const joinNames = (members: readonly MemberAbility[]): string => members.map(({ name }) => name).join(', ');

/** Checks what became of the alert services in a cluster with `share-services` (rule D48). */
import type { SavesOutcome } from './check-saves.ts';
import type { Plan } from './plan.ts';
import { isKept } from './saves.ts';

export function checkServices(plan: Plan, { services, setAside }: SavesOutcome): readonly string[] {
  if (services === null) return [];

  const { requests, settings, keys } = services;
  const problems = new Set(settings).size > 1 ? ['members end with different services'] : [];

  for (const { service, kind, member, at, before, after, isAccepted } of requests) {
    if (!isAccepted || kind === 'edit' || !isKept(plan, member, at)) continue;

    const name = `the change of the key for ${service} on m${member} in second ${at}`;
    const later = requests.filter((request) => request.service === service && request.at >= at);

    // The later save wins whole, so an edit on a member that has not heard of the new key saves the old one again.
    const isSavedAgain = later.some((request) => request.kind === 'edit' && request.before === before);
    if (before !== '' && keys[service] === before && !isSavedAgain)
      problems.push(`the key from before ${name} has returned`);

    const isReplaced = later.some((request) => request.kind !== 'edit' && request.replaced === after);
    const isFindable = keys[service] === after || setAside.includes(JSON.stringify(after));
    if (after !== '' && !isReplaced && !isFindable) problems.push(`${name} is lost`);
  }

  return problems;
}

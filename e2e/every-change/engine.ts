/** Lets a test change the rules of a site through the app's engine. */
import { expect } from 'vitest';
import type { RuleChoice, RuleIntent } from '../../electron/contract/rule-change.ts';
import { RuleChanges } from '../../electron/deploy/rules/rule-changes.ts';
import { loadCompiler, loadRouting } from '../../electron/watch/outlines.ts';
import { firingKey } from '../../member/api/firing-account.ts';
import { Site } from './site.ts';

export async function openEngine(count = 3, isShared = true) {
  await Promise.all([loadCompiler(), loadRouting()]);
  const site = await Site.open({ count, sharesTasks: isShared, hasGlobal: false });
  const cluster = {
    answering: () => site.names,
    api: (name) => site.client(name),
    isOriginal: () => false,
    clock: site,
  };
  const engine = new RuleChanges({ list: () => [], note: async () => undefined, forget: async () => undefined });
  const members = isShared ? site.names.slice(0, 1) : site.names;

  const send = async (request, member = site.names[0]) => {
    const answer = await site.finish(site.client(member).send(request));
    expect(answer.error).toBeUndefined();
    return answer.value;
  };

  const plan = async (intent: Partial<RuleIntent>) => {
    const planned = await site.finish(engine.plan(cluster, { members, isShared, ...intent }, () => ''));
    expect(planned.error).toBeUndefined();
    return planned.value;
  };

  /** Plans and runs a change, with this answer about its open alerts. */
  const change = async (intent: Partial<RuleIntent>, alerts: RuleChoice['alerts'] = 'end') => {
    const { fingerprint, alerts: shown } = await plan(intent);
    return site.finish(engine.run(cluster, fingerprint, { shown: shown.map(firingKey), alerts }));
  };

  return { site, members, send, plan, change };
}

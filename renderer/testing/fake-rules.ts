/** The fake host's part in changing rules. Tests give it the host's real engine, which a browser can't run. */
import type { HostCalls } from '../../electron/contract/requests.ts';

export type RuleCalls = Pick<HostCalls, Extract<keyof HostCalls, `rule.${string}`>>;

export function fakeRuleCalls(engine: () => RuleCalls | null, refuse: (message: string) => never): RuleCalls {
  const needed = (): RuleCalls => engine() ?? refuse('the demo changes no rules');
  return {
    'rule.plan': (intent) => needed()['rule.plan'](intent),
    'rule.run': (order) => needed()['rule.run'](order),
    'rule.unfinished': async () => (await engine()?.['rule.unfinished'](null)) ?? [],
    'rule.versions': async (rule) => (await engine()?.['rule.versions'](rule)) ?? { versions: [], isFromApp: false },
    'rule.dismiss': (change) => needed()['rule.dismiss'](change),
  };
}

/** The gate for what opening a rule or an alert reads from a connection's InfluxDB (app.md#what-it-reads). */
import { err } from '../../member/base/errors/result.ts';
import { ruleBudget } from '../../member/base/rules/rule-view.ts';
import type { AskInflux } from '../watch/subscriptions.ts';

interface Switch {
  readonly name: string;
  readonly isReplayOff?: boolean | undefined;
}

/** Why nothing may be read for a rule. Null if it may. */
export function ruleRefusal({ name, isReplayOff }: Switch): string | null {
  return isReplayOff === true ? `replays are switched off for ${name}` : null;
}

/** Lets a SELECT pass only with a time range, and within the budget. SHOW reads the index, and no point. */
export function withinRuleBudget(ask: AskInflux): AskInflux {
  let selects = 0;

  return async (statement) => {
    if (statement.startsWith('SHOW ')) return ask(statement);
    if (!statement.startsWith('SELECT ') || !statement.includes(' WHERE time > '))
      return err(`a rule's page sends only a SELECT with a time range, not ${statement}`);

    selects++;
    return selects > ruleBudget.queries ? err(`it needs more than ${ruleBudget.queries} queries`) : ask(statement);
  };
}

/** Notes what a project's handlers send during one piece of a backtest, and finds what two versions send differently. */
import type { HandlerFigures, SentDifference } from '../../../contract/jobs/backtest.ts';
import { describeRequest } from '../../../../member/handlers/describe-request.ts';
import { differingParts, hasOtherRecipient } from './handler-differences.ts';
import type { Sent } from './project-run.ts';

export class SentLog {
  readonly #names: readonly string[];
  readonly #keepsChanges: boolean;
  readonly #figures = new Map<string, HandlerFigures>();
  #changes: Sent[] = [];

  constructor(names: readonly string[], keepsChanges: boolean) {
    this.#names = names;
    this.#keepsChanges = keepsChanges;
  }

  add(sent: Sent): void {
    const { id, level, previousLevel } = sent.event;
    const own = this.#of(sent.handler);
    this.#figures.set(sent.handler, own);
    own.messages++;
    if (level === previousLevel) return;
    if (level === 'CRITICAL') own.paged.push({ at: sent.atMs, id });
    if (this.#keepsChanges) this.#changes.push(sent);
  }

  /** The figures of all handlers since the last call, and the messages that told of a new level. */
  take(): { readonly figures: HandlerFigures[]; readonly changes: readonly Sent[] } {
    const taken = { figures: this.#names.map((name) => this.#of(name)), changes: this.#changes };
    this.#figures.clear();
    this.#changes = [];
    return taken;
  }

  #of(handler: string): HandlerFigures {
    return this.#figures.get(handler) ?? { handler, messages: 0, paged: [] };
  }
}

/** Leaves out what both versions send alike, so that memory grows only with the differences. */
export function differencesOf(before: readonly Sent[], after: readonly Sent[]): SentDifference[] {
  const keyOf = ({ handler, atMs, event }: Sent): string =>
    [handler, Math.floor(atMs / 1_000), event.level, event.id].join('\n');
  const unpaired = new Map<string, Sent[]>();
  for (const sent of before) unpaired.set(keyOf(sent), [...(unpaired.get(keyOf(sent)) ?? []), sent]);
  const found = after.flatMap((sent) => {
    const twin = unpaired.get(keyOf(sent))?.shift();
    return twin === undefined ? [differenceOf('gained', sent)] : alterationsOf(twin, sent);
  });
  return [...found, ...[...unpaired.values()].flat().map((sent) => differenceOf('lost', sent))];
}

const unmasked = ({ delivery }: Sent) => describeRequest(delivery.request, [], false);

/** The gravest one, or none. */
function alterationsOf(before: Sent, after: Sent): SentDifference[] {
  const [old, fresh] = [unmasked(before), unmasked(after)];
  if (old.url !== fresh.url || old.line !== fresh.line || hasOtherRecipient(old, fresh))
    return [differenceOf('redirected', after)];
  if (before.event.message !== after.event.message) return [differenceOf('reworded', after)];
  const parts = differingParts(old, fresh);
  return parts === '' ? [] : [{ ...differenceOf('altered', after), parts }];
}

const longestMessage = 160;

function differenceOf(kind: SentDifference['kind'], { handler, atMs, event }: Sent): SentDifference {
  const { id, level, message, tags } = event;
  const series = Object.entries(tags).map((pair) => pair.join('='));
  return {
    kind,
    handler,
    at: atMs,
    id,
    level,
    series: series.sort().join(),
    message: message.slice(0, longestMessage),
  };
}

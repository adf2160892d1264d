/** Summarises a trial run's outcome in one sentence. */
import { firedEvents } from '../../../member/authoring/preview/fired-events.ts';
import type { PreviewNode, PreviewOutcome, PreviewShown } from '../../../member/authoring/preview/outcome.ts';
import { figure } from '../../state/selectors/words.ts';
import { plainError } from '../../../member/pipeline/check/plain-error.ts';

export interface TrySentence {
  readonly tone: 'fine' | 'warning' | 'error';
  /** The emphasised start of the sentence. May be empty. */
  readonly strong: string;
  readonly rest: string;
}

const listedLevels = 4;

/**
 * If `hasLevels` is false, the sentence gives the number of events but not their levels, so that it fits in less space.
 */
export function trySentence(outcome: PreviewOutcome, { hasLevels = true } = {}): TrySentence {
  if (outcome.kind === 'refused') {
    const rest =
      outcome.of === 'data'
        ? `The data can't be read: ${outcome.message}`
        : plainError(outcome.message.replace(/^invalid TICKscript: /, ''));
    return { tone: 'error', strong: '', rest };
  }
  if (outcome.taskError !== null)
    return { tone: 'error', strong: 'The task would stop:', rest: ` ${outcome.taskError}` };
  const [note] = outcome.notes;
  if (note !== undefined) return { tone: 'warning', strong: '', rest: upperFirst(`${note.text}.`) };
  const fired = firedText(outcome, hasLevels);
  const trouble = troubleOf(outcome.nodes);
  return trouble === null ? fired : { tone: 'warning', strong: fired.strong, rest: `${fired.rest} ${trouble}` };
}

function firedText(outcome: PreviewShown, hasLevels: boolean): TrySentence {
  const levels = firedEvents(outcome).map(({ level }) => level);
  const count = levels.length + outcome.cutAlerts;
  if (count === 0) return silentText(outcome);
  const amounts = (['WARNING', 'CRITICAL', 'INFO', 'OK'] as const).flatMap((level) => {
    const of = levels.filter((each) => each === level).length;
    return of === 0 ? [] : [`${of} ${level}`];
  });
  const list = count <= listedLevels ? levels : outcome.cutAlerts > 0 ? [] : amounts;
  return {
    tone: 'fine',
    strong: `${figure(count)} ${count === 1 ? 'event' : 'events'}`,
    rest: ` would fire${list.length === 0 || !hasLevels ? '' : `: ${list.join(', ')}`}.`,
  };
}

function silentText({ nodes }: PreviewShown): TrySentence {
  const mute = nodes.find(({ kind, emitted }) => kind === 'alert' && emitted > 0);
  if (mute === undefined) return { tone: 'fine', strong: 'No event', rest: ' would fire.' };
  const times = mute.emitted === 1 ? 'once' : `${figure(mute.emitted)} times`;
  return {
    tone: 'warning',
    strong: 'Nobody would be notified.',
    rest: ` ${mute.name} fires ${times}, but has neither a topic nor a handler.`,
  };
}

/** Describes the error of the first node that failed, if any. */
function troubleOf(nodes: readonly PreviewNode[]): string | null {
  const failing = nodes.find(({ errors }) => errors > 0);
  if (failing === undefined) return null;
  const { name, errors, lastError } = failing;
  return `${name} failed ${errors === 1 ? 'once' : `${figure(errors)} times`}: ${lastError ?? 'reason unknown'}.`;
}

function upperFirst(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}

/** Returns an empty string if there is no value. */
export function valueText(value: unknown): string {
  if (value === undefined || value === null) return '';
  if (typeof value === 'string') return value;
  if (typeof value === 'number') return String(Number(value.toPrecision(12)));
  if (typeof value === 'bigint') return value.toString();
  return JSON.stringify(value, (_key, part: unknown) => (typeof part === 'bigint' ? part.toString() : part));
}

/** Tries the old and the new version of a stream task on the same points, to find a change that fails on real data. */
import type { WireValue } from '../base/wire-value.ts';
import type { Dbrp } from '../pipeline/definition.ts';
import type { PreviewWrite } from '../pipeline/preview/input.ts';
import type { PreviewShown } from '../pipeline/preview/outcome.ts';
import { preview } from '../pipeline/preview/preview.ts';
import { jsonVars } from './json-vars.ts';
import type { ScriptCheck } from './script-check.ts';

interface Version {
  readonly script: string;
  readonly vars: WireValue;
  readonly dbrps: readonly Dbrp[];
}

export interface Trials {
  readonly writes: readonly PreviewWrite[];
  /** `before` is null for a new task. */
  readonly trials: readonly { readonly before: Version | null; readonly after: Version }[];
}

export function runTrials({ writes, trials }: Trials, wallNs: bigint, nowMs: () => number): readonly ScriptCheck[] {
  const run = (version: Version | null): PreviewShown | null => {
    const vars = jsonVars(version?.vars);
    if (version === null || !vars.ok) return null;
    const own = writes.filter(({ place }) => version.dbrps.some(({ db, rp }) => db === place?.db && rp === place.rp));
    const outcome = preview({ ...version, vars: vars.value, type: null, wallNs, writes: own, ending: 'open' }, nowMs);
    return outcome.kind === 'shown' ? outcome : null;
  };
  return trials.map(({ before, after }) => judged(run(before), run(after)));
}

function judged(before: PreviewShown | null, after: PreviewShown | null): ScriptCheck {
  const [old, fresh] = [figuresOf(before), figuresOf(after)];
  if (after === null || (fresh.input === 0 && old.input === 0))
    return { result: 'unknown', text: 'It could not be tried, because the recent data has no points for it.' };
  if (fresh.input === 0)
    return { result: 'unknown', text: `It selects none of the recent points. The old version selects ${old.input}.` };
  const counts = `${fresh.errors} errors for ${fresh.input} recent points`;
  if (fresh.errors / fresh.input <= old.errors / Math.max(1, old.input))
    return { result: 'good', text: `It was tried on ${fresh.input} recent points, without new errors.` };
  // Only a task that can't work at all is blocked. Failing on some points may be intended.
  const isBroken = fresh.errors >= fresh.input || after.taskError !== null;
  return { result: isBroken ? 'error' : 'unknown', text: `It has ${counts}: ${fresh.lastError}` };
}

function figuresOf(shown: PreviewShown | null) {
  const nodes = shown?.nodes ?? [];
  const stop = shown?.taskError ?? null;
  return {
    input: nodes.reduce((sum, { kind, emitted }) => sum + (kind === 'from' ? emitted : 0), 0),
    errors: nodes.reduce((sum, { errors }) => sum + errors, stop === null ? 0 : 1),
    lastError: stop ?? nodes.find(({ errors }) => errors > 0)?.lastError,
  };
}

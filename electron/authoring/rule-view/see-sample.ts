/** Shows what a rule sees in pasted lines, a test's data or a recording. It has a preview's limits, so a page can run it. */
import type { ViewAnswer, ViewQuestion } from '../../../member/base/rules/rule-view.ts';
import type { Millis } from '../../../member/base/time/deadline.ts';
import { err, ok } from '../../../member/base/errors/result.ts';
import { localZone } from '../../../member/base/time/time-zone.ts';
import type { WireValue } from '../../../member/base/values/wire-value.ts';
import { plainError } from '../../../member/pipeline/check/plain-error.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import type { Dbrp } from '../../../member/pipeline/task-types.ts';
import { namesIn } from '../../../member/pipeline/editing/data-names.ts';
import { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import { defineWithStandIns } from '../../../member/pipeline/outline/stand-ins.ts';
import { jsonVars } from '../../../member/tasks/json-vars.ts';
import { prepareAlert } from '../backtest/script-run.ts';
import { firedEvents } from '../preview/fired-events.ts';
import type { PreviewInput } from '../preview/input.ts';
import type { PreviewOutcome, PreviewRefusal, PreviewShown } from '../preview/outcome.ts';
import { preview } from '../preview/preview.ts';
import { seeRule, type ReplayData, type Replayed } from './see-rule.ts';
import type { KnownNames } from './stop.ts';

export type Sample = Pick<PreviewInput, 'writes' | 'recorded' | 'restNs' | 'ending' | 'wallNs'>;

const limits = {
  inputRows: 200_000,
  inputLength: 16_000_000,
  work: 5_000_000,
  alerts: 20_000,
  pointsPerNode: 20,
  timeMs: 1_500,
};

/** `nowMs` is a monotonic clock. `range` is what is shown; by default, that is all. */
export function seeSample(
  question: ViewQuestion,
  sample: Sample,
  nowMs: () => Millis,
  range?: ReplayData['range'],
): ViewAnswer {
  const refusal = udfRefusal(question.draft.script);
  if (refusal !== undefined) return { kind: 'failed', cause: 'unreplayable', message: refusal };

  const last: { outcome?: PreviewOutcome } = {};
  const replay: ReplayData['replay'] = (version, observe) => {
    const vars = jsonVars(version.vars as WireValue);
    if (!vars.ok) return vars;

    const defined: PipelineDefinition[] = [];
    const { script, dbrps, task: taskId } = version;
    const input = { ending: 'open', ...sample, script, dbrps, taskId, type: null, vars: vars.value, limits } as const;
    const outcome = preview(input, nowMs, localZone(), (definition) => {
      defined.push(definition);
      for (const node of definition.nodes) if (node instanceof AlertNode) prepareAlert(node);
      return observe(definition);
    });
    last.outcome ??= outcome;

    const [definition] = defined;
    if (outcome.kind === 'refused') return err(refusalText(outcome));
    return definition === undefined ? err('the script did not start') : ok(replayedOf(outcome, definition, dbrps));
  };

  const hasPoints = [...(sample.writes ?? []).map(({ points }) => points), ...(sample.recorded ?? [])].some(Boolean);
  const seen = seeRule(question, {
    replay,
    hasPoints,
    lacksLeadIn: false,
    known: knownIn(sample),
    ...(range && { range }),
  });
  const { outcome } = last;
  if (!seen.ok)
    return { kind: 'failed', cause: outcome?.kind === 'refused' ? outcome.of : 'script', message: seen.error };

  const { statements = [], played = 0 } = outcome?.kind === 'shown' ? outcome : {};
  return { kind: 'seen', sight: seen.value, read: { statements, points: played, queries: 0, isShortened: false } };
}

export function udfRefusal(script: string): string | undefined {
  const [udf] = defineWithStandIns(script, { isTemplate: true }).standIns;
  return udf === undefined ? undefined : `only a member can run the user-defined function ${udf}`;
}

function refusalText({ of, message }: PreviewRefusal): string {
  return of === 'data' ? message : plainError(message.replace(/^invalid TICKscript: /, ''));
}

function replayedOf(shown: PreviewShown, definition: PipelineDefinition, given: readonly Dbrp[]): Replayed {
  const { nodes, taskError, notes, cutAlerts } = shown;
  const failures = [
    ...(taskError === null ? [] : [`The task would stop: ${taskError}`]),
    ...notes.map(({ text }) => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`),
    ...(cutAlerts > 0 ? [`It raises more than ${limits.alerts} events.`] : []),
  ];

  return {
    definition,
    nodes,
    dbrps: [...definition.dbrps, ...given],
    events: firedEvents(shown),
    failure: failures[0] ?? null,
    usesDefaults: definition.nodes.some(({ kind }) => kind === 'sideload'),
  };
}

function knownIn({ writes = [] }: Sample): KnownNames {
  const { measurements } = namesIn(writes.map(({ place, points }) => ({ db: '', rp: '', ...place, lines: points })));
  const places = writes.flatMap(({ place }) => (place === undefined ? [] : [`${place.db}.${place.rp}`]));
  return { places: [...new Set(places)], measurements: [...new Set(measurements.map(({ name }) => name))], fields: [] };
}

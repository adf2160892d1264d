/** Pairs each node of a replay with the member's counters for it. This module has no side effects. */
import type { RuleView, ViewStep } from '../../../../member/base/rules/rule-view.ts';
import type { ScriptNodes } from '../editor/script-nodes.ts';
import type { PipelineNode } from '../pipeline-figures.ts';
import { costWarnings, heldPoints } from '../task-costs.ts';
import type { LivePipeline } from '../use-pipeline.ts';

export interface StepRow {
  readonly step: ViewStep;
  /** The same node in the running task. */
  readonly onMember: PipelineNode | undefined;
  /** False if there is no replay, and the step comes from the member's report. */
  readonly isReplayed: boolean;
  readonly isReached: boolean;
  /** True if the points stop here. */
  readonly isStop: boolean;
  /** About its use of memory on the member. */
  readonly warnings: readonly string[];
  readonly isBad: boolean;
}

export function stepRows(view: RuleView | undefined, live: LivePipeline | null, script: ScriptNodes): StepRow[] {
  // The members' nodes are those of the saved script, so a step of an edited one may have no partner.
  const running = live?.isRunning === true ? live.pipeline.nodes : [];
  const reported = running.filter(({ title }) => title !== 'stream' && title !== 'batch');
  const steps = view?.steps ?? reported.map((node) => reportedStep(node, script));

  return steps.map((step) => {
    const onMember = running.find(({ name }) => name === step.node);
    const warnings = onMember === undefined || live === null ? [] : warningsAbout(onMember, live, script);
    const isStop = view?.stop?.node === step.node;
    const hasErrors = step.errors > 0 || (onMember?.stats['errors'] ?? 0) > 0;

    return {
      step,
      onMember,
      warnings,
      isStop,
      isReplayed: view !== undefined,
      isReached: step.received > 0 || step.passed > 0 || isStop,
      isBad: isStop || hasErrors || warnings.length > 0,
    };
  });
}

function warningsAbout(node: PipelineNode, live: LivePipeline, script: ScriptNodes): readonly string[] {
  const held = heldPoints(script.get(node.name), live.arriving(node.name));
  return costWarnings({ node, held, growth: live.growth(node.name) });
}

/** Without a replay, the steps are those that the member reports. */
function reportedStep({ name, title, stats, passed }: PipelineNode, script: ScriptNodes): ViewStep {
  const [line = 0] = script.linesOf(name);
  return {
    node: name,
    title,
    measurement: '',
    line,
    groups: 0,
    received: stats['collected'] ?? 0,
    passed,
    errors: 0,
    lastError: null,
    effects: [],
    cutEffects: 0,
  };
}

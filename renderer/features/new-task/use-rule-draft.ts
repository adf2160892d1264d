/**
 * Keeps an alert rule, which the user edits in a form, in sync with its TICKscript. Changing one changes the other, as
 * long as the form can represent the script.
 */
import { useEffect, useMemo, useRef, useState } from 'react';
import type { HostError } from '../../../electron/contract/requests.ts';
import type { PreviewWrite } from '../../../member/authoring/preview/input.ts';
import { changeNewTask, type NewTask } from '../../shared/rules/new-task.ts';
import { useHost, useIsLab } from '../../shared/app/lab-context.tsx';
import { topicFor, type Rule } from '../../shared/rules/rule.ts';
import { ruleOf, scriptOf } from '../../shared/rules/rule-script.ts';
import type { LineNote } from '../../ui/editor/line-notes.ts';
import { measurementOf, withMeasurement, type KnownMeasurement } from './measurements.ts';
import { useRuleData } from './use-rule-data.ts';

/**
 * The last 15 minutes, which is all the data that the lab retains. The script always runs on all of it, because a rule
 * of the `relative` kind compares each value with an older one.
 */
const recentSeconds = 900;

export interface RuleDraft {
  readonly rule: Rule;
  readonly setRule: (rule: Rule) => void;
  readonly script: string;
  readonly setScript: (script: string) => void;
  /**
   * False while the form can't represent the script, for example because a line is half typed. `rule` is then the last
   * rule that the form could represent.
   */
  readonly isForm: boolean;
  /** Regenerates the script from the form. */
  readonly returnToForm: () => void;
  /** Restores the text that the form overwrote. Null if there is nothing to restore. */
  readonly restore: (() => void) | null;
  /** Editor notes that mark the lines the form has just changed. */
  readonly notes: ReadonlyMap<number, LineNote>;
  readonly known: readonly KnownMeasurement[];
  /** The lab's data from the last 15 minutes. Null until it has been read. */
  readonly writes: readonly PreviewWrite[] | null;
  readonly dataError: HostError | null;
}

export function useRuleDraft(task: NewTask): RuleDraft {
  const { rule } = task;
  const { data, error, known } = useRuleData(rule.measurement, recentSeconds);
  const script = task.script ?? scriptOf(rule);
  const isForm = useMemo(() => ruleOf(script, rule) !== null, [script, rule]);
  const [before, setBefore] = useState<string | null>(null);
  const notes = useMemo(() => changedLines(before, script), [before, script]);
  useProposal(task, known, isForm);
  const setRule = (next: Rule): void => {
    setBefore(script);
    const isLost = !isForm && script.trim() !== '';
    changeNewTask({ rule: next, script: scriptOf(next), ...(isLost ? { replaced: script } : {}) });
  };
  const setScript = (next: string): void => {
    // The editor also calls this when the form updates the text. Ignore that call, because it is not a user edit.
    if (next === script) return;
    setBefore(null);
    changeNewTask({ script: next, rule: ruleOf(next, rule) ?? rule });
  };
  const { replaced } = task;
  return {
    rule,
    setRule,
    script,
    setScript,
    isForm,
    returnToForm: () => setRule(rule),
    restore:
      replaced === null || !isForm
        ? null
        : () => {
            setBefore(null);
            changeNewTask({ script: replaced, replaced: null });
          },
    notes,
    known,
    writes: data?.writes ?? null,
    dataError: error,
  };
}

/** Fills a new form from the data. That may arrive only after the user has typed a threshold. */
function useProposal({ rule, script }: NewTask, known: readonly KnownMeasurement[], isForm: boolean): void {
  const isLab = useIsLab();
  const handled = useHost((host) => host.topics.find(({ handlers }) => handlers > 0)?.topic ?? '');
  // A field that the user has deleted must not come back.
  const hasHadField = useRef(script !== null);
  const isUntouched = script === null;
  // The Data screen opens the form for one measurement.
  const most = rule.measurement === '' ? known[0] : measurementOf(rule, known);
  useEffect(() => {
    hasHadField.current = !isUntouched && (hasHadField.current || rule.field !== '');
    if (most === undefined) return;
    const lacksField = isForm && !hasHadField.current && rule.kind !== 'deadman' && most.fields.length > 0;
    if (!isUntouched && !lacksField) return;
    const usual = most.name === 'cpu' || !isLab ? handled : topicFor(most.name);
    const first = { ...withMeasurement(rule, most), topic: isUntouched || rule.topic === '' ? usual : rule.topic };
    changeNewTask({ rule: first, script: scriptOf(first) });
  }, [isUntouched, isForm, most, rule, handled, isLab]);
}

function changedLines(before: string | null, after: string): ReadonlyMap<number, LineNote> {
  if (before === null) return new Map();
  const old = new Set(before.split('\n'));
  const lines = after.split('\n').flatMap((line, index) => (old.has(line) ? [] : [index + 1]));
  return new Map(lines.map((line) => [line, { text: 'from the form' }]));
}

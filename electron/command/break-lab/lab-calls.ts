/** Sends the requests that `fault`, `data`, `mark` and `inbox` make to a running lab, and prints what they have done. */
import type { Result } from '../../../member/base/errors/result.ts';
import { seriesWarnings } from '../../contract/series/read-series.ts';
import { problemText } from '../../contract/series/series-problem.ts';
import { isObject } from '../../../member/base/values/shape.ts';
import { changeSentence } from '../../contract/fault-changes.ts';
import type { RequestInput, RequestName } from '../../contract/requests.ts';
import { isIncidentRule, ruleIncidents } from '../../contract/shipped-rules.ts';
import type { ControlClient } from '../../host/control/control-client.ts';
import { refuse, type Output } from '../output/output.ts';

/** One request of the host's contract, with its input. */
export type LabCall = {
  readonly [R in RequestName]: { readonly name: R; readonly input: RequestInput<R> };
}[RequestName];

const incidentWords = {
  hot: 'runs hot',
  gap: 'sends no data',
  flapping: 'is flapping',
  none: 'is back to normal',
} as const;

/** Makes the calls in order until one fails, and prints the outcome of each. Returns the exit code. */
export async function sendFaults(
  client: ControlClient,
  calls: Result<LabCall[], string>,
  output: Output,
): Promise<number> {
  if (!calls.ok) return refuse(calls.error, output);

  for (const call of calls.value) {
    const { name, input } = call;
    const answer = await client.ask(name, input);
    if (!answer.ok) return refuse(answer.error.message, output);

    output.event({ event: 'fault', call: name, input, value: answer.value });
    const outcome = outcomeText(call, answer.value);
    if (outcome !== null) output.block(outcome);
  }
  return 0;
}

/** Makes one call, whose success is printed only with `--json`. Returns the exit code. */
export async function sendCall(
  client: ControlClient,
  event: 'mark' | 'inbox',
  { name, input }: LabCall,
  output: Output,
): Promise<number> {
  const answer = await client.ask(name, input);
  if (!answer.ok) return refuse(answer.error.message, output);

  output.event({ event, call: name, input });
  return 0;
}

/** Says what a call has done. `value` is the host's answer. Null for calls that are not faults. */
export function outcomeText(call: LabCall, value: unknown): string | null {
  const answer = isObject(value) ? value : {};

  switch (call.name) {
    case 'member.crash':
    case 'member.freeze':
    case 'member.thaw':
    case 'member.stop':
    case 'member.start':
    case 'link.fault':
    case 'faults.inbox':
    case 'faults.member':
      return changeSentence(call);
    case 'faults.undo':
      return typeof answer['undone'] === 'string' ? answer['undone'] : 'there is no fault to undo';
    case 'faults.heal':
      return `faults healed: ${String(answer['healed'])}`;
    case 'data.incident': {
      const { host, incident } = call.input;
      if (isIncidentRule(incident)) return `${host} ${ruleIncidents[incident].does}.\n${String(answer['note'])}`;
      return `${host} ${incidentWords[incident ?? 'none']}.`;
    }
    case 'data.series':
      return seriesOutcome(call.input);
    case 'alerts.test':
      return `${call.input.member} has raised a test alert on ${call.input.topic}.`;
    default:
      return null;
  }
}

function seriesOutcome({ name, text }: RequestInput<'data.series'>): string {
  if (text === null) return `The lab has stopped writing ${name}.`;

  const warnings = seriesWarnings(text).map((warning) => `Warning: ${problemText(warning)}`);
  return [...warnings, `The lab writes ${name} until you run kapacitor-lab data stop ${name}`].join('\n');
}

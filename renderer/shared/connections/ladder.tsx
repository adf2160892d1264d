/**
 * Shows the steps of a connection test in one row, such as name lookup, port, TLS and login. The failed step is
 * highlighted.
 */
import { Check, Minus, X } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ProbeReport, ProbeStep } from '../../../electron/contract/connections.ts';
import { clock, duration } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';

const stepNames: Readonly<Record<ProbeStep['id'], string>> = {
  tunnel: 'tunnel',
  name: 'name',
  route: 'route',
  port: 'port',
  tls: 'TLS',
  login: 'login',
  kapacitor: 'Kapacitor',
};

const looks = {
  ok: { icon: Check, colour: 'text-alive', text: 'text-ink-2', spoken: 'works' },
  failed: { icon: X, colour: 'text-dead', text: 'font-medium text-dead', spoken: 'failed' },
  unused: { icon: Minus, colour: 'text-ink-3', text: 'text-ink-3', spoken: 'not used' },
  untried: { icon: Minus, colour: 'text-ink-3', text: 'text-ink-3', spoken: 'not tried' },
} as const;

export function Ladder({ report }: { readonly report: ProbeReport | null }): ReactElement {
  if (report === null) {
    return (
      <span className="flex items-center gap-2 text-xs text-ink-3">
        <StatusGlyph of="starting" size={12} /> trying
      </span>
    );
  }
  const steps = report.steps.filter(({ id, state }) => id !== 'tunnel' || state !== 'unused');
  return (
    <ol className="flex min-w-0 flex-wrap items-center gap-x-2.5 text-xs">
      {steps.map(({ id, state }) => {
        const { icon, colour, text, spoken } = looks[state];
        return (
          <li key={id} className={classes('flex items-center gap-1 whitespace-nowrap', text)}>
            {state !== 'untried' && <Icon of={icon} size={12} className={colour} />}
            {stepNames[id]}
            <span className="sr-only"> {spoken}</span>
          </li>
        );
      })}
    </ol>
  );
}

/** Each step with its result and its duration. */
export function StepTable({ report }: { readonly report: ProbeReport }): ReactElement {
  const steps = report.steps.filter(({ state }) => state !== 'unused');
  return (
    <ol aria-label="Steps" className="grid gap-1.5">
      {steps.map(({ id, state, detail, ms }) => {
        const { icon, colour, text, spoken } = looks[state];
        return (
          <li key={id} className="flex gap-2">
            <Icon of={icon} size={13} className={classes('mt-0.5', colour)} />
            <span className="w-[70px] shrink-0 first-letter:uppercase">
              {stepNames[id]}
              <span className="sr-only"> {spoken} </span>
            </span>
            <span className={classes('min-w-0 flex-1 break-words', text)}>{state === 'untried' ? spoken : detail}</span>
            {ms !== null && <span className="num whitespace-nowrap text-ink-3">{duration(ms)}</span>}
          </li>
        );
      })}
    </ol>
  );
}

/** The report as plain text, for the clipboard. */
export function reportText({ url, at, steps, cause }: ProbeReport): string {
  const lines = steps.map(({ id, state, detail }) => `${stepNames[id]}: ${state} ${detail}`.trim());
  return [`${url} at ${clock(at)}`, ...lines, ...(cause === null ? [] : [cause])].join('\n');
}

/** The total time of all steps. */
export function reportMs({ steps }: ProbeReport): number {
  return steps.reduce((sum, { ms }) => sum + (ms ?? 0), 0);
}

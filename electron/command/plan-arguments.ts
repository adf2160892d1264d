/** Parses `kapacitor-lab plan` and `apply`. Has no side effects. */
import { err, ok, type Result } from '../../member/base/result.ts';
import { givenInflux } from '../connections/influx-access.ts';
import type { PlanOrder } from '../deploy/plan.ts';
import { namedCluster, type NamedCluster } from './cluster-argument.ts';
import { durationMs } from './duration-argument.ts';

export interface PlanCommand extends PlanOrder {
  readonly kind: 'plan' | 'apply';
  readonly cluster: NamedCluster;
  /** InfluxDB's address, if a flag or a variable gives it. */
  readonly influx: string | undefined;
  readonly skipVerify: boolean;
  /** How long each member must stay healthy before the next one is changed. */
  readonly watchMs: number;
  readonly isConfirmed: boolean;
  /** Whether a warning about a change blocks it. */
  readonly isStrict: boolean;
  readonly clearsAlerts: boolean;
  readonly skipsUnreachable: boolean;
  readonly isMarkdown: boolean;
  readonly isJson: boolean;
}

type Values = ReadonlyMap<string, readonly string[]>;

export function pauseOf(values: Values): Result<number, string> {
  const pause = durationMs('--pause', values.get('pause')?.at(-1) ?? '60s', { example: '60s or 5m' });
  return pause.ok ? ok(Math.min(3_600_000, pause.value)) : pause;
}

export function planCommand(
  kind: PlanCommand['kind'],
  { values, words }: { readonly values: Values; readonly words: readonly string[] },
  environment: Readonly<Record<string, string | undefined>>,
): Result<PlanCommand, string> {
  const [dir = '.'] = words;
  // In a script, this is a variable that is not set.
  if (dir === '') return err(`${kind} got an empty path; write . for the current folder`);
  // A surplus word is not repeated, because it may be an address with a password.
  if (words.length > 1) return err(`${kind} takes one folder; separate several addresses in --to with commas`);
  const to = values.get('to') ?? [environment['KAPACITOR_URL'] ?? ''];
  if (to.includes('')) return err(`${kind} needs a cluster, as in kapacitor-lab ${kind} . --to http://localhost:9092`);
  const cluster = namedCluster('--to', to);
  if (!cluster.ok) return cluster;
  if (values.has('markdown') && values.has('json')) return err('choose --markdown or --json, not both');
  const watchMs = pauseOf(values);
  if (!watchMs.ok) return watchMs;
  const influx = givenInflux(values.get('influx')?.at(-1), environment);
  // Another tool may have set the variable. Then only the trial is skipped, and says why.
  if (!influx.ok && values.has('influx')) return influx;
  return ok({
    kind,
    influx: influx.ok ? influx.value : environment['INFLUX_URL'],
    dir,
    cluster: cluster.value,
    environment: values.get('env')?.at(-1) ?? null,
    prunes: values.has('prune'),
    skipVerify: values.has('skipVerify'),
    watchMs: watchMs.value,
    isConfirmed: values.has('yes'),
    isStrict: values.has('strict'),
    clearsAlerts: values.has('clear-alerts'),
    skipsUnreachable: values.has('skip-unreachable'),
    isMarkdown: values.has('markdown'),
    isJson: values.has('json'),
  });
}

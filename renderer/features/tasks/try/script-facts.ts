/** What *Try* must know about a script to choose its data. */
import { useMemo, useState } from 'react';
import { definePipeline } from '../../../../member/pipeline/define.ts';
import type { TaskType } from '../../../../member/pipeline/definition.ts';
import { QueryNode } from '../../../../member/pipeline/nodes/query/query.ts';
import { readBy } from '../../../../member/pipeline/task-data.ts';
import type { ScriptVersion } from '../../../../member/api/backtest.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { varsOf } from '../../../shared/tickscript/script-vars.ts';

export interface ScriptFacts {
  readonly type: TaskType | null;
  /** The first measurement that the script reads. */
  readonly measurement: string;
  /** The longest time between two runs of a query. */
  readonly everyMs: number;
  /** The time after a point by which every query has read it. */
  readonly lagMs: number;
  /** The last version of the script in which these facts or its queries changed. */
  readonly version: ScriptVersion;
}

/** The result stays the same while the script has an error, and while only the nodes after its queries change. */
export function useScriptFacts(version: ScriptVersion, vars: ListedTask['vars']): ScriptFacts {
  const { script } = version;
  const found = useMemo(() => {
    const defined = definePipeline(script, { vars: varsOf(vars) });
    if (!defined.ok) return null;
    const { type, measurements, nodes, dbrps } = defined.value;
    const queries = nodes.filter((node) => node instanceof QueryNode);
    const settings = queries.map(({ query, periodNs, everyNs, offsetNs, cron, fill, dimensions, isAligned }) => [
      query,
      periodNs,
      everyNs,
      offsetNs,
      cron,
      fill,
      dimensions,
      isAligned,
    ]);
    const key = JSON.stringify([type, measurements[0], dbrps, settings], (name, value: unknown) =>
      name === 'definition' ? undefined : typeof value === 'bigint' ? String(value) : value,
    );
    return {
      key,
      type,
      measurement: readBy({ definition: defined.value, dbrps: [] })[0]?.name ?? measurements[0] ?? '',
      lagMs: Math.max(0, ...queries.map(({ everyNs, offsetNs }) => Number((everyNs + offsetNs) / 1_000_000n))),
      everyMs: Math.max(0, ...queries.map(({ everyNs }) => Number(everyNs) / 1e6)),
    };
  }, [script, vars]);
  const [kept, keep] = useState<ScriptFacts & { readonly key: string }>({
    key: '',
    type: null,
    measurement: '',
    everyMs: 0,
    lagMs: 0,
    version,
  });
  const key = found === null ? kept.key : found.key + JSON.stringify(version.dbrps);
  if (found === null || key === kept.key) return kept;
  const next = { ...found, key, version };
  keep(next);
  return next;
}

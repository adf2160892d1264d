/**
 * Lets tasks and the task API format TICKscripts and turn them into pipeline definitions. Both results are cached by
 * script text.
 */
import { ok, type Result } from '../../base/errors/result.ts';
import type { TimeZone } from '../../base/time/time-zone.ts';
import { definePipeline } from '../../pipeline/define.ts';
import type { DeadmanSettings } from '../../pipeline/task-types.ts';
import type { UdfInfo } from '../../pipeline/nodes/udf/messages.ts';
import type { ScriptPrinter } from './task-api.ts';
import type { TaskLanguage } from '../../tasks/catalog.ts';
import { varCompiler } from '../../tasks/json-vars.ts';
import { formatExpression, formatProgram } from '../../tick/syntax/printer.ts';
import { parseScript } from '../../tick/syntax/parser.ts';

export function createLanguage(
  deadman: DeadmanSettings,
  udfs: ReadonlyMap<string, UdfInfo>,
  zone: TimeZone,
): TaskLanguage & ScriptPrinter {
  const definitions = createCache<ReturnType<TaskLanguage['define']>>(64);
  const formatted = createCache<Result<string, unknown>>(256);
  return {
    ...varCompiler,
    // One request needs the same definition several times: to validate, start and display the script. It can't be
    // cached if the request supplies variables, or if the script may call `now()`.
    define(script, options) {
      const define = () => definePipeline(script, { deadman, udfs, zone, ...options });
      if ((options.vars?.size ?? 0) > 0 || script.includes('now')) return define();
      return definitions(`${options.isTemplate === true ? 'template' : 'task'}\n${script}`, define);
    },
    // Cached because monitoring tools poll the task API, and each response contains the formatted script.
    format: (script) =>
      formatted(script, () => {
        const program = parseScript(script);
        return program.ok ? ok(formatProgram(program.value)) : program;
      }),
    lambdaText: formatExpression,
  };
}

/** Returns a lookup function that calls `make` only on a cache miss. The cache is cleared when it fills up. */
function createCache<T>(limit: number): (key: string, make: () => T) => T {
  const kept = new Map<string, T>();
  return (key, make) => {
    const known = kept.get(key);
    if (known !== undefined) return known;
    const made = make();
    if (kept.size === limit) kept.clear();
    kept.set(key, made);
    return made;
  };
}

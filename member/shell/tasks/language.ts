/**
 * Lets tasks and the task API format TICKscripts and turn them into pipeline definitions. Both results are cached by
 * script text.
 */
import { ok, type Result } from '../../base/result.ts';
import type { TimeZone } from '../../base/time-zone.ts';
import { definePipeline } from '../../pipeline/define.ts';
import type { DeadmanSettings } from '../../pipeline/definition.ts';
import type { UdfInfo } from '../../pipeline/nodes/udf/messages.ts';
import type { ScriptPrinter } from '../http/routes/task-view.ts';
import type { TaskLanguage } from '../../tasks/catalog.ts';
import { varCompiler } from '../../tasks/json-vars.ts';
import { formatExpression, formatProgram } from '../../tick/syntax/printer.ts';
import { parseScript } from '../../tick/syntax/parser.ts';

export function createLanguage(
  deadman: DeadmanSettings,
  udfs: ReadonlyMap<string, UdfInfo>,
  zone: TimeZone,
): TaskLanguage & ScriptPrinter {
  return {
    define: keeping((script, options) => definePipeline(script, { deadman, udfs, zone, ...options })),
    ...varCompiler,
    format: keepingFormatted((script) => {
      const program = parseScript(script);
      return program.ok ? ok(formatProgram(program.value)) : program;
    }),
    lambdaText: formatExpression,
  };
}

type Define = TaskLanguage['define'];

const keptDefinitions = 64;
const keptFormatted = 256;

/**
 * Caches pipeline definitions by script text. A single request needs the same definition several times: to validate,
 * start and display the script. A script is not cached if the request supplies variables for it, or if it may call
 * `now()`, whose value differs between requests.
 */
function keeping(define: Define): Define {
  const kept = new Map<string, ReturnType<Define>>();
  return (script, options) => {
    if ((options.vars?.size ?? 0) > 0 || script.includes('now')) return define(script, options);
    const key = `${options.isTemplate === true ? 'template' : 'task'}\n${script}`;
    const known = kept.get(key);
    if (known !== undefined) return known;
    const definition = define(script, options);
    if (kept.size === keptDefinitions) kept.clear();
    kept.set(key, definition);
    return definition;
  };
}

type Format = (script: string) => Result<string, unknown>;

/** Caches formatted scripts, because monitoring tools poll tasks and each response contains the script. */
function keepingFormatted(format: Format): Format {
  let kept = new Map<string, Result<string, unknown>>();
  return (script) => {
    const known = kept.get(script);
    if (known !== undefined) return known;
    const formatted = format(script);
    if (kept.size === keptFormatted) kept = new Map();
    kept.set(script, formatted);
    return formatted;
  };
}

/**
 * Go templates: `text/template`, plus `html/template` for alert details. Compile a template once and render it many
 * times; compiled templates are stateless. Error messages match Go's, because users see them in the API and in task
 * errors.
 */
import { err, ok, type Result } from '../base/errors/result.ts';
import { utc, type TimeZone } from '../base/time/time-zone.ts';
import { allowPart, sizeProblem, spend } from '../base/cores/work.ts';
import { runProgram, type Program } from './exec.ts';
import { builtins, functionOfOne, type TemplateFunction } from './functions.ts';
import { planEscaping } from './html-context.ts';
import { jsonValue } from './go-json.ts';
import { parseTemplate } from './parser.ts';
import { SafeText, type TemplateValue } from './value.ts';

export interface TemplateOptions {
  /** The template's name in error messages, such as `id`, `message` or `details`. */
  readonly name: string;
  /** Whether to escape each value according to where it appears in the HTML, as Go's `html/template` does. */
  readonly html: boolean;
  /** Extra functions, in addition to the built-in ones. */
  readonly functions?: ReadonlyMap<string, TemplateFunction>;
  /** The machine's time zone, which `Time.Local` uses. Default: UTC. */
  readonly zone?: TimeZone;
}

export interface Template {
  readonly program: Program;
  /** Why HTML escaping failed, or null. As in Go, this is reported only when the template is rendered. */
  readonly escapeError: string | null;
}

/** The work limit for parsing or rendering one template (see `spend`). */
const templateWork = 100_000_000;

/** Parses a template. Error messages match Go's, for example `template: id:1: unclosed action`. */
export function compileTemplate(text: string, options: TemplateOptions): Result<Template, string> {
  return bounded(options.name, () => compile(text, options));
}

function compile(text: string, options: TemplateOptions): Result<Template, string> {
  const functions = options.functions === undefined ? builtins : new Map([...builtins, ...options.functions]);
  const trees = parseTemplate(options.name, text, new Set(functions.keys()));
  if (!trees.ok) return trees;
  const plans = options.html ? planEscaping(options.name, trees.value) : null;
  const escape = plans?.ok === true ? plans.value : null;
  return ok({
    program: { name: options.name, trees: trees.value, functions, escape, zone: options.zone ?? utc },
    escapeError: plans?.ok === false ? plans.error : null,
  });
}

/** Renders a compiled template with data. Error messages match Go's. */
export function renderTemplate({ program, escapeError }: Template, data: TemplateValue): Result<string, string> {
  return escapeError === null ? bounded(program.name, () => runProgram(program, data)) : err(escapeError);
}

/** Returns an error if the template exceeds the work limit or is nested too deeply. */
function bounded<T>(name: string, run: () => Result<T, string>): Result<T, string> {
  const result = boundedPart(name, run);
  // `spend(0)` checks the caller's overall work limit. Many templates together can exceed it, even if each stays within
  // the limit for one template.
  spend(0);
  return result;
}

function boundedPart<T>(name: string, run: () => Result<T, string>): Result<T, string> {
  try {
    return allowPart(templateWork, run);
  } catch (thrown) {
    const problem = sizeProblem(thrown);
    if (problem === undefined) throw thrown;
    return err(`template: ${name}: ${problem}`);
  }
}

/** The functions of an alert's `details` template. Their results are safe to use in an HTML `<script>` element. */
export const detailsFunctions = jsonFunctions((json) => new SafeText(json));

/** The functions of httppost's templates. They return plain text. */
export const postFunctions = jsonFunctions((json) => json);

/** Both encode a value as Go does. `json` ends it with a newline, and `jsonCompact` doesn't. */
function jsonFunctions(wrap: (json: string) => TemplateValue): ReadonlyMap<string, TemplateFunction> {
  const endingIn = (end: string): TemplateFunction =>
    functionOfOne((value) => {
      const json = jsonValue(value);
      return wrap(json === null ? '' : json + end);
    });
  return new Map([
    ['json', endingIn('\n')],
    ['jsonCompact', endingIn('')],
  ]);
}

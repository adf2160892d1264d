/**
 * Determines the HTML context of each value in a template. As in Go's `html/template`, it is inferred from the
 * surrounding text. A value may be between tags, in an attribute, in a URL, in a script or in a style sheet, and is
 * escaped accordingly.
 */
import { err, ok, type Result } from '../base/errors/result.ts';
import { spend } from '../base/cores/work.ts';
import { goQuote } from '../base/go/go-quote.ts';
import type { EscaperName } from './html-escapers.ts';
import { afterText, describe, EscapeError, startContext, valueStates, type Context } from './html-transitions.ts';
import { nodeText, positionIn, type Node, type Pipe, type Tree } from './tree.ts';

/** How to escape one template for a given starting context. */
export interface EscapePlan {
  /** The new text of each text node that needs a change: HTML comments are removed, and any stray `<` is escaped. */
  readonly texts: Map<Node, string>;
  readonly escapers: Map<Node, readonly EscaperName[]>;
  /** For each `{{template}}` call, the key of the called template's escape plan. */
  readonly calls: Map<Node, string>;
}

/**
 * Returns the escaping plans, keyed by template name. If a template is called from somewhere other than plain HTML
 * text, such as inside an attribute, its key also includes that context.
 */
export function planEscaping(
  name: string,
  trees: ReadonlyMap<string, Tree>,
): Result<ReadonlyMap<string, EscapePlan>, string> {
  const planner = new Planner(trees);
  try {
    const end = planner.plan(name, startContext).end;
    if (end.state !== 'text') return err(`html/template:${name}: ends in a non-text context: ${describe(end)}`);
  } catch (error) {
    if (error instanceof EscapeError) return err(`html/template:${error.position ?? name}: ${error.message}`);
    throw error;
  }
  return ok(planner.plans);
}

/** The cost of finding one node's context, counted against the work limit (see `spend` in base/work.ts). */
const nodeWork = 2_000;

function fail(tree: Tree, node: Node, message: string): never {
  throw new EscapeError(message, positionIn(tree, node.at));
}

class Planner {
  readonly plans = new Map<string, EscapePlan>();
  readonly #ends = new Map<string, Context>();
  readonly #trees: ReadonlyMap<string, Tree>;

  constructor(trees: ReadonlyMap<string, Tree>) {
    this.#trees = trees;
  }

  /** `calledAt` gives the position of the `{{template}}` call, for error messages. */
  plan(name: string, start: Context, calledAt?: () => string): { readonly key: string; readonly end: Context } {
    const key = sameContext(start, startContext) ? name : `${name}$${describe(start)}`;
    const known = this.#ends.get(key);
    if (known !== undefined) return { key, end: known };
    const tree = this.#trees.get(name);
    if (tree === undefined) throw new EscapeError(`no such template ${goQuote(name)}`, calledAt?.());
    const plan: EscapePlan = { texts: new Map(), escapers: new Map(), calls: new Map() };
    this.plans.set(key, plan);
    // A recursive template is assumed to end in the context it started in.
    this.#ends.set(key, start);
    const end = this.#list(plan, start, tree, tree.root);
    this.#ends.set(key, end);
    return { key, end };
  }

  #list(plan: EscapePlan, start: Context, tree: Tree, nodes: readonly Node[]): Context {
    let context = start;
    for (const node of nodes) context = this.#node(plan, context, tree, node);
    return context;
  }

  #node(plan: EscapePlan, context: Context, tree: Tree, node: Node): Context {
    spend(nodeWork);
    switch (node.kind) {
      case 'text': {
        const after = afterText(context, node.value);
        if (after.text !== node.value) plan.texts.set(node, after.text);
        return after.context;
      }
      case 'action':
        return this.#action(plan, context, tree, node);
      case 'if':
      case 'with':
      case 'range':
        return this.#branch(plan, context, tree, node);
      case 'template': {
        const { key, end } = this.plan(node.name, context, () => positionIn(tree, node.at));
        plan.calls.set(node, key);
        return end;
      }
      case 'break':
      case 'continue':
        return context;
      default:
        return node satisfies never;
    }
  }

  #branch(
    plan: EscapePlan,
    start: Context,
    tree: Tree,
    node: Extract<Node, { kind: 'if' | 'with' | 'range' }>,
  ): Context {
    const fork = (context: Context, nodes: readonly Node[]): Context => this.#list(plan, context, tree, nodes);
    let inside = fork(start, node.list);
    // A loop's next iteration starts in the context where the previous one ended, so the body is analysed a second
    // time. Skip that if the context is unchanged: it would find nothing new, and would double the work for each level
    // of nested loops.
    if (node.kind === 'range' && !sameContext(inside, start))
      inside = this.#join(inside, fork(inside, node.list), tree, node);
    return this.#join(inside, fork(start, node.otherwise ?? []), tree, node);
  }

  #join(a: Context, b: Context, tree: Tree, node: Node): Context {
    const joined = joinContexts(a, b);
    if (joined !== null) return joined;
    return fail(tree, node, `{{${node.kind}}} branches end in different contexts: ${describe(a)}, ${describe(b)}`);
  }

  #action(plan: EscapePlan, before: Context, tree: Tree, node: Extract<Node, { kind: 'action' }>): Context {
    if (node.pipe.variables.length > 0) return before;
    const context = nudge(before);
    this.#refusePredefined(context, tree, node);
    if (isAddress(context) && context.urlPart === 'unknown')
      fail(tree, node, `${nodeText(node)} appears in an ambiguous context within a URL`);
    if (context.state === 'js-template') fail(tree, node, `${nodeText(node)} appears in a JS template literal`);
    const names = [...inner(context), ...outer(context)];
    plan.escapers.set(node, withoutPredefined(node.pipe, names));
    if (context.state === 'js') return { ...context, jsSlash: 'division' };
    if (context.state === 'tag') return { ...context, state: 'attr-name' };
    if (isAddress(context) && context.urlPart === 'none') return { ...context, urlPart: 'path' };
    return context;
  }

  /**
   * `html` and `urlquery` are allowed only as the last command of a template action, as in `{{ .X | html }}`. Anywhere
   * else, their result would be escaped again.
   */
  #refusePredefined(context: Context, tree: Tree, node: Extract<Node, { kind: 'action' }>): void {
    const { commands } = node.pipe;
    for (const [i, { args }] of commands.entries()) {
      const [first] = args;
      if (first?.kind !== 'function' || (first.name !== 'html' && first.name !== 'urlquery')) continue;
      const isUnquoted = context.state === 'attr' && context.delimiter === 'space' && first.name === 'html';
      if (i < commands.length - 1 || isUnquoted)
        fail(tree, node, `predefined escaper ${goQuote(first.name)} disallowed in template`);
    }
  }
}

function isAddress({ state }: Context): boolean {
  return state === 'url' || (state.startsWith('css-') && state !== 'css-comment');
}

/**
 * Returns the context that an action (`{{…}}`) is in when it comes between two parts of a tag. For example, in `<a
 * href={{.}}>` the action begins the attribute's value, and in `<a {{.}}>` it begins an attribute's name.
 */
function nudge(context: Context): Context {
  if (context.state === 'tag') return { ...context, state: 'attr-name' };
  if (context.state === 'before-value') {
    return { ...context, state: valueStates[context.attr], delimiter: 'space', attr: 'none' };
  }
  return context.state === 'after-name' ? { ...context, state: 'attr-name', attr: 'none' } : context;
}

function inner(context: Context): readonly EscaperName[] {
  switch (context.state) {
    case 'url':
    case 'css-dq':
    case 'css-sq':
    case 'css-url-dq':
    case 'css-url-sq':
    case 'css-url': {
      if (context.urlPart === 'query') return ['url'];
      const last: EscaperName = context.state === 'css-dq' || context.state === 'css-sq' ? 'css' : 'url-normal';
      return context.urlPart === 'none' ? ['url-filter', last] : [last];
    }
    case 'js':
      return ['js-value'];
    case 'js-dq':
    case 'js-sq':
      return ['js-text'];
    case 'js-regexp':
      return ['js-regexp'];
    case 'css':
      return ['css-value'];
    case 'text':
      return ['html'];
    case 'rcdata':
      return ['rcdata'];
    case 'attr':
      return [];
    case 'attr-name':
    case 'tag':
      return ['name'];
    case 'srcset':
      return ['srcset'];
    default:
      return ['comment'];
  }
}

function outer({ delimiter }: Context): readonly EscaperName[] {
  return delimiter === 'none' ? [] : delimiter === 'space' ? ['nospace'] : ['attr'];
}

/**
 * If a template action ends in `| html` or `| urlquery`, this removes the automatic escapers that do the same job, so
 * that the value is not escaped twice.
 */
function withoutPredefined({ commands }: Pipe, names: readonly EscaperName[]): readonly EscaperName[] {
  const last = commands.at(-1)?.args[0];
  if (last?.kind !== 'function' || (last.name !== 'html' && last.name !== 'urlquery')) return names;
  const equal: readonly EscaperName[] = last.name === 'html' ? ['html', 'attr', 'rcdata'] : ['url', 'url-normal'];
  return names.filter((name) => !equal.includes(name));
}

function joinContexts(a: Context, b: Context): Context | null {
  if (sameContext(a, b)) return a;
  if (sameContext({ ...a, urlPart: b.urlPart }, b)) return { ...a, urlPart: 'unknown' };
  if (sameContext({ ...a, jsSlash: b.jsSlash }, b)) return { ...a, jsSlash: 'unknown' };
  const c = nudge(a);
  const d = nudge(b);
  return sameContext(c, a) && sameContext(d, b) ? null : joinContexts(c, d);
}

function sameContext(a: Context, b: Context): boolean {
  return describe(a) === describe(b);
}

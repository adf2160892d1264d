/** Traps in the vars that end the alerts of gone series. Any var may be unused, so a mistake there raises no error. */
import { AlertNode } from '../nodes/alert/alert.ts';
import { goneVars } from '../nodes/alert/definition/gone-vars.ts';
import { warning, type Checked, type Finding } from './finding.ts';

export function* goneTraps({
  definition: { declaredVars, nodes },
  text,
  inputOf,
  spanOf,
}: Checked): Generator<Finding> {
  const missing = Object.values(goneVars).filter((name) => !declaredVars.has(name));
  const isAsked = [...declaredVars.keys()].some((name) => resembles(name, goneVars.after));
  for (const name of declaredVars.keys()) {
    const meant = name === goneVars.after ? undefined : missing.find((one) => resembles(name, one));
    const [span, ...uses] = meant !== undefined || name === goneVars.within ? text.spansOf(name) : [];
    if (span === undefined || uses.length > 0) continue;
    if (name === goneVars.within && !isAsked)
      yield warning('gone-vars', span, `This var has no effect without ${goneVars.after}.`);
    else if (meant !== undefined)
      yield warning('gone-vars', span, `This var has no effect. Did you mean ${meant}?`, {
        title: `Rename it to ${meant}`,
        edits: [{ from: span.from, to: span.to, insert: meant }],
      });
  }
  for (const node of nodes.filter((one) => one instanceof AlertNode)) {
    const { groups } = inputOf(node);
    const tag = node.gone?.within.find((one) => !groups.includes(one));
    if (tag === undefined || groups.length === 0 || groups.includes('*')) continue;
    yield warning(
      'gone-vars',
      spanOf(node),
      `No series ever counts as gone, because ${goneVars.within} names ${tag}, and this alert is not grouped by it.`,
    );
  }
}

/** Whether the name has all words of the known one but one. */
function resembles(name: string, known: string): boolean {
  const words = known.split(/s?(?=[A-Z])/).map((word) => word.toLowerCase());
  return words.filter((word) => !name.toLowerCase().includes(word)).length <= 1;
}

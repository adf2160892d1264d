/** The functions of lambdas, from the library and its editor help. */
import { present } from '../../member/base/errors/assert.ts';
import { functionHelp } from '../../member/tick/lambda/functions/help.ts';
import { functionLibrary } from '../../member/tick/lambda/functions/library.ts';
import { blocks, code, codeList, prose, table } from './markdown.ts';

/** Rules hardly use these, and the editor explains them, so the page only names them. */
const scientific = /^(a?(sin|cos|tan)h?|atan2|erfc?|exp2|expm1|gamma|hypot|[jy][01n]|log1p|logb|cbrt)$/;

export function functionsText(): string {
  const all = Object.entries(functionHelp);
  const named = all.filter(([name]) => scientific.test(name));

  const rows = all
    .filter((entry) => !named.includes(entry))
    .map(([name, [text, example]]) => {
      const { signatures } = present(functionLibrary.get(name), `there is no function ${name}`);
      const types = typesText(signatures.map(({ args, kernel }) => [args.join(', '), kernel.result]));
      return [code(example), name === 'if' ? '(bool, any type, the same type) → that type' : types, prose(text)];
    });
  return blocks(
    table(['Function', 'Types', 'Result'], rows),
    `These functions are those of Go's package \`math\`, with angles in radians: ${codeList(named.map(([, [, example]]) => example))}.`,
  );
}

/** Such as "(float) or (int) → string". */
function typesText(signatures: readonly (readonly [args: string, result: string])[]): string {
  const byResult = Map.groupBy(signatures, ([, result]) => result);
  const texts = [...byResult].map(([result, same]) => {
    const lists = new Set(same.map(([args]) => `(${args})`));
    return `${[...lists].join(' or ')} → ${result}`;
  });
  return texts.join('; ');
}

/** The functions of lambdas, from the library and its editor help. */
import { present } from '../../member/base/errors/assert.ts';
import { functionHelp } from '../../member/tick/lambda/functions/help.ts';
import { functionLibrary } from '../../member/tick/lambda/functions/library.ts';
import { code, prose, table } from './markdown.ts';

export function functionsText(): string {
  const rows = Object.entries(functionHelp).map(([name, [text, example]]) => {
    const { signatures } = present(functionLibrary.get(name), `there is no function ${name}`);
    const types = signatures.map(({ args, kernel }) => `(${args.join(', ')}) → ${kernel.result}`);
    return [code(example), [...new Set(types)].join('; '), prose(text)];
  });
  return table(['Function', 'Types', 'Result'], rows);
}

/** The page about the functions of lambdas, from the library and its editor help. */
import { present } from '../../member/base/assert.ts';
import { functionHelp } from '../../member/tick/lambda/functions/help.ts';
import { functionLibrary } from '../../member/tick/lambda/functions/library.ts';
import { code, page, prose, table } from './markdown.ts';

export function functionsPage(): string {
  const rows = Object.entries(functionHelp).map(([name, [text, example]]) => {
    const { signatures } = present(functionLibrary.get(name), `there is no function ${name}`);
    const types = signatures.map(({ args, kernel }) => `(${args.join(', ')}) → ${kernel.result}`);
    return [code(name), [...new Set(types)].join('; '), prose(text), code(example)];
  });
  return page(
    'Lambda functions',
    'Lambdas in [nodes](nodes.md) can call these functions. Numbers are not converted for you: write `10.0` where a ' +
      'float is needed, or `float("count")` for an integer field.',
    table(['function', 'types', 'result', 'example'], rows),
  );
}

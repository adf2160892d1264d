import { expect, test } from 'vitest';
import { functionHelp } from '../tick/lambda/functions/help.ts';
import { functionLibrary } from '../tick/lambda/functions/library.ts';
import type { ArgType, ArgValues, Call, ObjectDefinition, ScriptObject } from '../tick/evaluate/describe.ts';
import { offersOf, type Offer } from '../tick/evaluate/offers.ts';
import { parseScript } from '../tick/syntax/parser.ts';
import { definePipeline, objectAtEnd } from './define.ts';

const position = { offset: 0, line: 1, char: 1 };

/** A sample value for each type of argument, so that the test can create every node. */
function sample(type: ArgType): ArgValues[ArgType] {
  const source = objectAtEnd('stream|from()');
  if (source === undefined) throw new Error('from() is no object');
  const values: ArgValues = {
    string: 'name',
    int: 1n,
    float: 1,
    bool: true,
    duration: 1_000_000_000n,
    lambda: { kind: 'lambda', position, expression: { kind: 'bool', position, value: true } },
    regex: 'a',
    star: { type: 'star' },
    list: [],
    any: { type: 'int', value: 1n },
    node: source,
  };
  return values[type];
}

const call: Call = {
  name: 'name',
  fail: (failure) => ({ failure }),
  panic: (failure) => ({ failure }),
};

function definitionsFrom(starts: readonly string[]): readonly ObjectDefinition[] {
  const seen = new Map<string, ObjectDefinition>();
  const visit = (object: ScriptObject): void => {
    const { definition } = object;
    if (seen.has(definition.goType)) return;
    seen.set(definition.goType, definition);
    for (const table of [definition, ...(definition.embeds ?? [])]) {
      for (const member of [...Object.values(table.properties), ...Object.values(table.chainMethods)]) {
        if (member.kind !== 'method') continue;
        const result = member.apply(object, member.args.map(sample), call);
        if (typeof result === 'object' && 'definition' in result) visit(result);
      }
    }
  };
  for (const start of starts) {
    const object = objectAtEnd(start);
    if (object === undefined) throw new Error(`${start} is no object`);
    visit(object);
  }
  return [...seen.values()];
}

const words = ({ sign, name }: Offer): string => `${sign}${name}`;

test('each node, property and handler has a help text and an example that calls it', () => {
  const definitions = definitionsFrom(['stream', 'batch', 'stream|from()', 'stream|from()|window()']);
  expect(definitions.length).toBeGreaterThan(50);
  const missing = definitions.flatMap((definition) =>
    offersOf(definition)
      .filter(({ help, sign, name }) => {
        const [text = '', example = ''] = help ?? [];
        const call_ = `${sign}${name}(`.toLowerCase();
        return !/^[A-Z*].*\.$/s.test(text) || !example.toLowerCase().includes(call_);
      })
      .map((offer) => `${definition.goType} ${words(offer)}`),
  );
  expect(missing).toEqual([]);
});

test('the examples can be parsed', () => {
  const examples = definitionsFrom(['stream', 'batch', 'stream|from()', 'stream|from()|window()'])
    .flatMap(offersOf)
    .flatMap(({ help }) => (help === undefined ? [] : [help[1]]));
  const wrong = [...new Set(examples)].filter((example) => !parseScript(`stream${example.replace(/^\w+/, '')}`).ok);
  expect(wrong).toEqual([]);
});

test('each lambda function has a help text and an example that can be parsed', () => {
  expect(Object.keys(functionHelp).toSorted()).toEqual([...functionLibrary.keys()].toSorted());
  const wrong = Object.entries(functionHelp).filter(
    ([name, [text, example]]) =>
      !text.endsWith('.') || !example.includes(`${name}(`) || !parseScript(`var x = lambda: ${example}`).ok,
  );
  expect(wrong).toEqual([]);
});

test('finds the object at the end of an unfinished script, also after an error in another statement', () => {
  const names = (script: string): readonly string[] => {
    const object = objectAtEnd(script);
    return object === undefined ? [] : offersOf(object.definition).map(words);
  };
  expect(names('stream|from()|window()')).toContain('.periodCount');
  expect(names('var wrong = stream|nothing()\nvar data = stream|from()\ndata|mean(1)')).toEqual([]);
  expect(names('var wrong = stream|nothing()\nvar data = stream|from()\ndata')).toContain('.measurement');
  expect(names("stream|from()|alert().slack().channel('x')")).toEqual(
    expect.arrayContaining(['.iconEmoji', '.crit', '|window']),
  );
  expect(names('stream|')).toEqual([]);
});

test('knows where a script creates its nodes', () => {
  const script =
    'var data = stream\n    |from()\n        .measurement("cpu")\n'.replaceAll('"', "'") + 'data\n    |log()\n';
  const defined = definePipeline(script);
  expect(defined.ok && [...defined.value.places].map(([name, { line, char }]) => [name, line, char])).toEqual([
    ['stream0', 1, 12],
    ['from1', 2, 6],
    ['log2', 5, 6],
  ]);
});

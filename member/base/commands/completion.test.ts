import { expect, test } from 'vitest';
import { asksForHelp, helpCommand, option, type ProgramHelp } from './command-help.ts';
import { completions } from './completion.ts';

const defineOptions = [option('tick', 'FILE', ''), option('type', 'stream|batch', ''), option('no-reload', null, '')];
const program: ProgramHelp = {
  name: 'tool',
  dashes: '-',
  options: [option('url', 'URL', ''), option('skipVerify', null, '')],
  commands: {
    define: { words: 'ID', text: '', options: defineOptions },
    delete: { words: 'KIND', text: '', choices: ['tasks', 'topics'] },
    help: helpCommand,
  },
};

test.each([
  ['tool ', ['define', 'delete', 'help']],
  ['tool del', ['delete']],
  ['tool -', ['-url', '-skipVerify', '-help', '-version']],
  ['tool -url http://host:9092 -skipVerify del', ['delete']],
  ['"/my tools/tool" -url delete def', ['define']],
  ['tool help de', ['define', 'delete']],
  ['tool delete ', ['tasks', 'topics']],
  ['tool delete tasks ', []],
  ['tool define x -t', ['-tick', '-type']],
  ['tool define x --no', ['--no-reload']],
  ['tool define x -type ', ['stream', 'batch']],
  ['tool define x -tick ', []],
  ['tool constructor ', []],
])('%j is completed with %j', (line, words) => {
  expect(completions(program, line)).toEqual(words);
});

test.each([
  ['x --help', true],
  ['x -no-reload -h', true],
  ['x -tick -h', false],
  ['-- -h', false],
])('whether %j asks for help: %s', (line, isAsked) => {
  expect(asksForHelp(line.split(' '), defineOptions)).toBe(isAsked);
});

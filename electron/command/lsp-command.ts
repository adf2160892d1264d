import { runInTerminal } from '../lab/processes/run-program.ts';
import { command, syntaxOf } from './command.ts';
import { forOption } from './common-options.ts';
import { clusterFlag, helperWords } from './helper-command.ts';
import { flag } from './options.ts';

const syntax = syntaxOf({
  name: 'lsp',
  words: '',
  text: 'Run a language server for TICKscript, for your own editor.',
  options: {
    for: forOption,
    cluster: clusterFlag,
    stdio: flag('stdio', 'talk over standard input and output (the default)'),
  },
  mostWords: 0,
  takesPaths: true,
  handsOver: true,
  read: helperWords,
});

export const lspCommand = command(syntax, ({ words }, { programs }) =>
  runInTerminal([programs.scriptFiles, 'lsp', ...words]),
);

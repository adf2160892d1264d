/** `kapacitor-lab lsp`: runs the language server, in a helper program. */
import { runInTerminal } from '../../system/jobs/run-in-terminal.ts';
import { command } from '../command.ts';
import { forOption } from '../arguments/common-options.ts';
import { clusterFlag, helperWords } from './helper-command.ts';
import { flag } from '../arguments/options.ts';

export const lspCommand = command({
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
  run: ({ words }, { programs }) => runInTerminal(programs, 'lsp', { words }),
});

/** `log`: appends one line of JSON per event to a file. */
import { err, ok } from '../../base/errors/result.ts';
import { handlerForm } from '../form.ts';
import { eventLine, sending, type HandlerKind } from '../handler-kind.ts';
import { textOf } from '../json-parts.ts';
import { fileMode, readOptions, text } from '../options.ts';
import * as script from '../script.ts';

const ownerWrites = 0o200;

const schema = { path: text(), mode: fileMode(0o600) };

export const log: HandlerKind = {
  kind: 'log',
  role: 'log',
  prepare: (spec) => {
    const options = readOptions('*alert.LogHandlerConfig', schema, spec.options);
    if (!options.ok) return options;
    const { path, mode } = options.value;
    if ((mode & ownerWrites) === 0) return err(`invalid file mode ${modeText(mode)}, must be user writable`);
    if (!path.startsWith('/') && !/^[A-Za-z]:[\\/]/.test(path))
      return err(`log path must be absolute: ${path} is not absolute`);
    return ok({
      effect: sending(1),
      render: (event) => {
        const line = eventLine(event);
        return line.ok ? ok({ port: 'append', path, mode, body: line.value }) : line;
      },
      judge: () => null,
      failed: (reason) => `failed to open file for alert logging: ${reason}`,
      secrets: [],
    });
  },
  form: handlerForm(schema, {
    title: 'Log file',
    about: ({ path }) => (textOf(path) === '' ? 'writes to a file' : `writes to ${textOf(path)}`),
    labels: {
      path: { label: 'File', help: 'The full path.' },
      mode: { label: 'File mode', help: 'As a decimal number: 384 is 0600.', isRare: true },
    },
  }),
  script: {
    name: 'log',
    goType: '*pipeline.LogHandler',
    help: {
      log: ['Writes the event to a file, as one line of JSON.', ".log('/tmp/alerts.log')"],
      filePath: ['The absolute path of the file.', ".filePath('/tmp/alerts.log')"],
      mode: ['The permissions of the file.', '.mode(0644)'],
    },
    create: script.withText('path'),
    properties: { filePath: script.text('path'), mode: script.whole('mode') },
  },
};

/** Formats a file mode as Go's `FileMode.String` does. */
function modeText(mode: number): string {
  const kinds = Array.from('dalTLDpSugct?').filter((_, i) => (mode & (1 << (31 - i))) !== 0);
  const bits = Array.from('rwxrwxrwx', (char, i) => ((mode & (1 << (8 - i))) === 0 ? '-' : char));
  return (kinds.length === 0 ? '-' : kinds.join('')) + bits.join('');
}

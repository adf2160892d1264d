/** `exec`: runs a program for each event, with the event as JSON on its standard input. */
import { ok } from '../../base/errors/result.ts';
import { handlerForm } from '../form.ts';
import { eventLine, sending, type HandlerKind } from '../handler-kind.ts';
import { textOf } from '../json-parts.ts';
import { list, readOptions, text } from '../options.ts';
import * as script from '../script.ts';

const schema = { prog: text(), args: list(text()) };

export const exec: HandlerKind = {
  kind: 'exec',
  role: 'unknown',
  prepare: (spec) => {
    const options = readOptions('*alert.ExecHandlerConfig', schema, spec.options);
    if (!options.ok) return options;
    const { prog, args } = options.value;
    return ok({
      // Few scripts are written to run beside themselves.
      effect: sending(1),
      render: (event) => {
        const line = eventLine(event);
        return line.ok ? ok({ port: 'exec', program: prog, args, input: line.value }) : line;
      },
      judge: (answer) => {
        if (answer === null || !('failure' in answer) || answer.failure === '') return null;
        const output = answer.output === '' ? '' : `: ${answer.output.trim()}`;
        // A program that has run may have done part of its work. But each member has its own copy of a script's program,
        // as it has of the script, so the others still try theirs.
        return {
          kind: spec.scriptTopic === undefined ? 'refused' : 'sender-refused',
          message: `exec command failed: ${answer.failure}${output}`,
        };
      },
      failed: (reason) => `exec command failed: ${reason}`,
      secrets: [],
    });
  },
  needs: [{ what: 'program', options: ['prog'] }],
  form: handlerForm(schema, {
    title: 'Program',
    about: ({ prog }) => (textOf(prog) === '' ? 'runs a program' : `runs ${textOf(prog)}`),
    labels: { prog: 'Program', args: 'Arguments' },
  }),
  script: {
    name: 'exec',
    goType: '*pipeline.ExecHandler',
    help: {
      exec: [
        'Runs a program, which gets the event as JSON on its standard input.',
        ".exec('/usr/local/bin/notify', '--urgent')",
      ],
    },
    create: script.call(['string'], ([prog = '', ...args]) => ({ prog, args }), 'string'),
    properties: {},
  },
};

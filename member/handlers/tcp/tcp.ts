/** `tcp`: opens a connection for each event, and sends the event as a line of JSON followed by an empty line. */
import { ok } from '../../base/errors/result.ts';
import { handlerForm } from '../form.ts';
import { eventLine, sending, type HandlerKind } from '../handler-kind.ts';
import { withTarget } from '../json-parts.ts';
import { readOptions, text } from '../options.ts';
import * as script from '../script.ts';

const schema = { address: text() };

export const tcp: HandlerKind = {
  kind: 'tcp',
  role: 'unknown',
  prepare: (spec) => {
    const options = readOptions('*alert.TCPHandlerConfig', schema, spec.options);
    if (!options.ok) return options;
    return ok({
      effect: sending(8),
      render: (event) => {
        const line = eventLine(event);
        return line.ok ? ok({ port: 'tcp', address: options.value.address, body: `${line.value}\n` }) : line;
      },
      judge: () => null,
      failed: (reason) => `tcp handler failed to connect: ${reason}`,
      secrets: [],
    });
  },
  needs: [{ what: 'address', options: ['address'] }],
  form: handlerForm(schema, {
    title: 'TCP',
    about: ({ address }) => withTarget('TCP', address),
    labels: { address: { label: 'Address', help: 'Such as 127.0.0.1:5000.' } },
  }),
  script: {
    name: 'tcp',
    goType: '*pipeline.TcpHandler',
    help: {
      tcp: ['Sends the event as JSON to an address over TCP.', ".tcp('localhost:5000')"],
      address: ['Host and port.', ".address('localhost:5000')"],
    },
    create: script.withText('address'),
    properties: { address: script.text('address') },
  },
};

/** `sensu`: sends a check result to Sensu's socket, which responds with `ok`. */
import { textHash } from '../../base/values/murmur3.ts';
import { list, needed, text } from '../../base/config/config-fields.ts';
import { err, ok } from '../../base/errors/result.ts';
import { goQuote } from '../../base/go/go-quote.ts';
import { alertService } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { recordOf, textOf } from '../json-parts.ts';
import { withTemplates } from '../option-templates.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { serviceSection } from '../section-fields.ts';

const validName = /^[\w.-]+$/;

export const sensu = alertService({
  kind: 'sensu',
  role: 'unknown',
  section: serviceSection({
    addr: text('The address of the Sensu client, as host:port.', '', needed),
    source: text('The sender that Sensu shows.', 'Kapacitor'),
    handlers: list('The default Sensu handlers for alerts.'),
  }),
  address: ['addr'],
  example: { addr: 'sensu.example.com:3030' },
  options: { source: option.text(), handlers: option.list(option.text()), metadata: option.anyMap() },
  needs: [{ what: 'address', setting: 'addr' }],
  form: {
    title: 'Sensu',
    labels: { source: 'Source', handlers: 'Sensu handlers', metadata: { label: 'Metadata', isRare: true } },
  },
  script: {
    name: 'sensu',
    goType: '*pipeline.SensuHandler',
    help: {
      sensu: ['Sends the event to Sensu.', '.sensu()'],
      source: ['The source that Sensu shows.', `.source('{{ index .Tags "host" }}')`],
      handlers: ['The handlers that Sensu runs.', ".handlers('mail')"],
      metadata: ['Adds a value to the event.', ".metadata('team', 'ops')"],
    },
    create: script.withoutArguments,
    properties: {
      source: script.text('source'),
      handlers: script.list('handlers'),
      metadata: script.call(['string', 'any'], ([key, value = null], options) => ({
        metadata: { ...recordOf(options['metadata']), [textOf(key)]: value },
      })),
    },
  },
  prepare: ({ source, handlers, metadata }, { zone }) =>
    withTemplates({ source }, zone, (rendered, event, service) => {
      const { id, level, isGroup } = event;
      // A group's ID has characters that Sensu refuses. The hash keeps two groups from getting the same name.
      const name = isGroup === true ? `${id.replaceAll(/[^\w.-]/g, '_')}-${textHash(id).slice(0, 8)}` : id;
      if (!validName.test(name)) return err(`invalid name ${goQuote(name)} for sensu alert. Must match ^[\\w\\.-]+$`);
      const body = {
        ...metadata,
        name,
        source: rendered.source || service.source,
        output: fullMessage(event),
        status: level === 'CRITICAL' ? 2 : level === 'WARNING' ? 1 : 0,
        handlers: handlers.length === 0 ? service.handlers : handlers,
      };
      return ok({ port: 'tcp', address: service.addr, body: `${JSON.stringify(body)}\n`, isAnswered: true });
    }),
  testOptions: () => ({
    name: 'testName',
    source: 'Kapacitor',
    output: 'testOutput',
    handlers: [],
    metadata: {},
    level: 'CRITICAL',
  }),
  testNames: { name: 'id', output: 'message' },
  judge: (answer) => {
    if (answer === null || !('text' in answer) || answer.text === 'ok') return null;
    return answer.text === ''
      ? { kind: 'unavailable', message: 'sensu closed the connection without an answer' }
      : { kind: 'refused', message: `sensu socket error: ${answer.text}` };
  },
});

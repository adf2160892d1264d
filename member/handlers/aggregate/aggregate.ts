/** `aggregate`: combines all events within an interval into one event for another topic. */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { formatGoDuration } from '../../base/time/duration.ts';
import { compileTemplate, renderTemplate, type Template } from '../../template/template.ts';
import { GoDuration, GoInt, goStruct } from '../../template/value.ts';
import { handlerForm } from '../form.ts';
import { internal, type HandlerKind } from '../handler-kind.ts';
import { textOf } from '../json-parts.ts';
import { duration, readOptions, text } from '../options.ts';

const schema = {
  id: text(),
  interval: duration(),
  topic: text(),
  message: text('Received {{ .Count }} events in the last {{.Interval}}.'),
};

export const aggregate: HandlerKind = {
  kind: 'aggregate',
  role: null,
  prepare: (spec) => {
    const options = readOptions('*alert.AggregateHandlerConfig', schema, spec.options);
    if (!options.ok) return options;
    const { id, interval, topic, message } = options.value;
    const template = compileTemplate(message, { name: 'message', html: false });
    if (!template.ok) return template;
    const tried = renderMessage(template.value, 0, 0n);
    if (!tried.ok) return err(`failed to evaluate message template with aggregate message data: ${tried.error}`);
    // In Kapacitor 1.5.4, a zero or negative interval crashes the whole process.
    if (interval <= 0n) return err(`invalid aggregate interval ${formatGoDuration(interval)}, must be greater than 0`);
    const render = (count: number): string => {
      const rendered = renderMessage(template.value, count, interval);
      return rendered.ok ? rendered.value : '';
    };
    return ok(internal({ kind: 'aggregate', intervalNs: interval, topic, event: id, message: render }));
  },
  form: handlerForm(schema, {
    title: 'Summary',
    about: ({ topic }) => `aggregates into ${textOf(topic)}`,
    alternative: {
      kind: 'group',
      reason:
        'A summary can be OK while other alerts are still open. A group pages once, and is OK only when all have recovered.',
    },
    labels: {
      topic: { label: 'Topic', help: 'It gets one event for each interval.' },
      id: 'Event ID',
      interval: 'Interval',
      message: 'Message',
    },
  }),
  script: null,
};

function renderMessage(template: Template, count: number, intervalNs: bigint): Result<string, string> {
  return renderTemplate(
    template,
    goStruct('alert.aggregateMessageData', { Count: new GoInt(BigInt(count)), Interval: new GoDuration(intervalNs) }),
  );
}

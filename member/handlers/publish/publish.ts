/** `publish`: forwards the event to other topics, which have their own owners and handlers. */
import { ok } from '../../base/errors/result.ts';
import { handlerForm } from '../form.ts';
import { internal, type HandlerKind } from '../handler-kind.ts';
import { listOf, textOf } from '../json-parts.ts';
import { list, readOptions, text } from '../options.ts';

const schema = { topics: list(text()) };

export const publish: HandlerKind = {
  kind: 'publish',
  role: null,
  prepare: (spec) => {
    const options = readOptions('*alert.PublishHandlerConfig', schema, spec.options);
    return options.ok ? ok(internal({ kind: 'publish', topics: options.value.topics })) : options;
  },
  form: handlerForm(schema, {
    title: 'Another topic',
    about: ({ topics }) => `publishes to ${listOf(topics).map(textOf).join(', ')}`,
    labels: { topics: 'Topics' },
  }),
  script: null,
};

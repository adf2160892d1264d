/** `group`: publishes one alert to another topic for all open alerts that have the same values in some tags. */
import { byteOrder } from '../../base/go/byte-order.ts';
import { formatGoDuration } from '../../base/time/duration.ts';
import { goQuote } from '../../base/go/go-quote.ts';
import { alertLink } from '../../base/alerts/page-link.ts';
import { err, ok } from '../../base/errors/result.ts';
import { handlerForm } from '../form.ts';
import { internal, topicPattern, type HandlerKind } from '../handler-kind.ts';
import { listOf, textOf } from '../json-parts.ts';
import { duration, list, readOptions, text, type Option, type ReadOptions } from '../options.ts';
import { compileTexts, defaultMessage } from './group-texts.ts';

const secondNs = 1_000_000_000n;

const optionalDuration: Option<bigint | null> = { ...duration(), initial: null };

const schema = {
  by: list(text()),
  topic: text(),
  wait: duration(30n * secondNs),
  interval: duration(300n * secondNs),
  'ok-wait': optionalDuration,
  remind: duration(),
  message: text(defaultMessage),
};

export const group: HandlerKind = {
  kind: 'group',
  role: null,
  prepare: (spec, { pageUrl = '' }) => {
    const options = readOptions('*alert.GroupHandlerConfig', schema, spec.options);
    if (!options.ok) return options;
    const problem = problemOf(spec.topic, options.value);
    if (problem !== null) return err(problem);
    const { topic, wait, interval, 'ok-wait': okWait, remind, message } = options.value;
    const by = [...new Set(options.value.by)].sort(byteOrder);
    const texts = compileTexts(message || defaultMessage, spec.topic, by, (id) => alertLink(pageUrl, topic, id));
    if (!texts.ok) return texts;
    const [waitMs, intervalMs] = [Number(wait) / 1e6, Number(interval) / 1e6];
    const okWaitMs = okWait === null ? null : Number(okWait) / 1e6;
    const remindMs = remind === 0n ? Infinity : Number(remind) / 1e6;
    return ok(internal({ kind: 'group', by, topic, waitMs, intervalMs, okWaitMs, remindMs, ...texts.value }));
  },
  form: handlerForm(schema, {
    title: 'Group',
    suggested: { 'ok-wait': '30s', remind: '1h' },
    about: ({ by, topic }) => {
      const tags = listOf(by).map(textOf).join(', ');
      return `groups ${tags === '' ? '' : `by ${tags} `}into ${textOf(topic)}`;
    },
    labels: {
      by: { label: 'Tags', help: 'Alerts with the same values form a group. Without tags, all alerts do.' },
      topic: { label: 'Topic', help: 'It gets one alert for each group.' },
      message: { label: 'Message', help: 'Default: the count and the first alerts.' },
      wait: { label: 'Wait', help: 'The time before the first message. Default: 30s.' },
      interval: {
        label: 'Interval',
        help: 'The least time between updates. Default: 5m.',
      },
      'ok-wait': {
        label: 'Wait before OK',
        help: 'How long a recovery must last. Without it, the OK waits for the interval.',
      },
      remind: { label: 'Remind after', help: 'Repeats an open group until it is acknowledged. Default: never.' },
    },
  }),
  script: null,
};

function problemOf(source: string, options: ReadOptions<typeof schema>): string | null {
  const { by, topic, wait, interval, remind } = options;
  const okWait = options['ok-wait'] ?? 0n;
  if (topic === '') return 'a group handler needs the option "topic": the topic that gets one alert for each group';
  if (!topicPattern.test(topic))
    return `invalid group topic ${goQuote(topic)}, must contain only letters, numbers, '-', '.' and '_'`;
  const own = [source, topic].find((name) => name.startsWith('main:'));
  if (own !== undefined)
    return `a group handler can't use ${goQuote(own)}, which is a task's own topic: name a topic with .topic()`;
  if (by.includes('')) return 'invalid group option "by", a tag name must not be empty';
  if (by.includes('*')) return 'invalid group option "by", must name each tag instead of "*"';
  // A bare number counts nanoseconds, as in all handlers.
  const bare = [wait, interval, okWait, remind].find((ns) => ns > 0n && ns < 1_000_000n);
  if (bare !== undefined) return `invalid group time ${formatGoDuration(bare)}, write it with a unit, as in "30s"`;
  if (wait < 0n) return `invalid group wait ${formatGoDuration(wait)}, must not be negative`;
  if (okWait < 0n) return `invalid group ok-wait ${formatGoDuration(okWait)}, must not be negative`;
  if (remind !== 0n && remind < interval)
    return `invalid group remind ${formatGoDuration(remind)}, must be at least the interval, which is ${formatGoDuration(interval)}`;
  return interval > 0n ? null : `invalid group interval ${formatGoDuration(interval)}, must be greater than 0`;
}

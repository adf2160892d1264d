/** Says where a handler sends, without its secrets. */

import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { digests, hiddenText } from '../../../member/api/hidden.ts';
import { maskedText } from '../../../member/base/secrets/find-secrets.ts';
import { listOf, textOf, type JsonObject } from '../../../member/handlers/json-parts.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { listed } from '../../state/selectors/words.ts';

export interface ReceiverWords {
  /** Such as `Slack`. */
  readonly title: string;
  /** Such as `#ops`. Empty if the handler leaves that to the configuration, or if the login may not see it. */
  readonly target: string;
}

export function kindTitle(kind: string): string {
  return handlerKind(kind)?.form.title ?? kind;
}

export function receiverWords({ kind, options }: Pick<HandlerSpec, 'kind' | 'options'>): ReceiverWords {
  const title = kind === 'publish' ? 'Publish' : kindTitle(kind);
  const optionsText = JSON.stringify(options ?? {});
  const isHidden = optionsText.includes(hiddenText) || optionsText.search(digests) >= 0;

  return { title, target: isHidden ? '' : describeTarget(kind, options ?? {}) };
}

function describeTarget(kind: string, options: JsonObject): string {
  const text = (name: string): string => textOf(options[name]);
  const list = (name: string): readonly string[] => listOf(options[name]).map(textOf);

  switch (kind) {
    case 'post':
      return text('endpoint') || hostAndPath(text('url'));
    case 'smtp':
      return list('to').join(', ');
    case 'log':
      return text('path');
    case 'exec':
      return text('prog');
    case 'publish':
      return `to the ${list('topics').length === 1 ? 'topic' : 'topics'} ${listed(list('topics'))}`;
    case 'aggregate':
    case 'group': {
      const into = `into the topic ${text('topic')}`;
      return list('by').length === 0 ? into : `by ${listed(list('by'))} ${into}`;
    }
    default: {
      // The other kinds describe themselves as `Slack, #ops`.
      const [, ...target] = handlerKind(kind)?.form.about(options).split(', ') ?? [];
      return target.join(', ');
    }
  }
}

function hostAndPath(url: string): string {
  const withoutLogin = maskedText(url, '…').replace(/^\w+:\/\/([^/?#]*@)?/, '');
  return withoutLogin.replace(/[?#].*/, '').replace(/\/$/, '');
}

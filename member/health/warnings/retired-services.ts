/** The alert services that their vendors have retired, or will. `setup`, `check` and the members have a note for them. */
import { shownTopic } from '../../base/rules/script-topic.ts';
import { finding, type Warning } from './warning.ts';

type Options = Readonly<Record<string, unknown>>;

interface Retirement {
  /** Continues a sentence about a handler or a section. */
  readonly news: string;
  readonly remedy: string;
}

const opsgenieEnds: Retirement = {
  news: 'sends to Opsgenie, whose service ends on 5 April 2027',
  remedy: 'Move to Jira Service Management, or to another pager',
};

const connectorIsRetired: Retirement = {
  news: 'sends to a connector of Microsoft Teams, and those are retired',
  remedy: 'Create a workflow with a webhook, and use its URL with the teams handler',
};

/** Only the host is matched, because the rest of a URL may be a template. */
const retiredAddresses: readonly (readonly [RegExp, Retirement])[] = [
  [/^https?:\/\/api\.(?:eu\.)?opsgenie\.com(?:[:/]|$)/i, opsgenieEnds],
  [/^https?:\/\/[\w-]+\.webhook\.office\.com(?:[:/]|$)/i, connectorIsRetired],
  [/^https?:\/\/outlook\.office(?:365)?\.com\/webhook/i, connectorIsRetired],
];

/** Looks at the addresses among the options of a handler or a section. Any kind can post to such a service. */
function retirementIn(options: Options | null | undefined): Retirement | undefined {
  const urls = Object.entries(options ?? {}).filter(([key]) => key === 'url' || key === 'channel-url');
  const isUsed = (pattern: RegExp): boolean => urls.some(([, url]) => typeof url === 'string' && pattern.test(url));
  return retiredAddresses.find(([pattern]) => isUsed(pattern))?.[1];
}

/** The note of `check`, which doesn't know the configuration. Undefined if the handler needs none. */
export function retirementNote(kind: string, options: Options | null | undefined): string | undefined {
  const found = retirementIn(options);
  if (found !== undefined) return `This handler ${found.news}. ${found.remedy}.`;
  if (kind !== 'opsgenie' && kind !== 'opsgenie2') return undefined;

  return `Unless [${kind}] has another url, this handler ${opsgenieEnds.news}. ${opsgenieEnds.remedy}.`;
}

/** One note for each section that is switched on and has such an address. Each section comes with its elements. */
export function retiredSectionNotes(sections: readonly (readonly [string, readonly Options[]])[]): readonly Warning[] {
  return sections.flatMap(([section, elements]) => {
    const used = elements.filter(({ enabled }) => enabled !== false);
    const found = used.map(retirementIn).find((retirement) => retirement !== undefined);
    return found === undefined ? [] : noteAbout(`[${section}]`, found);
  });
}

interface TopicHandler {
  readonly topic: string;
  readonly id: string;
  readonly options: Options | null;
}

export function retiredHandlerNotes(handlers: readonly TopicHandler[]): readonly Warning[] {
  return handlers.flatMap(({ topic, id, options }) => {
    const found = retirementIn(options);
    return found === undefined ? [] : noteAbout(`the handler ${id} of ${shownTopic(topic)}`, found);
  });
}

/** It raises no alert, and no count of warnings includes it. */
function noteAbout(subject: string, { news, remedy }: Retirement): Warning {
  return { ...finding('service-retired', [subject], `${subject} ${news}`), remedy: `${remedy}.`, severity: 'none' };
}

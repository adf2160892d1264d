/** An event's link to the on-call page, in the forms that services take. Without a link, no request changes. */
import type { AlertEvent } from '../alerts/model/event.ts';
import { alertLink } from '../base/alerts/page-link.ts';
import { shortText } from './shorten.ts';

export interface LinkedEvent extends AlertEvent {
  /** Missing while the page is off. */
  readonly link?: string;
}

export const linkTitle = 'Open the alert';

export function withLink(event: AlertEvent, pageUrl = ''): LinkedEvent {
  return pageUrl === '' ? event : { ...event, link: alertLink(pageUrl, event.topic, event.id) };
}

/** `&` is the only character of a link that is special in HTML. */
export function htmlLink(link: string): string {
  return `<a href="${link.replaceAll('&', '&amp;')}">${linkTitle}</a>`;
}

export function markdownLink(link: string): string {
  return `[${linkTitle}](${link})`;
}

/** Shortens the text so that the ending fits too. An ending that would take half of the room is left out. */
export function shortTextWith(text: string, ending: string, longest: number): string {
  return ending.length > longest / 2 ? shortText(text, longest) : shortText(text, longest - ending.length) + ending;
}

/**
 * Says why a receiver has refused an alert, in words that every reader may see. A receiver may echo a secret, so only
 * well-known phrases are quoted (rule D27).
 */
import { harmlessCause } from './warning.ts';

const knownReasons: readonly RegExp[] = [
  // Slack
  /\b(?:(?:channel|user)_not_found|(?:channel_)?is_archived|not_in_channel|no_(?:service|team|text)|action_prohibited)\b/,
  /\b(?:invalid_(?:auth|token|payload)|not_authed|token_(?:expired|revoked)|account_inactive|missing_scope)\b/,
  // Telegram and Discord
  /chat not found|chat_id is empty|bot was (?:blocked|kicked)|message text is empty|unknown webhook/i,
  // Pagers
  /invalid (?:routing|service|api)[ _]key|(?:event object|application token|user identifier) is invalid|could not authenticate/i,
  // Mail
  /no recipients defined|relay(?:ing| access) denied|user unknown|no such user|mailbox (?:unavailable|full)/i,
  /\b[45]\d\d[ -][45]\.\d\.\d{1,3}\b/,
  // Programs and TLS
  /\bE(?:NOENT|ACCES)\b|certificate has expired|self-signed certificate/,
];

/** The status and the reason in a handler's error, such as `status 404, channel_not_found`. Undefined if it has neither. */
export function refusalReason(error: string | null | undefined): string | undefined {
  const phrase = knownReasons.map((reason) => reason.exec(error ?? '')?.[0]).find(Boolean);
  const parts = [harmlessCause(error), phrase].filter(Boolean);
  return parts.length === 0 ? undefined : parts.join(', ');
}

/** The same in brackets, for the end of a summary. Empty if there is none. */
export function reasonInBrackets(error: string | null | undefined): string {
  const reason = refusalReason(error);
  return reason === undefined ? '' : ` (${reason})`;
}

/** A *former handler* keeps a handler's old address, for the OKs of the alerts that were sent there. Its ID and its match mark it. */

export const formerSuffix = '.old';
export const onlyRecoveries = ' AND level() == OK';

interface Handler {
  readonly id: string;
  readonly match: string;
}

const withoutNumber = (id: string): string => id.replace(/-\d{1,9}$/, '');

export function isFormer({ id, match }: Handler): boolean {
  return match.endsWith(onlyRecoveries) && withoutNumber(id).endsWith(formerSuffix);
}

/**
 * Whether this is a former handler whose successor is among these handlers of its topic. That one gets the same OKs, and
 * the old address has often been replaced because it is dead. So its failures raise no warning.
 */
export function isReplaced(handler: Handler, inTopic: () => readonly Handler[]): boolean {
  return isFormer(handler) && inTopic().some(({ id }) => id + formerSuffix === withoutNumber(handler.id));
}

/** A *former handler* keeps a handler's old address, for the OKs of the alerts that were sent there. Its ID and its match mark it. */

export const formerSuffix = '.old';
export const onlyRecoveries = ' AND level() == OK';

export function isFormer({ id, match }: { readonly id: string; readonly match: string }): boolean {
  return id.replace(/-\d{1,9}$/, '').endsWith(formerSuffix) && match.endsWith(onlyRecoveries);
}

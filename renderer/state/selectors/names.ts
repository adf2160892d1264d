export { memberOf, nameOf } from '../../../electron/contract/member-names.ts';

/** The first block of a UUID, as shown in the status bar. */
export function shortId(id: string): string {
  return id.slice(0, 8);
}

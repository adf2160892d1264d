/**
 * Checks the version that a stored file or database carries. Data from a newer release is refused as a whole, before
 * its content is validated, because this release would misread it or overwrite what it doesn't understand.
 */

/**
 * The reason to refuse data whose version is `found`, or undefined if it is not newer than `known`. `what` names the
 * data, as in "the store /var/lib/kapacitor/kapacitor.db".
 */
export function newerFormat(what: string, found: unknown, known: number): string | undefined {
  if (typeof found !== 'number' || found <= known) return undefined;
  return (
    `${what} was written by a newer version of Kapacitor Lab (format ${found}; this version reads up to ${known}). ` +
    'It was left unchanged. Update Kapacitor Lab to open it'
  );
}

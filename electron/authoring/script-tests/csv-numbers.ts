/** Spreadsheets save numbers as they show them: `96,5`, `1,234.5`, `96.5%`, and `n/a` where one is missing. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';

export type Row = readonly string[];

const missing = /^(|null|undefined|nan|n\/a|k\.\s?a\.|[-\u2013\u2014]|#[A-Z/0]+[!?]?)$/i;
const withPoint = /^[-+]?(\d+|[1-9]\d{0,2}(,\d{3})+)(\.\d+)?(e[-+]?\d+)?$/i;
const withComma = /^[-+]?(\d+|[1-9]\d{0,2}(\.\d{3})+)(,\d+)?(e[-+]?\d+)?$/i;

/** Rewrites the columns that hold only numbers and gaps, except tags. A percentage keeps its number, so `96.5%` is 96.5. */
export function withPlainNumbers(
  header: Row,
  rows: readonly Row[],
  separator: string,
  isTag: readonly boolean[],
): Result<readonly Row[], string> {
  const plain = rows.map((row) => [...row]);
  for (const [index, name] of header.entries()) {
    if (isTag[index] === true) continue;
    const cells = rows.map((row) => (row[index] ?? '').replace(/(?<=\d)\s*%$/, ''));
    const numbers = cells.filter((cell) => !missing.test(cell));
    const fits = (form: RegExp): boolean => numbers.every((cell) => form.test(cell));
    // An IP address such as 10.100.200.250 is text, so points only group digits in a column that has a comma.
    const comma = numbers.find((cell) => cell.includes(','));
    const [hasPoints, hasCommas] = [fits(withPoint), comma !== undefined && fits(withComma)];
    if (hasPoints && hasCommas && separator !== ';')
      return err(`the comma in "${comma}" in the column "${name}" may mark decimals or thousands; remove it`);
    if (numbers.length === 0 || (!hasPoints && !hasCommas)) continue;
    for (const [at, row] of plain.entries()) {
      const cell = cells[at] ?? '';
      const number = hasCommas ? cell.replaceAll('.', '').replace(',', '.') : cell.replaceAll(',', '');
      row[index] = missing.test(cell) ? '' : number;
    }
  }
  return ok(plain);
}

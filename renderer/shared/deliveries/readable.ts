/** Makes the values in a delivery easier to read. The delivery itself stays as the member sent it. */

/** Rounds away floating-point noise, so 4.4399999999999995 becomes 4.44. Any other text stays as it is. */
export function readableNumber(text: string): string {
  return /^-?\d+\.\d{10,}$/.test(text) ? String(Number(Number(text).toPrecision(12))) : text;
}

/** Kapacitor escapes these characters in an alert's details, because the details are meant for HTML email. */
const escapes: Readonly<Record<string, string>> = {
  '&#34;': '"',
  '&#39;': "'",
  '&#43;': '+',
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
};

/** Indented JSON with rounded numbers and without HTML escapes. */
export function readableJson(json: unknown): string {
  return JSON.stringify(json, (_name, value: unknown) => readable(value), 2);
}

function readable(value: unknown): unknown {
  if (typeof value === 'number') return Number(readableNumber(String(value)));
  if (typeof value !== 'string') return value;
  // By default, an alert's `details` string contains the whole alert as JSON, so round the numbers inside strings too.
  return value
    .replaceAll(/&#?\w+;/g, (escape) => escapes[escape] ?? escape)
    .replaceAll(/(?<=":)-?\d+\.\d+/g, readableNumber);
}

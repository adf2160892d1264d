/** Reads how long a response's `Retry-After` asks to wait. It holds a number of seconds or a date. */
export function retryAfterMs(headers: Readonly<Record<string, string>>, wallMs: number): number | undefined {
  const text = headers['retry-after']?.trim() ?? '';
  if (/^\d+(\.\d+)?$/.test(text)) return Math.ceil(Number(text) * 1_000);
  // The server's own `Date` makes the wait independent of this member's clock.
  const [untilMs, fromMs] = [Date.parse(text), Date.parse(headers['date'] ?? '')];
  return Number.isNaN(untilMs) ? undefined : Math.max(0, untilMs - (Number.isNaN(fromMs) ? wallMs : fromMs));
}

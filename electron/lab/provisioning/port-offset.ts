/**
 * The number that is added to the first ports that a lab and the browser host try. The test command sets
 * `KAPACITOR_LAB_PORT_OFFSET`, so that suites that run at the same time never compete for a port.
 */
export function portOffset(): number {
  const text = process.env['KAPACITOR_LAB_PORT_OFFSET'] ?? '0';
  if (!/^\d{1,4}$/.test(text)) throw new Error(`KAPACITOR_LAB_PORT_OFFSET must be 0 to 9999, not "${text}".`);
  return Number(text);
}

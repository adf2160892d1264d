/** How a lab, a rule's view and tests refuse a query that they can't answer exactly (tests-and-backtests.md#queries). */
export const needsInflux = (what: string): string => `not supported without a real InfluxDB: ${what}`;

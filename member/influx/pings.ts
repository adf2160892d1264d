/** How often a member pings each InfluxDB. A batch task keeps its last chance while the pings fail (rule D47). */
export const pingEveryMs = 10_000;

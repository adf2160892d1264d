const keywords = new Set(
  `ALL ALTER AND ANY AS ASC BEGIN BY CREATE CONTINUOUS DATABASE DATABASES DEFAULT DELETE DESC DESTINATIONS DIAGNOSTICS
  DISTINCT DROP DURATION END EVERY EXPLAIN FALSE FIELD FOR FROM GRANT GRANTS GROUP GROUPS IN INF INSERT INTO KEY KEYS KILL
  LIMIT MEASUREMENT MEASUREMENTS NAME OFFSET ON OR ORDER PASSWORD POLICY POLICIES PRIVILEGES QUERIES QUERY READ REPLICATION
  RESAMPLE RETENTION REVOKE SELECT SERIES SET SHOW SHARD SHARDS SLIMIT SOFFSET STATS SUBSCRIPTION SUBSCRIPTIONS TAG TO TRUE
  USER USERS VALUES WHERE WITH WRITE`.split(/\s+/),
);

/** Whether this word must be quoted to be used as an InfluxQL identifier. */
export function isKeyword(word: string): boolean {
  return keywords.has(word.toUpperCase());
}

/** Later InfluxDB releases reserve these too. Queries may use them as names, but they are sent in quotes. */
export function isLaterKeyword(word: string): boolean {
  return /^(analyze|cardinality|exact)$/i.test(word);
}

/** Telegraf's sample configuration and InfluxData's Helm chart set `user_agent = "telegraf"`. */
export function isTelegraf(userAgent = ''): boolean {
  return /^telegraf(?:\/|$)/i.test(userAgent);
}

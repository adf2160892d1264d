/** The most characters in each field of an alert, in both versions of OpsGenie's API. */
export const longest = { message: 130, alias: 512, entity: 512, note: 25_000, description: 15_000, details: 8_000 };

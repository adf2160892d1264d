const plain = /(\/\/[^\s/:@?#"']*:)[^\s/?#"']+@/g;
const encoded = /(%2F%2F(?:(?!%3A|%2F|%40)[^\s&])*%3A)(?:(?!%2F|%40)[^\s&])+%40/gi;

/**
 * Redacts the passwords of any URLs in a string, as in `http://user:[REDACTED]@host`. Also handles a percent-encoded
 * URL nested in another one, as in an InfluxDB query.
 */
export function hidePasswords(text: string): string {
  return text.replace(plain, '$1[REDACTED]@').replace(encoded, '$1[REDACTED]%40');
}

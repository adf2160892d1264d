/** The ways in which editors and shells save the same text. The text may use Latin-1 characters. */
export function savedForms(text: string): readonly (readonly [name: string, bytes: Buffer])[] {
  const crlf = text.replaceAll('\n', '\r\n');
  return [
    ['UTF-8', Buffer.from(text)],
    ['CRLF', Buffer.from(crlf)],
    ['a byte order mark', Buffer.from(`\uFEFF${crlf}`)],
    ['UTF-16 LE', Buffer.from(`\uFEFF${crlf}`, 'utf16le')],
    ['UTF-16 BE', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
    ['UTF-16 without a byte order mark', Buffer.from(text, 'utf16le')],
    ['Windows-1252', Buffer.from(crlf, 'latin1')],
  ];
}

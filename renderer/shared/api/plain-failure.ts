/** Puts the errors of the network and of a member's API into plain words. */

const noAnswer = /^(?:\S+: )?(?:(?:connect|read|write) E[A-Z]+\b|socket hang up|fetch failed|\S+ is not responding)/;

/** Continues a sentence that has named the member, such as "Not saved on kapacitor-2:". */
export function plainFailure(message: string): string {
  if (noAnswer.test(message)) return 'it is not responding';
  return message.replace(/^.*?(?:failed validation|invalid TICKscript): /, '');
}

/** The option that a member has refused, with a sentence for its field. Null if the message names none. */
export function refusedOption(message: string): { readonly key: string; readonly text: string } | null {
  const [, reason = ''] = /failed validation: (.*)/.exec(message) ?? [];
  const [, key, rule] = /(?<![\w-])([\w-]+):? ((?:must|is|cannot) .*)/.exec(reason) ?? [];
  return key === undefined ? null : { key, text: `This ${rule}.` };
}

/** The rules that a comment such as `# check-ignore: no-recovery` turns off. */
export function ignoredRules({ text }: { readonly text: string }): readonly string[] {
  return [...text.matchAll(/(?:#|\/\/)\s*check-ignore:(.*)/g)].flatMap(([, rules = '']) => rules.split(/[\s,]+/));
}

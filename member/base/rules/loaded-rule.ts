/** Where the manual says how to change or remove a rule that comes from a `[load]` folder. */
export const changingRulesPage = 'guides/operating.md#change-or-remove-an-installed-rule';

/** The same, as the end of a sentence in a terminal. */
export const changingRules = `${changingRulesPage} in the manual`;

/** Editor help for a name in the language: what it does, and an example from a script. */
export type Help = readonly [text: string, example: string];

export type HelpTable = Readonly<Record<string, Help>>;

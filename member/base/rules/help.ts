/** Editor help for a TICKscript name: a description and a usage example. */
export type Help = readonly [text: string, example: string];

export type HelpTable = Readonly<Record<string, Help>>;

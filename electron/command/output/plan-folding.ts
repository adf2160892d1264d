/** Folds what repeats in a plan. Nothing is lost: each change is named, and each distinct text is shown. Has no side effects. */
import { grouped } from '../../../member/base/values/grouped.ts';

/** Groups the findings by the owners that have them, so that each finding is listed once. */
export function sharedFindings<Owner>(
  owners: readonly Owner[],
  findingsOf: (owner: Owner) => readonly string[],
): readonly { readonly owners: readonly Owner[]; readonly findings: readonly string[] }[] {
  const all = owners.flatMap((owner, index) => [...new Set(findingsOf(owner))].map((text) => ({ owner, index, text })));
  const byText = grouped(all, ({ text }) => text);
  const byOwners = grouped([...byText], ([, same]) => same.map(({ index }) => index).join());

  return Array.from(byOwners.values(), (alike) => ({
    owners: alike.slice(0, 1).flatMap(([, same]) => same.map(({ owner }) => owner)),
    findings: alike.map(([text]) => text),
  }));
}

/** A text that has been shown in full. */
export interface Model {
  readonly name: string;
  readonly text: string;
}

/** A shorter text is read more quickly than a reference to another one. */
const leastLines = 8;
/** Keeps a plan of thousands of distinct texts quick. */
const mostModels = 100;

/** Remembers the texts that have been shown in full, so that a similar one can be shown by how it differs. */
export class Models {
  readonly #shown: (Model & { readonly lines: ReadonlySet<string> })[] = [];

  add(model: Model): void {
    this.#shown.push({ ...model, lines: new Set(model.text.split('\n')) });
    if (this.#shown.length > mostModels) this.#shown.shift();
  }

  /** The one that shares the most lines with the text. */
  closestTo(text: string): Model | undefined {
    const lines = text.split('\n');
    if (lines.length < leastLines) return undefined;

    const scored = this.#shown.map((model) => ({
      model,
      shared: lines.filter((line) => model.lines.has(line)).length,
    }));
    return scored.sort((a, b) => b.shared - a.shared)[0]?.model;
  }
}

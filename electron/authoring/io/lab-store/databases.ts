const usualPolicy = 'autogen';
/** A database beyond these still takes points, but is not listed. */
const mostDatabases = 1_000;

/** The databases that clients have named, each with its default retention policy. */
export class Databases {
  readonly #policies = new Map<string, string>();

  get names(): readonly string[] {
    return [...this.#policies.keys()];
  }

  policyOf(db: string): string {
    return this.#policies.get(db) ?? usualPolicy;
  }

  /** A database that exists keeps its default. */
  create(db: string, policy = usualPolicy): void {
    if (!this.#policies.has(db)) this.setDefault(db, policy);
  }

  setDefault(db: string, policy: string): void {
    if (this.#policies.has(db) || this.#policies.size < mostDatabases) this.#policies.set(db, policy);
  }

  drop(db: string): void {
    this.#policies.delete(db);
  }
}

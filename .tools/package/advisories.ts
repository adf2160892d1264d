/** Picks the security advisories that concern what users get. Our bundled libraries are `devDependencies`, like the tools. */

interface Advisory {
  readonly severity: string;
  readonly title: string;
  readonly url: string;
}

interface Vulnerable {
  readonly name: string;
  /** The package's own advisories, and the names of its vulnerable dependencies, which have their own entries. */
  readonly via: readonly (Advisory | string)[];
  /** The folders of its vulnerable copies. */
  readonly nodes: readonly string[];
}

/** What `npm audit --json` prints. */
export interface Audit {
  readonly vulnerabilities?: Readonly<Record<string, Vulnerable>>;
  readonly message?: string;
}

export interface LockFile {
  readonly packages: Readonly<Record<string, { readonly version?: string; readonly dev?: boolean }>>;
}

/** `bundled` has a `NAME VERSION` for each package in our bundles. Returns a line for each advisory that blocks a release. */
export function blockingAdvisories(
  audit: Audit,
  { packages }: LockFile,
  bundled: readonly string[],
): readonly string[] {
  if (audit.vulnerabilities === undefined) throw new Error(`npm audit has no result: ${audit.message}`);
  return Object.values(audit.vulnerabilities).flatMap(({ name, via, nodes }) => {
    const isShipped = nodes.some((folder) => {
      const { version, dev } = packages[folder] ?? {};
      return name === 'electron' || dev !== true || bundled.includes(`${name} ${version}`);
    });
    const serious = via
      .filter((one) => typeof one !== 'string')
      .filter(({ severity }) => !/^(info|low)$/.test(severity));
    return isShipped ? serious.map(({ severity, title, url }) => `${name} (${severity}): ${title} ${url}`) : [];
  });
}

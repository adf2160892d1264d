/** Reads from Linux binaries which versions of the C and C++ libraries they need. */

/** The oldest versions of Debian's packages that a binary loads with. 0 means any. */
export interface LibraryVersions {
  /** The N of glibc 2.N. */
  readonly glibcMinor: number;
  /** The major version of GCC, which is also that of `libstdc++6`. */
  readonly gcc: number;
}

/** The first GCC whose library has `GLIBCXX_3.4.N`, by N. It is from "ABI Policy and Guidelines" in libstdc++'s manual. */
const gccByGlibcxx: Readonly<Record<number, number>> = { 29: 11, 30: 12, 31: 13, 32: 14, 33: 14, 34: 15 };
const oldestListedGlibcxx = 29;

/** Any file that is no ELF binary needs nothing. */
export function versionsNeededBy(file: Buffer): LibraryVersions {
  if (file.toString('latin1', 0, 4) !== '\x7fELF') return { glibcMinor: 0, gcc: 0 };

  const glibcxx = highestAfter('GLIBCXX_3.4.', file);
  const gcc = glibcxx < oldestListedGlibcxx ? 0 : gccByGlibcxx[glibcxx];
  if (gcc === undefined) throw new Error(`Add the GCC that has GLIBCXX_3.4.${glibcxx} to ${import.meta.filename}.`);

  return { glibcMinor: highestAfter('GLIBC_2.', file), gcc };
}

/** A binary's string table names each version that it needs, between null bytes. */
function highestAfter(prefix: string, file: Buffer): number {
  const start = `\0${prefix}`;
  let highest = 0;

  for (let at = file.indexOf(start); at !== -1; at = file.indexOf(start, at + 1)) {
    const numberStart = at + start.length;
    const number = Number.parseInt(file.toString('latin1', numberStart, numberStart + 3), 10);
    if (number > highest) highest = number;
  }

  return highest;
}

/** Raises the versions in a control file's `Depends` to what the binaries need. */
export function withVersions(control: string, needs: readonly LibraryVersions[]): string {
  const raised = (stated: string, library: keyof LibraryVersions): number =>
    Math.max(Number(stated), ...needs.map((need) => need[library]));

  return control
    .replace(/(?<=libc6 \(>= 2\.)\d+/, (minor) => String(raised(minor, 'glibcMinor')))
    .replace(/(?<=libstdc\+\+6 \(>= )\d+/, (major) => String(raised(major, 'gcc')));
}

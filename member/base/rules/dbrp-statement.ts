/** Reads and writes the `dbrp` statement of a script, for tools that don't include the language. */

export interface Place {
  readonly db: string;
  readonly rp: string;
}

/** Reads `telegraf.autogen`. A name with a dot needs double quotes. */
export function parsePlace(text: string): Place | undefined {
  const parts = /^(?=.*$)(?:"(.+)"|([^.]+))\.(?:"(.+)"|(.+))$/.exec(text);
  return parts === null ? undefined : { db: parts[1] ?? parts[2] ?? '', rp: parts[3] ?? parts[4] ?? '' };
}

/** The place in the script's first `dbrp` statement. */
export function declaredPlace(script: string): Place | undefined {
  const [, db, rp] = /^dbrp\s+"((?:\\"|[^"])+)"\."((?:\\"|[^"])+)"/m.exec(script) ?? [];
  return db === undefined || rp === undefined
    ? undefined
    : { db: db.replaceAll('\\"', '"'), rp: rp.replaceAll('\\"', '"') };
}

/** Makes a script that reads `telegraf.autogen`, as the ready-made rules do, read this place instead. */
export function withPlace(script: string, place: Place | undefined): string {
  if (place === undefined) return script;
  const quoted = (name: string): string => `"${name.replaceAll('"', '\\"')}"`;
  return script.replace(/^dbrp\s+"telegraf"\."autogen"/m, () => `dbrp ${quoted(place.db)}.${quoted(place.rp)}`);
}

export function declaresDatabases(script: string): boolean {
  const code = script.replace(/'''[^]*?'''|'(?:\\'|[^'])*'|\/\/.*/g, '');
  return /(^|\s)dbrp\s+"/.test(code);
}

/** `[load]` only takes a script that names its databases, so they are written above one that doesn't. */
export function scriptWithDatabases({
  script,
  dbrps,
}: {
  readonly script: string;
  readonly dbrps: readonly Place[];
}): string {
  if (declaresDatabases(script)) return script;
  const name = (text: string): string => `"${text.replaceAll('"', '\\"')}"`;
  return `${dbrps.map(({ db, rp }) => `dbrp ${name(db)}.${name(rp)}\n`).join('')}\n${script}`;
}

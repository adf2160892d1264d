/** Names the file in `removed/` that keeps a version of a task, template or service which a shared save has displaced (rules D46 and D48). */

export interface SetAsideVersion {
  readonly kind: 'task' | 'template' | 'service';
  readonly id: string;
  readonly atWallMs: number;
  /** It tells apart IDs that are cut short, or that differ only in case. */
  readonly digest: string;
}

/** A file's name may have 255 bytes, and a letter up to four. */
const longestId = 50;

export function setAsideName({ kind, id, atWallMs, digest }: SetAsideVersion): string {
  return `${kind}.${Array.from(id).slice(0, longestId).join('')}.${atWallMs}.${digest}`;
}

/** When the version was set aside. Undefined for any other file. */
export function setAsideTime(file: string): number | undefined {
  const time = /^(?:task|template|service)\..+\.(\d+)\.[\da-f]+\.json$/.exec(file)?.[1];
  return time === undefined ? undefined : Number(time);
}

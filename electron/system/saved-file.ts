/** Reads and writes the files that the app saves for itself. People edit and restore these too, so they are decoded like any other. */
import fs from 'node:fs';
import { mkdir, readlink, realpath } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { errorText } from '../../member/base/errors/error-text.ts';
import { formatVersions, newerFile } from '../../member/base/files/format-version.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { parseJson } from '../../member/base/files/text-checks.ts';
import { readTextFile } from '../../member/base/files/text-file.ts';
import { writeWhole } from './write-whole.ts';

type Format = keyof typeof formatVersions;

/**
 * Null if there is no such file.
 * @throws if the file can't be read or is too large.
 */
export function savedText(file: string, limitBytes?: number): string | null {
  try {
    return readTextFile(fs, file, limitBytes === undefined ? {} : { limitBytes }).text;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
    throw error;
  }
}

/** Replaces a file, which only its owner may then read. If it is a link, as into a folder of dotfiles, the link stays. */
export async function writeSaved(file: string, content: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  await writeWhole(await linkTarget(file), content);
}

/** Unlike `realpath`, it also follows a link to a file that doesn't exist yet. */
async function linkTarget(file: string): Promise<string> {
  // This throws if links form a loop.
  if (fs.statSync(file, { throwIfNoEntry: false }) !== undefined) return realpath(file);
  if (fs.lstatSync(file, { throwIfNoEntry: false }) === undefined) return file;

  return linkTarget(resolve(await realpath(dirname(file)), await readlink(file)));
}

export interface SavedFileError {
  /** A file from a newer release must never be overwritten, and nobody may be told to delete it. */
  readonly kind: 'newer' | 'unreadable' | 'damaged';
  /** Begins with the file's path. */
  readonly message: string;
}

/** The file's content, not yet validated. Undefined if there is no such file. */
export function savedJson(file: string, format: Format, limitBytes?: number): Result<unknown, SavedFileError> {
  let content: string | null;
  try {
    content = savedText(file, limitBytes);
  } catch (error) {
    return err({ kind: 'unreadable', message: `${file}: ${errorText(error)}` });
  }
  if (content === null) return ok(undefined);
  const json = parseJson(content);
  if (!json.ok) return err({ kind: 'damaged', message: `${file}: ${json.error}` });
  const newer = newerFile(format, json.value);
  return newer === undefined ? json : err({ kind: 'newer', message: `${file}: ${newer}` });
}

/** The first line of a file that holds one JSON value per line. */
export function formatLine(format: Format): string {
  return `${JSON.stringify({ at: Date.now(), kind: 'format', version: formatVersions[format] })}\n`;
}

/** The reason to leave a file of JSON lines alone, or undefined if its first line names no newer version. */
export async function newerLines(file: string, format: Format): Promise<string | undefined> {
  // Only the past is lost if the file is missing or unreadable, and its own reader copes with both.
  const head = await text(fs.createReadStream(file, { end: 1023 })).catch(() => '');
  const first = parseJson(head.split('\n')[0] ?? '');
  const newer = first.ok ? newerFile(format, first.value) : undefined;
  return newer === undefined ? undefined : `${file}: ${newer}`;
}

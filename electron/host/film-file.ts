/** Reads the saved films (`.kapfilm`) that the user opens with the app. The page validates their contents. */
import { createReadStream, existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { createGunzip } from 'node:zlib';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { linkScheme } from '../contract/app-link.ts';

/**
 * Returns the saved film named on the command line, or null. npm changes the working directory, so
 * relative paths are resolved against `INIT_CWD`, the directory in which the user ran npm.
 */
export function filmAsked(words: readonly string[], environment = process.env): Result<string | null, string> {
  const word = words.find((each) => each.toLowerCase().endsWith('.kapfilm') && !each.startsWith(linkScheme));
  if (word === undefined) return ok(null);
  const file = resolve(environment['INIT_CWD'] ?? '.', word);
  return existsSync(file) ? ok(file) : err(`there is no film ${file}`);
}

/** Sends the text of a saved film, then an empty string to mark its end. */
export function sendFilm(file: string | null, listener: (text: string) => void): () => void {
  if (file === null) return () => undefined;
  const stream = createReadStream(file).pipe(createGunzip());
  stream.setEncoding('utf8');
  stream.on('data', (text: string) => listener(text));
  stream.on('end', () => listener(''));
  // On a read error, send the end marker (an empty string). The page then finds the film incomplete and
  // reports it as damaged.
  stream.on('error', () => listener(''));
  return () => stream.destroy();
}

/** Saves a lab's film as one compressed file that can be opened without the lab, and reads such files. */
import { filmLine, filmTitle, type FilmTitle } from '../../../electron/contract/film.ts';
import { hostState } from '../../../electron/contract/state.ts';
import { newerFile } from '../../../member/base/files/format-version.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { sizeLimits, sizeText } from '../../../member/base/files/size-limits.ts';
import { parseJson } from '../../../member/base/files/text-checks.ts';
import { Film } from './film.ts';

export const filmLimitBytes = 20 * 1000 * 1000;
const damaged = 'The file is damaged or is not a saved history file.';

export interface SavedFilm {
  readonly file: Blob;
  /** Describes what was omitted to keep the file small. Null if nothing was omitted. */
  readonly without: string | null;
}

export interface OpenedFilm {
  readonly title: FilmTitle;
  readonly film: Film;
}

/**
 * What to leave out of a saved film if it would be too large. The entries are tried in order until
 * the file fits. The first entry leaves out nothing.
 */
const savings: readonly (readonly [without: string | null, line: RegExp | null])[] = [
  [null, null],
  ['probes', /"kind":"probe-(?:started|acked)"/],
  ['probes and log lines', /"kind":"probe-(?:started|acked)"|^\{"at":\d+,"kind":"log"/],
];

/** Builds the compressed file (`.kapfilm`). `text` is everything that the `film` stream has sent. */
export async function savedFilm(
  title: FilmTitle,
  text: string,
  limitBytes = filmLimitBytes,
): Promise<Result<SavedFilm, string>> {
  for (const [without, line] of savings) {
    const kept =
      line === null
        ? text
        : text
            .split('\n')
            .filter((each) => !line.test(each))
            .join('\n');
    const stream = new Blob([filmLine(title), kept]).stream().pipeThrough(new CompressionStream('gzip'));
    const file = await new Response(stream).blob();
    if (file.size <= limitBytes) return ok({ file, without });
  }
  return err(`The lab’s history is too large to save (over ${Math.round(limitBytes / 1_000_000)} MB).`);
}

export async function openFilm(file: Blob): Promise<Result<OpenedFilm, string>> {
  const reader = file.stream().pipeThrough(new DecompressionStream('gzip')).getReader();
  const unpacked = new FilmReader();
  const decoder = new TextDecoder();
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      if (unpacked.take(decoder.decode(part.value, { stream: true }))) continue;
      await reader.cancel();
      break;
    }
  } catch {
    return err(damaged);
  }
  return unpacked.end();
}

/** Reads the text of a saved film in chunks of any length, and stops at the first real problem. */
export class FilmReader {
  private readonly film = new Film();
  /** The line that has not ended yet. */
  private rest = '';
  private length = 0;
  private title: FilmTitle | null = null;
  private unread = 0;
  private problem: string | null = null;

  /** Returns false once the file is refused. `end` then gives the reason. */
  take(piece: string): boolean {
    this.length += piece.length;
    if (this.length > sizeLimits.filmBytes)
      this.problem ??= `The file is larger than the limit of ${sizeText(sizeLimits.filmBytes)} when unpacked.`;
    let start = 0;
    for (let end = piece.indexOf('\n'); end >= 0 && this.problem === null; end = piece.indexOf('\n', start)) {
      this.problem = this.line(this.rest + piece.slice(start, end));
      this.rest = '';
      start = end + 1;
    }
    if (this.problem === null) this.rest += piece.slice(start);
    if (this.rest.length > sizeLimits.filmLineBytes)
      this.problem ??= `A line in the file is longer than the limit of ${sizeText(sizeLimits.filmLineBytes)}.`;
    return this.problem === null;
  }

  /** Validates the film, because the file is untrusted. */
  end(): Result<OpenedFilm, string> {
    // A last line without a line break counts if it is complete.
    if (this.title !== null && this.problem === null) this.film.append(this.rest);
    const { film, title, problem } = this;
    if (problem !== null || title === null) return err(problem ?? damaged);
    return isSound(film) ? ok({ title, film }) : err(damaged);
  }

  /** Returns the reason to refuse the file, or null. */
  private line(text: string): string | null {
    if (this.title !== null) {
      // A host that is killed can leave one truncated line.
      if (text !== '') this.unread += this.film.append(text);
      return this.unread > 1 ? damaged : null;
    }
    const json = parseJson(text);
    if (!json.ok) return damaged;
    if (newerFile('film', json.value, 'format') !== undefined)
      return 'A newer version of Kapacitor Lab saved this file. Update the app to open it.';
    this.title = filmTitle.safeParse(json.value).data ?? null;
    return this.title === null ? damaged : null;
  }
}

function isSound(film: Film): boolean {
  try {
    return [film.from, film.to].every((at) => at !== null && hostState.safeParse(film.worldAt(at).host).success);
  } catch {
    // Replaying an entry of the wrong shape can throw.
    return false;
  }
}

/** Saves a lab's history as one compressed file that can be opened without the lab, and reads such files. */
import { filmLine, filmTitle, type FilmTitle } from '../../electron/contract/film.ts';
import { hostState } from '../../electron/contract/state.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { Film } from './film.ts';

export const filmLimitBytes = 20 * 1000 * 1000;
/** Limits the decompressed size, because a small file can expand to an enormous amount of text. */
const textLimit = 1_000_000_000;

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
 * What to leave out of a saved history file (`.kapfilm`) if it would be too large. The entries are tried in order until
 * the file fits. The first entry leaves out nothing.
 */
const savings: readonly (readonly [without: string | null, line: RegExp | null])[] = [
  [null, null],
  ['probes', /"kind":"probe-(?:started|acked)"/],
  ['probes and log lines', /"kind":"probe-(?:started|acked)"|^\{"at":\d+,"kind":"log"/],
];

/** Builds the compressed history file (`.kapfilm`). `text` is everything that the `film` stream has sent. */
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
  let length = 0;
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      length += part.value.length;
      if (length > textLimit) return err('The file is larger than 1 GB when unpacked.');
      unpacked.take(decoder.decode(part.value, { stream: true }));
    }
  } catch {
    return err('The file is damaged or is not a saved history file.');
  }
  return unpacked.end();
}

/** Reads the text of a saved history file (`.kapfilm`) in chunks of any length. */
export class FilmReader {
  private readonly film = new Film();
  private rest = '';
  private title: FilmTitle | null = null;
  private unread = 0;

  take(piece: string): void {
    const text = this.rest + piece;
    const end = text.lastIndexOf('\n') + 1;
    this.rest = text.slice(end);
    this.lines(text.slice(0, end));
  }

  /** Validates the recorded history, because the file is untrusted. */
  end(): Result<OpenedFilm, string> {
    const { film, title } = this;
    if (title === null) return err('The file is damaged or is not a saved history file.');
    const isSound = [film.from, film.to].every(
      (at) => at !== null && hostState.safeParse(film.worldAt(at).host).success,
    );
    if (!isSound || this.unread > 1) return err('The file is damaged or was saved by a newer version.');
    return ok({ title, film });
  }

  private lines(text: string): void {
    if (text === '') return;
    if (this.title !== null) {
      this.unread += this.film.append(text);
      return;
    }
    const end = text.indexOf('\n');
    this.title = titleOf(text.slice(0, end));
    if (this.title !== null) this.lines(text.slice(end + 1));
  }
}

function titleOf(line: string): FilmTitle | null {
  try {
    return filmTitle.parse(JSON.parse(line));
  } catch {
    return null;
  }
}

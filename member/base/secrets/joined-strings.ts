/** Puts together the texts that a script builds with `+`, so that an address is judged as its receiver gets it. */
import { contentOf, isString, type ScriptUses, type Sum } from './script-strings.ts';

/** `from` is the offset in the script, or in a task's value. It is null if the text is written elsewhere. */
export interface Piece {
  readonly text: string;
  readonly from: number | null;
}

/** A task's value for a variable. */
export interface GivenValue {
  readonly name: string;
  readonly text: string;
}

/** Variables may be made of each other, so these limit the work for one sum. No address is that long. */
const mostOperands = 64;
const mostCharacters = 4_096;

/** The pieces of each sum that has several. With `given`, only the pieces of that value have an offset. */
export function joinedStrings({ sums, declared }: ScriptUses, given?: GivenValue): readonly (readonly Piece[])[] {
  return sums
    .filter(({ length }) => length > 1)
    .map((sum) => piecesOf(sum, declared, given))
    .filter((pieces) => pieces.some(({ from }) => from !== null));
}

function piecesOf(sum: Sum, declared: ScriptUses['declared'], given: GivenValue | undefined): readonly Piece[] {
  const pieces: Piece[] = [];
  const rest = sum.slice(0, mostOperands);
  let room = mostCharacters;

  for (let count = 0; count < mostOperands; count++) {
    const token = rest.shift();
    if (token === undefined) break;

    const parts = token.text === given?.name ? undefined : declared.get(token.text);
    if (parts !== undefined) {
      rest.unshift(...parts.slice(0, mostOperands));
      continue;
    }

    let piece = unknownPiece(pieces.length);
    if (token.text === given?.name) piece = { text: given.text, from: 0 };
    else if (isString(token)) piece = { ...contentOf(token), ...(given && { from: null }) };

    pieces.push(piece.text.length > room ? unknownPiece(pieces.length) : piece);
    if (piece.text.length <= room) room -= piece.text.length;
  }
  return pieces;
}

/** Stands for a template's variable. The first of a sum may be the start of an address. */
function unknownPiece(position: number): Piece {
  return { text: position === 0 ? 'http://host/' : 'x', from: null };
}

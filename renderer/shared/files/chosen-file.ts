/** Reads a text file that the user has chosen in the window, in the same way as the command lines read theirs. */
import { CircleX, TriangleAlert } from 'lucide-react';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { sizeLimits, tooLarge } from '../../../member/base/files/size-limits.ts';
import type { Syntax } from '../../../member/base/files/text-checks.ts';
import { decodeDocument } from '../../../member/base/files/text-file.ts';
import { showNote } from '../../ui/toasts.tsx';

/** Shows any warning in a toast. Returns null if the file is refused, and then the toast says why. */
export async function readChosenFile(file: File, syntax?: Syntax): Promise<string | null> {
  const { documentBytes } = sizeLimits;
  const read = file.size > documentBytes ? tooLarge(documentBytes) : await file.arrayBuffer().catch(errorText);
  if (typeof read === 'string') {
    showNote({ title: `Could not open ${file.name}.`, original: read, icon: CircleX, tone: 'bad' });
    return null;
  }
  const { text, warnings } = decodeDocument(new Uint8Array(read), syntax);
  for (const warning of warnings)
    showNote({ title: `Check ${file.name}.`, text: `In ${warning}.`, icon: TriangleAlert });
  return text;
}

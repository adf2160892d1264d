/** Reads a file that the user names on the command line, and prints what they should check in it. */
import fs from 'node:fs';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { Syntax } from '../../../member/base/files/text-checks.ts';
import { readTextFile } from '../../../member/base/files/text-file.ts';
import { print } from '../../../member/base/commands/terminal-text.ts';

/** Returns the file's text, or why it can't be read. With a `syntax`, it also warns of that format's usual mistakes. */
export function readGivenFile(file: string, syntax?: Syntax): Result<string, string> {
  try {
    const { text, warnings } = readTextFile(fs, file, { syntax });
    for (const warning of warnings) print(process.stderr, `warning: ${file}: ${warning}\n`);
    return ok(text);
  } catch (error) {
    return err(errorText(error));
  }
}

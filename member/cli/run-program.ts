/**
 * Runs a bundled program from bytecode. A member has two megabytes of source, and parsing it took a quarter of the
 * startup time, so the build stores V8's compiled form (`.tools/bytecode.mjs`). V8 rejects bytecode that was created by
 * another V8 version, with different settings, or from source of a different length. In that case V8 compiles the
 * source instead.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { Script } from 'node:vm';

/** The function wrapper that Node puts around a CommonJS module. */
const head = '(function (exports, require, module, __filename, __dirname) {';
const tail = '\n})';

/**
 * `file` is CommonJS without a hashbang or `import()`. Its bytecode is next to it: `x.linux-x64.bytecode` for `x.js`.
 * The name includes the system, because a package may be installed on another one, and V8 does not check that.
 */
export function runProgram(file: string): void {
  const bytecode = readIfThere(file.replace(/\.js$/, `.${process.platform}-${process.arch}.bytecode`));
  const script = new Script(head + readFileSync(file, 'utf8') + tail, {
    filename: file,
    // Keeps line and column numbers in errors aligned with the file.
    columnOffset: -head.length,
    ...(bytecode === undefined ? {} : { cachedData: bytecode }),
  });
  const module = { exports: {} };
  script.runInThisContext()(module.exports, createRequire(file), module, file, dirname(file));
}

/** If the bytecode can't be read, the program still works, but starts more slowly. */
function readIfThere(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch {
    return undefined;
  }
}

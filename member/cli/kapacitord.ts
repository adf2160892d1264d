#!/usr/bin/env node
/** The kapacitord launcher. Runs kapacitord-main.js from the same folder, using its bytecode if available. */
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { tuneRuntime } from '../daemon/tune-runtime.ts';
import { runProgram } from './run-program.ts';

// Set the runtime's flags first, because cached bytecode only loads under the flags that it was compiled with.
tuneRuntime();
runProgram(join(dirname(fileURLToPath(import.meta.url)), 'kapacitord-main.js'));

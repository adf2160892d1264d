#!/usr/bin/env node
/** The kapacitord launcher. Runs kapacitord-main.js from the same folder, using its bytecode if available. */
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { tuneRuntime } from '../daemon/tune-runtime.ts';
import { runProgram } from './run-program.ts';

// Tune the runtime first, because bytecode is valid only with the runtime settings it was created with.
tuneRuntime();
runProgram(join(dirname(fileURLToPath(import.meta.url)), 'kapacitord-main.js'));

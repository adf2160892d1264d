#!/usr/bin/env node
/** The kapacitord launcher. Runs kapacitord-main.js from the same folder, using its bytecode if available. */
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runProgram } from './run-program.ts';

runProgram(join(dirname(fileURLToPath(import.meta.url)), 'kapacitord-main.js'));

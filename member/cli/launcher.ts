#!/usr/bin/env node
/** Is built as `kapacitord.js`, `kapacitor.js` and `kapacitor-lab.js`. Runs `NAME-main.js` with its bytecode. */
import { fileURLToPath } from 'node:url';
import { bytecodeVariable } from '../api/private-channel.ts';
import { runProgram } from './run-program.ts';

runProgram(fileURLToPath(import.meta.url).replace(/\.js$/, '-main.js'), process.env[bytecodeVariable]);

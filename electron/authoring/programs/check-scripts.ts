#!/usr/bin/env node
/** The program for the jobs that compile a rollout's scripts. A check starts each script, which can take long. */
import { checkForOriginal, checkScript, type OriginalSubject, type ScriptToCheck } from '../check/script-check.ts';
import { serveJob, type JobHandlers } from './serve-job.ts';

// Vars and options have arrived as JSON, which the contract's types don't say.
serveJob({
  compile: (scripts) => scripts.map((script) => checkScript(script as ScriptToCheck)),
  compareWithOriginal: ({ release, subjects }) =>
    subjects.map((subject) => checkForOriginal(subject as OriginalSubject, release)),
} satisfies JobHandlers<'check-scripts'>);

#!/usr/bin/env node
/**
 * Works on script files for `kapacitor-lab` and the window, which don't include the language. The first argument is
 * `check`, `fmt` or `lsp`, unless the program is started for the job that reads projects.
 */
import fs from 'node:fs';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { createConnection } from 'vscode-languageserver/node';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { ProgressLine } from '../../../member/base/commands/progress-line.ts';
import { readTextFile } from '../../../member/base/files/text-file.ts';
import { onOneLine, print } from '../../../member/base/commands/terminal-text.ts';
import type { CheckOptions } from '../../../member/pipeline/check/finding.ts';
import { placeOf } from '../../../member/pipeline/check/script-text.ts';
import { formatScript } from '../../../member/pipeline/editing/format-script.ts';
import { replaceNamedFile } from '../../../member/io/files/replace-file.ts';
import { serveLanguage } from '../io/language-server/language-server.ts';
import { checkFiles, filesBelow, type FoundFile } from '../io/project/check-files.ts';
import { projectFor } from '../io/project/project-order.ts';
import { ignoredLines } from '../../../member/api/ignored-lines.ts';
import { endWhenCutOff } from '../../../member/cli/client/cut-off.ts';
import { isStartedForJob, serveJob, type JobHandlers } from './serve-job.ts';

// Editors add options of their own, such as --stdio.
const { values, positionals } = parseArgs({
  strict: false,
  allowPositionals: true,
  options: { for: { type: 'string' } },
});
const [job, ...paths] = positionals;
const original = values.for === '1.5' || values.for === '1.8' ? ({ original: values.for } as const) : {};
const target: Pick<CheckOptions, 'isCluster' | 'original'> = { isCluster: values['cluster'] === true, ...original };

const say = (line: string): void => print(process.stdout, `${line}\n`);
const amount = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** Names the files that it leaves out, if their names fit `named`. */
function wantedFiles(named: RegExp): readonly FoundFile[] {
  const missing = paths.find((path) => !fs.existsSync(path));
  if (missing !== undefined) throw new Error(`there is no file or folder ${missing}`);
  const below = paths.map(filesBelow);
  const ignored = below.flatMap((one) => one.ignored).filter(({ path }) => named.test(path));
  for (const line of ignoredLines(ignored)) print(process.stderr, `${line}\n`);
  const files = [...new Map(below.flatMap(({ found }) => found).map((one) => [one.file, one])).values()];
  if (files.length === 0)
    throw new Error(`there are no scripts in ${paths.join(', ')}: their names must end with .tick`);
  return files;
}

function check(): number {
  const progress = new ProgressLine(process.stderr, values['json'] === true);
  const onProgress = (line: string): void => progress.show(line, performance.now());
  const checked = checkFiles(wantedFiles(/./), { ...target, onProgress });
  progress.end();
  const found = checked.flatMap(({ file, text: script, findings }) =>
    findings.map(({ from, severity, rule, message, fix }) => ({
      file,
      ...placeOf(script, from),
      severity,
      rule,
      message,
      fix: fix?.title ?? null,
    })),
  );
  for (const finding of found) {
    const { file, line, column, severity, rule, message, fix } = finding;
    const advice = fix === null ? '' : ` Fix: ${fix}`;
    const ruleName = rule === 'error' ? '' : ` [${rule}]`;

    if (values['json'] === true) say(JSON.stringify({ event: 'finding', ...finding }));
    else say(`${file}:${line}:${column}: ${severity}: ${onOneLine(message)}${advice}${ruleName}`);
  }
  const count = (wanted: string): number => found.filter(({ severity }) => severity === wanted).length;
  const counts = ['error', 'warning', ...(count('note') > 0 ? ['note'] : [])].map((kind) => amount(count(kind), kind));
  if (values['json'] !== true) say([amount(checked.length, 'file'), ...counts].join(', '));
  return count('error') + count('warning') === 0 ? 0 : 1;
}

async function format(): Promise<number> {
  const isPiped = paths[0] === '-';
  let code = 0;
  for (const file of isPiped
    ? ['-']
    : wantedFiles(/\.tick/i)
        .map(({ file: name }) => name)
        .filter((name) => name.endsWith('.tick') || (paths.includes(name) && !/\.(ya?ml|json)$/.test(name)))) {
    const script = isPiped ? await text(process.stdin) : readTextFile(fs, file).text;
    const formatted = formatScript(script);
    if (!formatted.ok) {
      print(process.stderr, `${file}: ${formatted.error}\n`);
      code = 1;
    } else if (isPiped && values['check'] !== true) process.stdout.write(formatted.value);
    else if (formatted.value !== script) {
      say(file);
      if (values['check'] === true) code = 1;
      else await replaceNamedFile(file, formatted.value);
    }
  }
  return code;
}

const fileJobs: JobHandlers<'script-files'> = {
  readProject(order) {
    const project = projectFor(order);
    if (!project.ok) throw new Error(project.error);
    return project.value;
  },
};

async function main(): Promise<number | undefined> {
  if (job === 'check') return check();
  if (job === 'fmt') return format();
  if (isStartedForJob) serveJob(fileJobs);
  else serveLanguage(createConnection(process.stdin, process.stdout), target);
  return undefined;
}

endWhenCutOff();
main().then(
  (code) => (process.exitCode = code),
  (error: unknown) => {
    print(process.stderr, `kapacitor-lab: ${errorText(error)}\n`);
    process.exitCode = 1;
  },
);

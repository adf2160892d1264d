/** `versions` and `restore`, which list a task's versions and bring one back. */
import { basePath, templatePath, versionsOfTaskPath, wholeTaskPath } from '../../api/paths.ts';
import type { TaskVersion } from '../../api/routes/task-past.ts';
import { option } from '../../base/commands/command-help.ts';
import { onOneLine } from '../../base/commands/terminal-text.ts';
import { declaresDatabases } from '../../base/rules/dbrp-statement.ts';
import { keptVersions, saverText } from '../../base/rules/kept-versions.ts';
import { withPresentSecrets } from '../../base/secrets/present-secrets.ts';
import { fewNames } from '../../base/text/few-names.ts';
import type { Connection } from '../client/connection.ts';
import type { Command } from '../client/context.ts';
import { badArguments, failed } from '../client/failure.ts';
import { flagsOf, parseFlags } from '../client/flags.ts';
import { dbrpList, fitted, localSecond, table } from '../client/format.ts';
import { objectsOf, textOf, warningsOf, type JsonObject } from '../client/shape.ts';
import { warn } from '../client/warn.ts';
import { warnOfOtherVersions } from './other-versions.ts';

export const versions: Command = {
  words: 'ID [NUMBER]',
  text: `Lists a task's last ${keptVersions} versions, or shows one of them.`,
  async run({ connection, out }, args) {
    const [id, number, ...extra] = parseFlags(args, {}).words;
    if (id === undefined || extra.length > 0) throw badArguments('give the ID of a task, and at most one number');

    const all = await fetchVersions(connection, id);
    if (number !== undefined) return out(versionText(pick(all, id, number)));

    const width = fitted({ gap: 2 });
    const rows = all.map((one) => [String(one.number), localSecond(one.time), onOneLine(saverText(one))]);
    out(table({ 'Version ': width, 'Saved ': width, By: 0 }, rows));
  },
};

const restoreOptions = [option('old-secrets', null, 'also brings back the passwords and tokens of that version')];

export const restore: Command = {
  words: '[flags] ID NUMBER',
  text: 'Saves an earlier version of a task as its newest one.',
  more: [
    'The task keeps its status, its open alerts and the secrets that it has now.',
    'A warning names the open alerts that the restored version may never end.',
    'Like define, it changes only this member unless the task is shared. A warning names the members with another version.',
  ],
  options: restoreOptions,
  async run({ connection, out }, args) {
    const { words, bool } = parseFlags(args, flagsOf(restoreOptions), { interleaved: true });
    const [id, number, ...extra] = words;
    if (id === undefined || number === undefined || extra.length > 0)
      throw badArguments('give the ID of a task, and the number of a version');

    const all = await fetchVersions(connection, id);
    const [present] = all;
    const old = pick(all, id, number);
    if (present === undefined || old === present) {
      warn(`nothing was changed, because ${id} has this version now`);
      return warnOfOtherVersions(connection, id);
    }

    const { script, vars } = bool.has('old-secrets') ? textsOf(old) : keepingSecrets(old, present);
    const hasTemplate = await isScriptOfTemplate(connection, old['template-id'], script);
    const { members } = await connection.json('GET', wholeTaskPath(id));
    const source = hasTemplate ? { 'template-id': old['template-id'] } : { script };
    const json = { ...source, vars, members, dbrps: declaresDatabases(script) ? [] : old.dbrps };
    const query = { restore: number, 'old-secrets': String(bool.has('old-secrets')) };
    const judged = await connection.json('GET', versionsOfTaskPath(id), { query });
    const saved = await connection.json('PUT', wholeTaskPath(id), { json });

    for (const warning of warningsOf(saved)) warn(warning);
    warnOfAlerts(objectsOf(judged['left-behind']));
    if (!hasTemplate && old['template-id'] !== '')
      warn(`the template ${old['template-id']} has changed since, so ${id} now has a script of its own`);
    out(`Restored version ${old.number} of ${id}.\n`);
    await warnOfOtherVersions(connection, id);
  },
};

/** Sends no OK, because the fault may last. */
function warnOfAlerts(leftBehind: readonly JsonObject[]): void {
  for (const [kind, alerts] of Map.groupBy(leftBehind, (alert) => textOf(alert, 'kind'))) {
    const names = alerts.map(
      (alert) => `${textOf(alert, 'id')} in ${textOf(alert, 'topic')} (${textOf(alert, 'why')})`,
    );
    const remedy =
      kind === 'receiver-lost'
        ? 'end them at their receivers'
        : 'once their faults are over, send OK with kapacitor clear TOPIC ID';
    warn(`these alerts ${kind === 'maybe-left' ? 'may stay' : 'stay'} open: ${fewNames(names, 50)}; ${remedy}`);
  }
}

/** Newest first. */
async function fetchVersions(connection: Connection, id: string): Promise<readonly TaskVersion[]> {
  const reply = await connection.call({ method: 'GET', path: basePath + versionsOfTaskPath(id) });
  if (reply.status === 404 && !reply.body.includes('no task exists'))
    throw failed('this server keeps no versions; members of Kapacitor Lab 1.0.0 and later do');

  // The member's own answer is trusted to have this shape, so that the command starts without a schema library.
  return connection.objectIn(reply, `GET ${versionsOfTaskPath(id)}`)['versions'] as readonly TaskVersion[];
}

function pick(all: readonly TaskVersion[], id: string, number: string): TaskVersion {
  const found = all.find((one) => String(one.number) === number);
  if (found !== undefined) return found;
  throw failed(`${id} has no version ${JSON.stringify(number)}; it has ${all.map((one) => one.number).join(', ')}`);
}

const textsOf = ({ script, vars }: TaskVersion) => ({ script, vars: vars ?? {} });

function keepingSecrets(old: TaskVersion, present: TaskVersion) {
  const kept = withPresentSecrets(textsOf(old), textsOf(present));
  if (kept.ok) return kept.value;

  throw failed(`nothing was changed, because ${kept.error}; add -old-secrets to restore it as it was`);
}

async function isScriptOfTemplate(connection: Connection, template: string, script: string): Promise<boolean> {
  if (template === '') return false;

  const path = templatePath(template);
  const reply = await connection.call({ method: 'GET', path: basePath + path, query: { 'script-format': 'raw' } });
  return reply.status !== 404 && connection.objectIn(reply, `GET ${path}`)['script'] === script;
}

function versionText(version: TaskVersion): string {
  const vars = Object.entries(version.vars ?? {}).map(([name, { value }]) => `${name} = ${JSON.stringify(value)}`);
  return [
    `Version: ${version.number}`,
    `Saved: ${localSecond(version.time)}, by ${onOneLine(saverText(version))}`,
    ...(version['template-id'] === '' ? [] : [`Template: ${version['template-id']}`]),
    `Databases Retention Policies: ${dbrpList(version.dbrps)}`,
    ...(vars.length === 0 ? [] : ['Vars:', ...vars]),
    'TICKscript:',
    `${version.script}\n`,
  ].join('\n');
}

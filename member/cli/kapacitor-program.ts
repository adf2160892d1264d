/** The commands of `kapacitor`. Importing this file runs nothing. */
import { declined } from '../base/rules/declined.ts';
import { versionLine } from '../base/commands/version.ts';
import type { Command } from './client/context.ts';
import { helpOf, type Program } from './client/program.ts';
import { ack, clear } from './kapacitor-commands/alerts.ts';
import { firing } from './kapacitor-commands/firing.ts';
import { history, sendAgain } from './kapacitor-commands/history.ts';
import { define, defineTemplate, defineTopicHandler } from './kapacitor-commands/define.ts';
import { deleteCommand } from './kapacitor-commands/delete.ts';
import { list } from './kapacitor-commands/list.ts';
import { logs, watch } from './kapacitor-commands/logs.ts';
import { record } from './kapacitor-commands/record.ts';
import { replay, replayLive } from './kapacitor-commands/replay.ts';
import { backup, level, serviceTests, stats, vars } from './kapacitor-commands/server.ts';
import { show, showTemplate, showTopic, showTopicHandler } from './kapacitor-commands/show.ts';
import { silence } from './kapacitor-commands/silence.ts';
import { summary } from './kapacitor-commands/summary.ts';
import { disable, enable, reload } from './kapacitor-commands/status.ts';
import { restore, versions } from './kapacitor-commands/versions.ts';

const versionCommand: Command = {
  words: '',
  text: 'Prints the version of this client.',
  run(context) {
    context.out(versionLine);
    return Promise.resolve();
  },
};

export const kapacitor: Program = {
  name: 'kapacitor',
  summary: 'Usage: kapacitor [options] [command] [args]',
  commands: {
    define,
    'define-template': defineTemplate,
    'define-topic-handler': defineTopicHandler,
    enable,
    disable,
    reload,
    versions,
    restore,
    show,
    'show-template': showTemplate,
    'show-topic-handler': showTopicHandler,
    'show-topic': showTopic,
    list,
    delete: deleteCommand,
    firing,
    silence,
    ack,
    clear,
    history,
    summary,
    'send-again': sendAgain,
    record,
    replay,
    'replay-live': replayLive,
    watch,
    logs,
    level,
    stats,
    vars,
    backup,
    'service-tests': serviceTests,
    version: versionCommand,
  },
  exitCodeOf: ({ exitCode }) => exitCode,
  optionsAnywhere: false,
  userAgent: 'KapacitorClient',
  declined: { flux: declined.fluxTasks },
};

export const kapacitorHelp = helpOf(kapacitor);

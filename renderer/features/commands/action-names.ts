/** Names what a command line does. This module has no side effects. */
import { ownOf } from '../../../member/base/values/own-members.ts';

/** By the line's first words. */
const names: Readonly<Record<string, string>> = {
  'fault alert': 'Raise an alert',
  'fault incident': 'Play an incident',
  'fault crash': 'Crash a member',
  'fault freeze': 'Freeze a member',
  'fault thaw': 'Thaw a member',
  'fault stop': 'Stop a member',
  'fault start': 'Start a member',
  'fault clock': 'Set a member’s clock',
  'fault data': 'Change a member’s data',
  'fault inbox': 'Change the receiver',
  'fault heal': 'Heal',
  fault: 'Change a link',
  'member add': 'Add a member',
  'member remove': 'Remove a member',
  user: 'Change a user',
  'data pause': 'Pause the data',
  'data resume': 'Resume the data',
  'data write': 'Write a series',
  'data stop': 'Stop a series',
  data: 'Change the data',
  config: 'Change the configuration',
  align: 'Sync a member',
  measure: 'Measure',
  stir: 'Run a chaos test',
  chaos: 'Run a chaos test',
  scenario: 'Play a scenario',
  import: 'Copy into this lab',
  follow: 'Follow production’s data',
  project: 'Follow a folder',
  inbox: 'Change the inbox',
  rollout: 'Roll out',
  mark: 'Mark a moment',
  define: 'Save a task',
  'define-template': 'Save a template',
  'define-topic-handler': 'Save a handler',
  'delete tasks': 'Delete a task',
  'delete templates': 'Delete a template',
  'delete topic-handlers': 'Delete a handler',
  delete: 'Delete',
  enable: 'Enable a task',
  disable: 'Disable a task',
  reload: 'Reload a task',
  record: 'Record data',
  replay: 'Replay data',
  silence: 'Change a silence',
  ack: 'Acknowledge an alert',
  clear: 'Clear an alert',
  'send-again': 'Send again',
};

/** Empty for a command without a name. */
export function actionName(line: string): string {
  const [program, ...words] = line.replace(/ -url \S+| -skipVerify/g, '').split(' ');
  if (program === 'influx') return 'Change InfluxDB';
  if (program?.startsWith('curl') === true) return requestName(line);

  const [first = '', second = ''] = words;
  return ownOf(names, `${first} ${second}`) ?? ownOf(names, first) ?? '';
}

function requestName(line: string): string {
  if (line.includes('/v1/config/')) return 'Change a service';
  if (line.includes('/service-tests/')) return 'Test a service';
  return line.includes('/write') ? 'Write points' : 'Call the API';
}

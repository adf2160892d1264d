/** The properties that a script can call on `alert()`, with their help. */
import { field, method, variadicMethod } from '../../../../tick/evaluate/describe.ts';
import type { ObjectDefinition, PropertyDefinition, ScriptObject } from '../../../../tick/evaluate/describe.ts';
import { nodeDefinition } from '../../../graph/chain-node.ts';
import { durationField, intField, lambdaField, textField } from '../../../graph/own-field.ts';
import { floatValue } from '../../../graph/script-values.ts';
import type { AlertNode } from '../alert.ts';
import { delegated } from './delegate.ts';
import { handlerHelp, handlerMethods, type InlineHandler } from './inline-handlers.ts';

function flapThreshold(key: 'flapLow' | 'flapHigh'): PropertyDefinition<AlertNode> {
  return field(
    'float',
    (node, value) => (node[key] = value),
    (node) => floatValue(node[key]),
  );
}

const ownProperties: Readonly<Record<string, PropertyDefinition<AlertNode>>> = {
  category: textField('category'),
  topic: textField('topic'),
  id: textField('messageId'),
  message: textField('message'),
  details: textField('details'),
  info: lambdaField('info'),
  warn: lambdaField('warn'),
  crit: lambdaField('crit'),
  infoReset: lambdaField('infoReset'),
  warnReset: lambdaField('warnReset'),
  critReset: lambdaField('critReset'),
  flapping: method(['float', 'float'], (node, [low, high]) => {
    node.usesFlapping = true;
    node.flapLow = low;
    node.flapHigh = high;
    return node.data;
  }),
  history: intField('history'),
  flapLow: flapThreshold('flapLow'),
  flapHigh: flapThreshold('flapHigh'),
  levelTag: textField('levelTag'),
  levelField: textField('levelField'),
  messageField: textField('messageField'),
  durationField: textField('durationField'),
  idTag: textField('idTag'),
  idField: textField('idField'),
  all: method([], (node) => {
    node.isAll = true;
    return node.data;
  }),
  noRecoveries: method([], (node) => {
    node.hasNoRecoveries = true;
    return node.data;
  }),
  stateChangesOnly: variadicMethod([], 'duration', (node, _args, intervals) => {
    node.isStateChangesOnly = true;
    if (intervals.length === 1) node.stateChangesIntervalNs = intervals[0] ?? 0n;
    return node.data;
  }),
  stateChangesOnlyDuration: durationField('stateChangesIntervalNs'),
  inhibit: variadicMethod(['string'], 'string', (node, [category], equalTags) => {
    node.inhibits.push({ category, equalTags });
    return node.data;
  }),
  ...handlerMethods(() => embeddedInHandlers),
};

export const alertDefinition: ObjectDefinition<AlertNode> = nodeDefinition({
  goType: '*pipeline.AlertNode',
  help: {
    ...handlerHelp,
    category: ['A name for this kind of alert, which other alerts can inhibit.', ".category('network')"],
    topic: ['Publishes the events to this topic. All its handlers get them.', ".topic('cpu-alerts')"],
    id: [
      'What identifies an alert. Events with the same ID belong together.',
      `.id('{{ .TaskName }}:{{ index .Tags "host" }}')`,
    ],
    message: ['The alert message that people read.', ".message('{{ .ID }} is {{ .Level }}')"],
    details: ['A longer text, such as the body of an email. It may be HTML.', ".details('<b>{{ .ID }}</b>')"],
    info: ['The condition for the INFO level.', '.info(lambda: "idle" < 40)'],
    warn: ['The condition for the WARNING level.', '.warn(lambda: "idle" < 20)'],
    crit: ['The condition for the CRITICAL level.', '.crit(lambda: "idle" < 10)'],
    infoReset: ['The INFO level ends only when this is true.', '.infoReset(lambda: "idle" > 45)'],
    warnReset: ['The WARNING level ends only when this is true.', '.warnReset(lambda: "idle" > 25)'],
    critReset: ['The CRITICAL level ends only when this is true.', '.critReset(lambda: "idle" > 15)'],
    flapping: [
      'Sends nothing while the level changes too often. The values are fractions of history().',
      '.flapping(0.25, 0.5)',
    ],
    history: ['How many recent levels are checked for flapping.', '.history(21)'],
    flapLow: ['Below this fraction of changes, flapping has ended. Use flapping() instead.', '.flapLow(0.25)'],
    flapHigh: ['Above this fraction of changes, flapping begins. Use flapping() instead.', '.flapHigh(0.5)'],
    levelTag: ['Adds a tag with the level.', ".levelTag('level')"],
    levelField: ['Adds a field with the level.', ".levelField('level')"],
    messageField: ['Adds a field with the message.', ".messageField('message')"],
    durationField: ['Adds a field with how long the alert has lasted.', ".durationField('duration')"],
    idTag: ['Adds a tag with the ID.', ".idTag('alert')"],
    idField: ['Adds a field with the ID.', ".idField('alert')"],
    all: ['In a batch, all points must meet the condition, not just one.', '.all()'],
    noRecoveries: ['Sends nothing when the level becomes OK again.', '.noRecoveries()'],
    stateChangesOnly: [
      'Sends only when the level changes. With a duration, also repeats it that often.',
      '.stateChangesOnly()',
    ],
    stateChangesOnlyDuration: [
      'How often an unchanged level is repeated. Use stateChangesOnly() instead.',
      '.stateChangesOnlyDuration(10m)',
    ],
    inhibit: [
      'While this alert is not OK, alerts of that category with the same tags send nothing.',
      ".inhibit('disk', 'host')",
    ],
  },
  properties: ownProperties,
});

const alertOf = (self: AlertNodeData | InlineHandler): AlertNode => self.alert;
const dataOf = (self: AlertNodeData | InlineHandler): AlertNodeData => self.alert.data;

const embeddedInHandlers: ObjectDefinition = delegated(alertDefinition, alertOf, dataOf);

const alertDataDefinition: ObjectDefinition<AlertNodeData> = nodeDefinition({
  goType: '*pipeline.AlertNodeData',
  embeds: [embeddedInHandlers],
});

/**
 * What a property call such as `alert().id(…)` returns. As in Kapacitor 1.5.4, it is the same alert node under a
 * different type name.
 */
export class AlertNodeData implements ScriptObject {
  readonly definition = alertDataDefinition;
  readonly alert: AlertNode;

  constructor(alert: AlertNode) {
    this.alert = alert;
  }
}

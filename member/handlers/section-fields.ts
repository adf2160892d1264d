/** Fields that several alert services share. */
import { bool, needed, notEmpty, secret, text, webAddress, type Fields } from '../base/config/config-fields.ts';
import { single } from '../base/config/config-section.ts';

export const enabled = { enabled: bool('Lets tasks and topics send alerts to this service.') } as const;
export const global = {
  global: bool('Sends the alerts of every task here, even if its script does not name this service.', false, {
    tradeOff: {
      gain: 'No alert is forgotten.',
      price: 'With share-script-handlers off, every member that runs a task sends its own copy.',
    },
  }),
} as const;
export const globalWithState = {
  ...global,
  'state-changes-only': bool('With `global`: sends an alert only when its level changes.', false, {
    tradeOff: { gain: 'Far fewer messages.', price: 'Nobody is reminded of an ongoing problem.' },
  }),
} as const;

/** Fields for services that can be configured several times, once per workspace, such as Slack. */
export const workspace = {
  default: bool('Alerts that do not specify a workspace go to this one.'),
  workspace: text('A name of your choice. Scripts and handlers refer to it.'),
} as const;

/** As in Kapacitor 1.5.4, a service needs an address even while it is disabled. */
export const always = { check: notEmpty } as const;
export const alwaysUrl = { check: (value: string) => notEmpty(value) ?? webAddress(value) } as const;
export const urlWhenEnabled = { check: webAddress, ...needed } as const;

export const overridable = { overridable: true } as const;

/** The section of a service that is configured once, like `[smtp]`. Its first option is always `enabled`. */
export function serviceSection<F extends Fields>(fields: F) {
  return single({ ...enabled, ...fields }, overridable);
}

export const login = {
  username: text('The user that sends the alerts.'),
  password: secret('The password of that user.'),
} as const;

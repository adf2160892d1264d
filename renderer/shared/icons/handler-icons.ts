import {
  FileText,
  Group,
  Hash,
  Layers,
  Mail,
  MessageSquare,
  Send,
  Siren,
  Split,
  SquareTerminal,
  Webhook,
  type LucideIcon,
} from 'lucide-react';

const icons: Readonly<Record<string, LucideIcon>> = {
  aggregate: Layers,
  bigpanda: Siren,
  discord: MessageSquare,
  exec: SquareTerminal,
  group: Group,
  hipchat: MessageSquare,
  log: FileText,
  opsgenie: Siren,
  opsgenie2: Siren,
  pagerduty: Siren,
  pagerduty2: Siren,
  post: Webhook,
  publish: Split,
  pushover: MessageSquare,
  servicenow: Siren,
  slack: Hash,
  smtp: Mail,
  talk: MessageSquare,
  teams: MessageSquare,
  telegram: MessageSquare,
  victorops: Siren,
  zenoss: Siren,
};

/** The icon for a handler kind. Kinds that aren't listed in `icons` get a generic one. */
export function handlerIcon(kind: string): LucideIcon {
  return icons[kind] ?? Send;
}

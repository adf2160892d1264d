import {
  CircleDotDashed,
  ClockAlert,
  DatabaseZap,
  Hand,
  Hourglass,
  MailWarning,
  MailX,
  Scissors,
  Snowflake,
  Square,
  Timer,
  Unlink,
  Zap,
  type LucideIcon,
} from 'lucide-react';
import type { ActiveFault } from '../../../electron/contract/state.ts';

export const faultIcons: Readonly<Record<ActiveFault['kind'] | 'split', LucideIcon>> = {
  crash: Zap,
  freeze: Snowflake,
  stop: Square,
  clock: ClockAlert,
  'no-data': DatabaseZap,
  cut: Unlink,
  split: Scissors,
  delay: Timer,
  loss: CircleDotDashed,
  'inbox-down': MailX,
  'inbox-503': MailWarning,
  'inbox-429': Hand,
  'inbox-slow': Hourglass,
};

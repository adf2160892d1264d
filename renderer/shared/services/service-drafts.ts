/** What the user has typed for a service, such as Slack's address. It outlasts a change of screens, but is never written to disk. */
import { create } from 'zustand';

export type ServiceDrafts = Readonly<Record<string, string | null | undefined>>;

export const useServiceDrafts = create<Readonly<Record<string, ServiceDrafts | undefined>>>(() => ({}));

export const serviceDraftKey = (cluster: string, form: string, kind: string): string =>
  [cluster, form, kind].join('\n');

/** Forgets what was typed in one form, for all kinds of services. */
export function discardServiceDrafts(cluster: string, form: string): void {
  const prefix = serviceDraftKey(cluster, form, '');
  const others = Object.entries(useServiceDrafts.getState()).filter(([key]) => !key.startsWith(prefix));
  useServiceDrafts.setState(Object.fromEntries(others), true);
}

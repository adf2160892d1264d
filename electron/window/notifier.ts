/** Shows the system's notifications, and says so if the system does not show them. */
import { Notification } from 'electron';

const remedies: Partial<Record<NodeJS.Platform, string>> = {
  darwin: 'Allow them in System Settings, under Notifications. macOS shows them only for a signed app.',
  win32: 'Allow them in Settings, under System, Notifications.',
};
const linuxRemedy = 'Install libnotify, and check that your desktop runs a notification service.';

export class Notifier {
  /** Without a reference, a notification is garbage-collected and clicking it does nothing. */
  private readonly shown = new Set<Notification>();
  private readonly warn: (message: string, detail: string) => void;
  private hasWarned = false;

  /** `warn` is called for the first failure, and again only after a notification has worked in between. */
  constructor(warn: (message: string, detail: string) => void) {
    this.warn = warn;
  }

  show(text: { readonly title: string; readonly body: string }, onClick: () => void): void {
    const fail = (cause: string): void => {
      if (this.hasWarned) return;
      this.hasWarned = true;
      this.warn(
        'Notifications cannot be shown',
        `${cause}\n${remedies[process.platform] ?? linuxRemedy}\n\nYou missed this one:\n${text.title}\n${text.body}`,
      );
    };
    if (!Notification.isSupported()) return fail('This system does not offer notifications.');
    const notification = new Notification(text);
    this.shown.add(notification);
    notification.once('show', () => (this.hasWarned = false));
    notification.once('close', () => this.shown.delete(notification));
    notification.once('click', onClick);
    notification.once('failed', (_event, cause) => {
      this.shown.delete(notification);
      fail(cause);
    });
    notification.show();
  }
}

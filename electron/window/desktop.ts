/**
 * The desktop-only features around the page: the window, the menu, links, notifications, and the tray icon for labs
 * that run without a window.
 */
import { type BrowserWindow, dialog, Menu, nativeTheme, powerSaveBlocker } from 'electron';
import { join } from 'node:path';
import { errorText } from '../../member/base/errors/error-text.ts';
import { readAppLink, type Place } from '../contract/app-link.ts';
import { windowLink } from '../contract/bridge.ts';
import type { DesktopAction } from '../contract/desktop.ts';
import type { PageHost } from '../host/page-host.ts';
import { launchersFor, ownAppImage } from '../lab/processes/launchers.ts';
import type { Programs } from '../system/programs.ts';
import { newsText } from './alert-news.ts';
import { watchAlerts } from './alert-watch.ts';
import { commandFolder, hasCommands, installCommands, removeCommands } from './command-lines.ts';
import { DesktopPage } from './desktop-page.ts';
import type { DesktopSettings } from './desktop-settings.ts';
import { hostLinks } from './host-links.ts';
import { followVerdicts } from './lab-verdicts.ts';
import { leaveQuestion, stopQuestion, type Question } from './leave-question.ts';
import { openMainWindow, placementOf } from './main-window.ts';
import { menuTemplate } from './menu-template.ts';
import { showMessage, type Message } from './message-box.ts';
import { Notifier } from './notifier.ts';
import { TrayIcon } from './tray-icon.ts';

export interface DesktopOptions {
  readonly host: PageHost;
  readonly programs: Programs;
  readonly preload: string;
  /** The first window. It is opened before the host, so that the user sees something at once. */
  readonly window: BrowserWindow;
  readonly settings: DesktopSettings;
  /** Stops the labs and ends the app, without a question. */
  readonly end: () => void;
}

const mostRecentFolders = 10;

export class Desktop {
  private readonly options: DesktopOptions;
  private readonly page = new DesktopPage({
    onActions: (actions) => this.showMenu(actions),
    onFolder: (dir) => this.setRecentFolders([dir, ...this.options.settings.value.recentFolders]),
  });
  private readonly tray: TrayIcon;
  private readonly links: ReturnType<typeof hostLinks>;
  private readonly launchers: ReturnType<typeof launchersFor>;
  private readonly notifier = new Notifier((message, detail) => this.tell({ type: 'warning', message, detail }));
  private window: BrowserWindow | null = null;
  private actions: readonly DesktopAction[] = [];
  private hasCommandLines = false;
  private stopTray = (): void => undefined;
  private isAsking = false;
  private napBlocker: number | null = null;

  constructor(options: DesktopOptions) {
    const { host, programs } = options;
    this.options = options;
    this.links = hostLinks(host);
    this.launchers = launchersFor(['kapacitor', 'kapacitorctl', 'kapacitor-lab'], programs, ownAppImage());
    this.tray = new TrayIcon(join(programs.resources, 'icons/icon-32.png'), {
      open: () => this.show(),
      stop: (lab) => void this.confirm(stopQuestion(lab), () => void this.links.request(lab, 'lab.stop', null)),
      quit: () => this.quit(),
    });
    this.adopt(options.window);
    this.links.subscribe(windowLink, 'clusters', null, () => this.followLabs());
    watchAlerts(this.links, (cluster, alerts) => {
      const place = { cluster, alert: null, at: null, screen: 'firing', member: null };
      this.notifier.show(newsText(cluster, alerts), () => this.open(place));
    });
    void this.lookForCommands();
  }

  /** Opens the window, or brings it to the front. */
  show(): void {
    if (this.window !== null) {
      if (this.window.isMinimized()) this.window.restore();
      this.window.show();
      return;
    }
    const { preload, settings } = this.options;
    this.adopt(openMainWindow(preload, settings.value.placement));
  }

  private adopt(window: BrowserWindow): void {
    this.window = window;
    this.showTray([]);
    window.on('close', (event) => {
      event.preventDefault();
      this.close(window);
    });
    window.once('closed', () => {
      this.window = null;
      this.showMenu([]);
    });
  }

  openLink(text: string): void {
    const place = readAppLink(text);
    if (place.ok) return this.open(place.value);
    this.tell({ type: 'error', message: 'This link cannot be opened', detail: place.error });
  }

  /** Called when the last window has been closed. */
  closed(): void {
    const labs = this.labsInBackground();
    if (labs.length === 0) this.options.end();
    else this.showTray(labs);
  }

  /** Ends the app. Asks first if that would stop a lab or lose work. */
  quit(): void {
    const { host, end } = this.options;
    const stakes = { labs: host.runningLabs, rollouts: host.rollouts, unsaved: this.page.unsaved };
    void this.confirm(leaveQuestion('quit', stakes), end);
  }

  rememberWindow(): void {
    if (this.window !== null) this.options.settings.change({ placement: placementOf(this.window) });
  }

  private close(window: BrowserWindow): void {
    if (this.labsInBackground().length === 0) return this.quit();
    void this.confirm(leaveQuestion('close', { labs: [], rollouts: [], unsaved: this.page.unsaved }), () => {
      this.rememberWindow();
      window.destroy();
    });
  }

  /** Calls `goAhead` if the user agrees, or if there is no question. */
  private async confirm(question: Question | null, goAhead: () => void): Promise<void> {
    if (question === null) return goAhead();
    if (this.isAsking) return;
    // On macOS, a message without a window would block the running labs.
    if (process.platform === 'darwin') this.show();
    const { message, detail, yes } = question;
    const box = { title: 'Kapacitor Lab', message, detail, buttons: [yes, 'Cancel'], cancelId: 1, noLink: true };
    this.isAsking = true;
    const asked = this.window === null ? dialog.showMessageBox(box) : dialog.showMessageBox(this.window, box);
    const { response } = await asked.finally(() => (this.isAsking = false));
    if (response === 0) goAhead();
  }

  private setRecentFolders(folders: readonly string[]): void {
    this.options.settings.change({ recentFolders: [...new Set(folders)].slice(0, mostRecentFolders) });
    this.showMenu();
  }

  private open(place: Place): void {
    this.show();
    this.page.open(place);
  }

  private labsInBackground(): readonly string[] {
    const { host, settings } = this.options;
    return settings.value.runsInBackground ? host.runningLabs : [];
  }

  private showTray(labs: readonly string[]): void {
    this.stopTray();
    this.stopTray = followVerdicts(this.links, labs, (verdicts) => this.tray.show(verdicts));
  }

  /** If no window is open, the app quits when its last lab stops. */
  private followLabs(): void {
    this.preventNap();
    if (this.window === null) this.closed();
  }

  /** macOS slows a hidden app's timers. The lab's data would then come late, and a deadman would page. */
  private preventNap(): void {
    if (process.platform === 'darwin' && this.options.host.runningLabs.length > 0)
      this.napBlocker ??= powerSaveBlocker.start('prevent-app-suspension');
    else if (this.napBlocker !== null) {
      powerSaveBlocker.stop(this.napBlocker);
      this.napBlocker = null;
    }
  }

  /** Opens the window if there is none, because a message must belong to one. */
  tell(message: Message): void {
    this.show();
    if (this.window !== null) void showMessage(this.window, message);
  }

  private showMenu(actions = this.actions): void {
    this.actions = actions;
    const theme = (['system', 'light', 'dark'] as const).find((one) =>
      actions.some(({ id, isChosen }) => isChosen && id === `theme.${one}`),
    );
    if (theme !== undefined) this.followTheme(theme);
    const { settings } = this.options;
    const template = menuTemplate(
      {
        isMac: process.platform === 'darwin',
        actions,
        recentFolders: settings.value.recentFolders,
        runsInBackground: settings.value.runsInBackground,
        hasCommandLines: this.hasCommandLines,
      },
      {
        run: (id) => this.page.run(id),
        openFolder: (dir) => this.page.openFolder(dir),
        clearRecentFolders: () => this.setRecentFolders([]),
        runInBackground: (isOn) => settings.change({ runsInBackground: isOn }),
        installCommandLines: () => void this.changeCommands(installCommands),
        removeCommandLines: () => void this.changeCommands(removeCommands),
      },
    );
    Menu.setApplicationMenu(Menu.buildFromTemplate(template));
  }

  /** On Linux, the menu bar keeps the desktop's colours. So the dark theme hides it, and the page has a button instead. */
  private followTheme(theme: 'system' | 'light' | 'dark'): void {
    nativeTheme.themeSource = theme;
    const isHidden = process.platform === 'linux' && theme === 'dark';
    if (this.window === null || this.window.autoHideMenuBar === isHidden) return;
    this.window.autoHideMenuBar = isHidden;
    this.window.setMenuBarVisibility(!isHidden);
  }

  private async changeCommands(change: typeof installCommands | typeof removeCommands): Promise<void> {
    try {
      const message = await change(commandFolder(), this.launchers);
      if (message !== undefined) this.tell({ type: 'info', message });
    } catch (error) {
      this.tell({ type: 'error', message: 'The command-line tools were not changed', detail: errorText(error) });
    }
    await this.lookForCommands();
  }

  private async lookForCommands(): Promise<void> {
    this.hasCommandLines = await hasCommands(commandFolder(), this.launchers);
    this.showMenu();
  }
}

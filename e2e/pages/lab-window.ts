/** The app's UI for a running lab: the controls that surround the screens, and navigation between screens. */
import { expect, type Locator, type Page } from '@playwright/test';
import { Alerts } from './alerts.ts';
import { FirstStart } from './first-start.ts';
import { Data } from './data.ts';
import { Player } from './player.ts';
import { Tasks } from './tasks.ts';
import { Terminals } from './terminals.ts';
import { Topology } from './topology.ts';

export const screenNames = [
  'Topology',
  'Alerts',
  'Tasks',
  'Topics and handlers',
  'Data',
  'Configuration',
  'Scenarios',
  'Settings',
  'Troubleshooting',
] as const;
export type ScreenName = (typeof screenNames)[number];
export type DockTab = 'Timeline' | 'Inbox' | 'Terminals' | 'Logs' | 'Commands';

export class LabWindow {
  readonly page: Page;
  readonly home: string;
  readonly topology: Topology;
  readonly alerts: Alerts;
  readonly tasks: Tasks;
  readonly data: Data;
  readonly terminals: Terminals;
  readonly player: Player;
  readonly story: Locator;
  readonly ownFaults: Locator;
  readonly sidebar: Locator;
  readonly commands: Locator;

  constructor(page: Page, home: string) {
    this.page = page;
    this.home = home;
    this.topology = new Topology(page);
    this.alerts = new Alerts(page);
    this.tasks = new Tasks(page);
    this.data = new Data(page);
    this.terminals = new Terminals(page);
    this.player = new Player(page);
    this.ownFaults = page.getByRole('note', { name: 'What you have done' });
    this.story = page.getByRole('status', { name: 'What is happening' });
    this.sidebar = page.getByRole('navigation', { name: 'Main' });
    this.commands = page.getByRole('list', { name: 'Commands' });
  }

  /**
   * Resets the app to its initial state: the Topology screen shows its faults and the timeline, the cluster is
   * selected, and no fault is active.
   */
  async beCalm(): Promise<void> {
    await this.goTo('Topology');
    await this.openDock('Timeline');
    const open = this.page.getByRole('button', { name: 'Faults', exact: true });
    if (await open.isVisible()) await open.click();
    await this.topology.show('Faults');
    await this.topology.map.focus();
    await this.page.keyboard.press('Escape');
    await expect(this.page.getByRole('button', { name: 'Heal all faults' })).toBeHidden();
    for (const member of ['kapacitor-1', 'kapacitor-2', 'kapacitor-3']) {
      await expect(this.memberLink(member)).toHaveAccessibleName(`${member}, alive`, { timeout: 30_000 });
    }
    await this.closeNotes();
  }

  async goTo(screen: ScreenName): Promise<void> {
    await this.sidebar.getByRole('link', { name: screen, exact: true }).click();
    await expect(this.page.getByRole('main', { name: screen, exact: true })).toBeVisible();
    // A screen reopens with the view that was last shown.
    if (screen === 'Alerts') await this.page.getByRole('tab', { name: 'History' }).click();
    if (screen === 'Tasks') await this.tasks.showList();
  }

  async openDock(tab: DockTab): Promise<void> {
    await this.page.getByRole('region', { name: 'Dock' }).getByRole('tab', { name: tab, exact: true }).click();
    await expect(this.page.getByRole('tabpanel', { name: tab })).toBeVisible();
  }

  async maximiseDock(): Promise<void> {
    await this.page.getByRole('button', { name: 'Maximise dock' }).click();
  }

  async restoreDock(): Promise<void> {
    await this.page.getByRole('button', { name: 'Restore dock' }).click();
  }

  /** Locates the link to a member. Its accessible name includes the member's status. */
  memberLink(name: string): Locator {
    return this.sidebar.getByRole('link', { name: new RegExp(`^${name}, `) });
  }

  /** Locates a success or failure toast at the bottom of the app. */
  note(text: string | RegExp): Locator {
    return this.page
      .getByRole('region', { name: /^Notifications/ })
      .getByRole('listitem')
      .filter({ hasText: text });
  }

  async closeNotes(): Promise<void> {
    const close = this.page.getByRole('button', { name: 'Close notification' });
    while ((await close.count()) > 0)
      await close
        .first()
        .click({ timeout: 1000 })
        .catch(() => undefined);
  }

  /** Types into the palette and runs the first entry. */
  async runFromPalette(words: string, title: string): Promise<void> {
    await this.page.getByRole('button', { name: 'Command palette' }).click();
    const dialog = this.page.getByRole('dialog', { name: 'Command palette' });
    await dialog.getByRole('combobox').fill(words);
    await dialog.getByRole('option', { name: title }).click();
    await expect(dialog).toBeHidden();
  }

  /** Resolves once the lab has stopped. */
  async stopLab(): Promise<void> {
    await this.runFromPalette('Stop lab', 'Stop lab');
    await this.page
      .getByRole('dialog', { name: /^Stop / })
      .getByRole('button', { name: 'Stop lab' })
      .click();
    await expect(new FirstStart(this.page).start).toBeVisible({ timeout: 30_000 });
  }

  /**
   * Starts recording every sentence that appears, however briefly, in the "What is happening" status line (`story`).
   */
  async keepStory(): Promise<void> {
    await this.story.evaluate((element) => {
      const kept: [string, number][] = [];
      const keep = (): void => {
        const said = element.textContent ?? '';
        if (kept.at(-1)?.[0] !== said) kept.push([said, Date.now()]);
      };
      keep();
      Object.assign(window, { keptStory: kept });
      new MutationObserver(keep).observe(element, {
        subtree: true,
        childList: true,
        characterData: true,
      });
    });
  }

  /**
   * Each sentence that the status line has shown since `keepStory` was called, with the wall-clock time at which it
   * appeared.
   */
  private keptStory(): Promise<readonly (readonly [string, number])[]> {
    return this.page.evaluate(() => {
      const kept: unknown = Reflect.get(window, 'keptStory');
      return Array.isArray(kept) ? kept.map(([said, at]) => [String(said), Number(at)] as const) : [];
    });
  }

  /**
   * Returns the wall-clock time (ms) at which the status line showed a matching sentence. Ignores sentences shown
   * before `since`.
   */
  async saidAt(sentence: RegExp, since: number, limitMs: number): Promise<number> {
    const said = async () => (await this.keptStory()).filter(([, at]) => at >= since);
    await expect
      .poll(async () => (await said()).map(([text]) => text), { timeout: limitMs })
      .toContainEqual(expect.stringMatching(sentence));
    return (await said()).find(([text]) => sentence.test(text))?.[1] ?? 0;
  }

  /** Waits for the status line to show a matching sentence. Any sentence shown since the call to `keepStory` counts. */
  async expectStory(sentence: RegExp, limitMs: number): Promise<void> {
    await expect
      .poll(async () => (await this.keptStory()).filter(([said]) => sentence.test(said)).length, {
        message: `a sentence like ${sentence}`,
        timeout: limitMs,
      })
      .toBeGreaterThan(0);
  }
}

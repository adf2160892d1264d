/** The map with its members, links and menus, and the inspector beside it. */
import { expect, type Locator, type Page } from '@playwright/test';

type MemberAct = 'Crash' | 'Freeze' | 'Stop' | 'Isolate' | 'Start' | 'Thaw' | 'Heal this' | 'Remove from cluster';

export class Topology {
  readonly page: Page;
  readonly map: Locator;
  readonly inspector: Locator;
  readonly beliefs: Locator;

  constructor(page: Page) {
    this.page = page;
    this.map = page.getByRole('application', { name: 'Cluster map' });
    this.inspector = page.getByRole('complementary', { name: 'Inspector' });
    this.beliefs = this.inspector.getByRole('table', { name: 'Who believes what' });
  }

  /** Locates a member on the map. Its accessible name includes the member's status. */
  member(name: string): Locator {
    return this.map.getByRole('button', { name: new RegExp(`^${name}, `) });
  }

  link(a: string, b: string): Locator {
    return this.map.getByRole('button', { name: new RegExp(`^Link ${a} to ${b}, `) });
  }

  /** Opens the member's menu on the map and waits for the menu's animation to finish. */
  async openMenu(name: string): Promise<Locator> {
    await this.member(name).click({ button: 'right' });
    const menu = this.page.getByRole('menu', { name: `Faults for ${name}` });
    await menu.evaluate((element) => Promise.all(element.getAnimations().map(({ finished }) => finished)));
    return menu;
  }

  /** Runs an action from the member's menu on the map. */
  async act(name: string, act: MemberAct): Promise<void> {
    const menu = await this.openMenu(name);
    await menu.getByRole('menuitem', { name: act, exact: true }).click();
  }

  /** Runs an action from the link's menu, opened with the keyboard. */
  async actOnLink(a: string, b: string, act: string): Promise<void> {
    await this.link(a, b).focus();
    await this.page.keyboard.press('f');
    await this.page
      .getByRole('menu', { name: `Faults for the link between ${a} and ${b}` })
      .getByRole('menuitem', { name: act, exact: true })
      .click();
  }

  /** Returns the status of each member as seen by `observer`, in member order. */
  async believedBy(observer: string): Promise<readonly string[]> {
    const row = this.beliefs.getByRole('row').filter({ has: this.page.getByRole('rowheader', { name: observer }) });
    return row.getByRole('cell').allTextContents();
  }

  async expectBelief(observer: string, statuses: readonly string[], limitMs = 30_000): Promise<void> {
    await expect.poll(() => this.believedBy(observer), { timeout: limitMs }).toEqual(statuses);
  }
}

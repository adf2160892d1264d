/** The map with its members and links, and the inspector beside it. */
import { expect, type Locator, type Page } from '@playwright/test';

type MemberFault = 'Crash' | 'Freeze' | 'Stop' | 'No data' | 'Wrong clock' | 'Network partition';

/** Waits until the lab has answered, and the switch is in this position. */
export async function settled(toggle: Locator, isOn: boolean): Promise<void> {
  await expect(toggle).toBeChecked({ checked: isOn });
  await expect(toggle).not.toHaveAttribute('aria-busy', { timeout: 90_000 });
}

export class Topology {
  readonly page: Page;
  readonly map: Locator;
  readonly inspector: Locator;
  readonly beliefs: Locator;
  readonly inboxFaults: Locator;

  constructor(page: Page) {
    this.page = page;
    this.map = page.getByRole('application', { name: 'Cluster map' });
    this.inspector = page.getByRole('complementary', { name: 'Inspector' });
    this.inboxFaults = page.getByRole('group', { name: 'Faults for the inbox' });
    this.beliefs = this.inspector.getByRole('table', { name: 'Who believes what' });
  }

  /** Locates a member on the map. Its accessible name includes the member's status. */
  member(name: string): Locator {
    return this.map.getByRole('button', { name: new RegExp(`^${name}, `) });
  }

  link(a: string, b: string): Locator {
    return this.map.getByRole('button', { name: new RegExp(`^Link ${a} to ${b}, `) });
  }

  async show(tab: 'Faults' | 'Details'): Promise<void> {
    await this.inspector.getByRole('tab', { name: tab }).click();
  }

  /** Opens a member's switches with a right click. */
  async faultsOf(name: string): Promise<Locator> {
    await this.member(name).click({ button: 'right' });
    return this.page.getByRole('group', { name: `Faults for ${name}` });
  }

  /** Opens a link's switches with the keyboard. */
  async faultsOfLink(a: string, b: string): Promise<Locator> {
    await this.link(a, b).press('f');
    return this.page.getByRole('group', { name: `Faults for the link between ${a} and ${b}` });
  }

  async flip(name: string, fault: MemberFault): Promise<void> {
    await expect(await this.faultsOf(name)).toBeVisible();
    const toggle = this.inspector.getByRole('switch', { name: fault });
    const wasOn = await toggle.isChecked();
    await toggle.click();
    await settled(toggle, !wasOn);
  }

  async cut(a: string, b: string): Promise<void> {
    const toggle = (await this.faultsOfLink(a, b)).getByRole('switch', { name: 'Cut' });
    await toggle.click();
    await settled(toggle, true);
  }

  /** Opens the dialog that asks whether to remove the member. */
  async askToRemove(name: string): Promise<void> {
    await this.member(name).press('Enter');
    await this.inspector.getByRole('button', { name: 'Remove from cluster' }).click();
  }

  /** Returns the status of each member as seen by `observer`, in member order. */
  async believedBy(observer: string): Promise<readonly string[]> {
    if (await this.beliefs.isHidden()) await this.show('Details');
    const row = this.beliefs.getByRole('row').filter({ has: this.page.getByRole('rowheader', { name: observer }) });
    return row.getByRole('cell').allTextContents();
  }

  async expectBelief(observer: string, statuses: readonly string[], limitMs = 30_000): Promise<void> {
    await expect.poll(() => this.believedBy(observer), { timeout: limitMs }).toEqual(statuses);
  }
}

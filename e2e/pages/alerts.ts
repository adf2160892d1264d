/** A lab's History, and the trace of the chosen entry. */
import { expect, type Locator, type Page } from '@playwright/test';

export class Alerts {
  readonly page: Page;
  readonly list: Locator;
  readonly detail: Locator;
  readonly outcome: Locator;
  readonly table: Locator;

  constructor(page: Page) {
    this.page = page;
    this.list = page.getByRole('grid', { name: 'History' });
    this.detail = page.getByRole('region', { name: 'Trace' });
    this.outcome = this.detail.getByRole('status', { name: 'What happened to this alert' });
    this.table = this.detail.getByRole('table', { name: 'What each member did' });
  }

  /** Events with this level and ID, newest first. */
  events(level: string, event: string): Locator {
    return this.list.getByRole('row').filter({ hasText: `${level} ${event} ` });
  }

  async choose(level: string, event: string): Promise<Locator> {
    const option = this.events(level, event).first();
    // A new event moves the rows, so a click may land on a neighbour.
    await expect(async () => {
      // New rows wait while the pointer is over the list.
      await this.page.mouse.move(0, 0);
      await option.click({ timeout: 30_000 });
      await expect(option).toHaveAttribute('aria-selected', 'true', { timeout: 2_000 });
    }).toPass({ timeout: 60_000 });
    await this.page.mouse.move(0, 0);
    return option;
  }

  picture(event: string): Locator {
    return this.detail.getByRole('img', { name: `Life of the alert ${event}` });
  }

  /** Returns the cells of each table row: time since the event, member, role, action, and outcome. */
  rows(): Promise<readonly (readonly string[])[]> {
    return this.table.evaluate((table) =>
      Array.from(table.querySelectorAll('tbody tr'), (row) =>
        Array.from(row.querySelectorAll('td'), ({ textContent }) => textContent),
      ),
    );
  }
}

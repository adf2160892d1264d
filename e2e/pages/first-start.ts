/** Home, with the lab that it offers to start, and then that lab's startup steps. */
import { expect, type Locator, type Page } from '@playwright/test';

export class FirstStart {
  readonly page: Page;
  readonly plan: Locator;
  readonly start: Locator;
  readonly steps: Locator;
  readonly topology: Locator;

  constructor(page: Page) {
    this.page = page;
    this.plan = page
      .getByRole('main', { name: 'Home' })
      .getByRole('paragraph')
      .filter({ hasText: /, \d+ members?$/ });
    this.start = page.getByRole('button', { name: 'Start lab', exact: true });
    this.steps = page.getByRole('list', { name: 'Startup steps' });
    this.topology = page.getByRole('main', { name: 'Topology' });
  }

  /**
   * Clicks Cancel from inside the page as soon as the button appears. Startup is so fast that a click from the test
   * could come too late.
   */
  async startAndCancel(): Promise<void> {
    await this.page.evaluate(() => {
      const cancel = (): HTMLButtonElement | undefined =>
        [...document.querySelectorAll('button')].find(({ textContent }) => textContent?.trim() === 'Cancel');
      const observer = new MutationObserver(() => {
        const button = cancel();
        if (button === undefined) return;
        observer.disconnect();
        button.click();
      });
      observer.observe(document.body, { subtree: true, childList: true });
    });
    await this.start.click();
    await expect(this.page.getByRole('button', { name: 'Cancel' })).toBeHidden();
  }

  async startLab(): Promise<void> {
    await this.start.click();
    await expect(this.topology).toBeVisible({ timeout: 30_000 });
  }
}

/** The screen Data. */
import type { Locator, Page } from '@playwright/test';

export class Data {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** Opens a source from the page's menu. */
  async add(source: 'Write points' | 'InfluxDB'): Promise<void> {
    await this.page.getByRole('link', { name: 'Data', exact: true }).click();
    await this.page.getByRole('button', { name: 'Add data' }).click();
    await this.page.getByRole('menuitem', { name: source }).click();
  }

  host(name: string): Locator {
    return this.page.getByRole('listitem', { name: new RegExp(`^${name}, `) });
  }

  async expand(host: string): Promise<void> {
    await this.page.getByRole('button', { name: host, exact: true }).click();
  }

  /** Runs an item of a host's menu. */
  async choose(host: string, item: string): Promise<void> {
    await this.page.getByRole('button', { name: `Data of ${host}` }).click();
    await this.page.getByRole('menuitem', { name: item, exact: true }).click();
  }
}

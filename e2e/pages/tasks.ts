/** The members' tasks: list, script editor and pipeline. */
import { expect, type Locator, type Page } from '@playwright/test';

export class Tasks {
  readonly page: Page;
  readonly list: Locator;
  readonly pipeline: Locator;
  /** The error message under the offending line. */
  readonly problem: Locator;
  readonly underlined: Locator;

  constructor(page: Page) {
    this.page = page;
    this.list = page.getByRole('listbox', { name: 'Task list' });
    this.pipeline = page.getByRole('complementary', { name: 'Pipeline' });
    this.problem = page.locator('.cm-problem');
    this.underlined = page.locator('.cm-lintRange-error');
  }

  /** Goes there from any view of the screen Tasks. */
  async showList(width: 'narrow' | 'table'): Promise<void> {
    const back = this.page.getByRole('button', { name: 'Back to the script' });
    await back.or(this.page.getByRole('tab', { name: 'Scripts' })).click();
    const toggle = this.page.getByRole('button', { name: 'Table', exact: true });
    // The form for a new task hides the list.
    await expect(toggle.or(this.page.getByRole('textbox', { name: /^(Task|Template) name$/ }))).toBeVisible();
    if ((await toggle.isVisible()) && (await toggle.getAttribute('aria-pressed')) !== String(width === 'table'))
      await toggle.click();
  }

  /** Saves the rule whose page is open, and goes back to the list. */
  async saveRule(): Promise<void> {
    await this.page.getByRole('button', { name: 'Save', exact: true }).click();
    await expect(this.page.getByText('saved', { exact: true })).toBeVisible();
    await this.page.getByRole('button', { name: 'Back to Tasks' }).click();
  }

  /** From the script that is open. */
  async openRecordings(): Promise<void> {
    await this.page.getByRole('radio', { name: 'Recording', exact: true }).click();
    await this.page.getByRole('button', { name: 'Record and compare' }).click();
  }

  task(id: string): Locator {
    return this.list.getByRole('option', { name: new RegExp(`^${id}, `) });
  }

  async choose(id: string): Promise<void> {
    await this.task(id).click();
    await expect(this.editor(id)).toBeVisible();
  }

  editor(id: string): Locator {
    return this.page.getByRole('textbox', { name: `TICKscript of ${id}` });
  }

  /** Replaces the script. */
  async write(id: string, script: string): Promise<void> {
    await this.editor(id).click();
    await this.page.keyboard.press('ControlOrMeta+a');
    await this.page.keyboard.insertText(script);
  }

  async run(id: string, action: 'Enable' | 'Disable' | 'Reload' | 'Delete'): Promise<void> {
    await this.page.getByRole('button', { name: `Actions for ${id}` }).click();
    await this.page.getByRole('menuitem', { name: action }).click();
  }

  /** `title` is the name of a node, such as `from` or `alert`. */
  node(title: string): Locator {
    return this.pipeline.getByRole('button', { name: `${title} node` });
  }
}

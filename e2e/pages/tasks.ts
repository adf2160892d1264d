/** The members' tasks: list, script editor and view. */
import { expect, type Locator, type Page } from '@playwright/test';

export class Tasks {
  readonly page: Page;
  readonly list: Locator;
  readonly status: Locator;
  readonly save: Locator;
  readonly discard: Locator;
  readonly view: Locator;
  readonly headline: Locator;
  /** The error message under the offending line. */
  readonly problem: Locator;
  readonly underlined: Locator;

  constructor(page: Page) {
    this.page = page;
    this.list = page.getByRole('grid', { name: 'Task health' });
    this.status = page.getByRole('group', { name: 'Status', exact: true });
    this.save = page.getByRole('main').getByRole('button', { name: 'Save', exact: true });
    this.discard = page.getByRole('main').getByRole('button', { name: 'Discard', exact: true });
    this.view = page.getByRole('region', { name: 'What the rule sees' });
    this.headline = this.view.getByRole('status', { name: 'What it sees' });
    this.problem = page.locator('.cm-problem');
    this.underlined = page.locator('.cm-lintRange-error');
  }

  /** Goes there from any view of the screen Tasks. */
  async showList(): Promise<void> {
    await this.page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Tasks' }).click();
    await expect(this.page.getByRole('heading', { name: 'Tasks', level: 1 })).toBeVisible();
  }

  /** Opens *New rule* from the list, and chooses what the rule starts from. */
  async startRule(name: string): Promise<void> {
    await this.page.getByRole('button', { name: 'New rule' }).first().click();
    const dialog = this.page.getByRole('dialog', { name: 'New rule' });
    await dialog.getByRole('searchbox').fill(name);
    await dialog.getByRole('button', { name: new RegExp(`^${name}( |$)| ${name}$`) }).click();
  }

  /** Saves the new rule whose page is open, and goes back to the list. */
  async saveRule(): Promise<void> {
    await this.save.click();
    await expect(this.status).toBeVisible();
    await this.page.getByRole('button', { name: 'Back to Tasks' }).click();
  }

  async show(tab: 'Form' | 'Script' | 'Groups' | 'Events' | 'Steps'): Promise<void> {
    await this.page.getByRole('tab', { name: new RegExp(`^${tab}\\b`) }).click();
  }

  async tryOn(data: 'Last 5 minutes' | 'Last hour' | 'Pasted lines' | 'Recordings'): Promise<void> {
    await this.page.getByRole('button', { name: /^Data: / }).click();
    await this.page.getByRole('menuitem', { name: data }).click();
  }

  /** From the rule that is open. */
  async openRecordings(): Promise<void> {
    await this.tryOn('Recordings');
  }

  task(id: string): Locator {
    return this.list.getByRole('row', { name: new RegExp(`^${id} `) });
  }

  /** Opens a task's script from the list. */
  async choose(id: string): Promise<void> {
    await this.task(id).click();
    await this.show('Script');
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

  async run(id: string, action: 'Enable' | 'Disable' | 'Reload' | 'Databases' | 'Delete'): Promise<void> {
    await this.page.getByRole('button', { name: `Actions for ${id}` }).click();
    await this.page.getByRole('menuitem', { name: action }).click();
  }

  /** `title` is the name of a node, such as `from` or `alert`. */
  step(title: string): Locator {
    return this.view.getByRole('list', { name: 'Steps' }).getByRole('button', { name: new RegExp(`^${title} `) });
  }
}

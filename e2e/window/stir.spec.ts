/** Stirs a lab in the real window, and compares everything that it shows with the members' own answers and the inbox. */
import type { Page } from '@playwright/test';
import type { AppHost } from '../fixtures/app-host.ts';
import type { Statement } from '../fixtures/false-statements.ts';
import { labFolder } from '../fixtures/running-lab.ts';
import { watchStir, type StirWatch } from '../fixtures/watched-stir.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { LabWindow } from '../pages/lab-window.ts';

/** Starts noting the sentence, the map and the counts. Returns a function that gives what was noted. */
async function noteStatements(page: Page): Promise<() => Promise<Statement[]>> {
  const noted = await page.evaluateHandle(() => {
    const statements: Statement[] = [];
    const textOf = (element: Element): string =>
      Array.from(element.childNodes, (node) => (node instanceof Element ? textOf(node) : node.textContent)).join(' ');
    // A button may follow the sentence, and its label states nothing.
    const sentenceOf = (story: Element): string => {
      const label = Array.from(story.querySelectorAll('button, a'), (button) => button.textContent).join('');
      const text = story.textContent;
      return text.endsWith(label) ? text.slice(0, text.length - label.length) : text;
    };
    const each = (selector: string, read: (element: Element) => string): string[] =>
      Array.from(document.querySelectorAll(selector), read);
    setInterval(() => {
      const texts = [
        ...each('[aria-label="What is happening"]', sentenceOf),
        ...each('[data-member][aria-label]', (ring) => ring.ariaLabel),
        ...each('[aria-label^="Side of"]', (side) => `${side.ariaLabel}: ${textOf(side)}`),
        ...each('[data-inbox]', textOf),
        ...each('dl.grid-cols-4', textOf),
      ];
      statements.push(...texts.map((text) => ({ at: Date.now(), text })));
    }, 250);
    return statements;
  });
  return () => noted.jsonValue();
}

/** Resolves when the verdict is shown, with a function that judges the run. */
async function stir({ page, home }: AppHost, seed: number, members: number): Promise<() => Promise<void>> {
  await page.getByRole('button', { name: 'Options' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill(`seed-${seed}`);
  await page.getByRole('combobox', { name: 'Members' }).selectOption(String(members));
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByText(`seed-${seed}, ${members} members`)).toBeVisible();
  await page.getByRole('button', { name: 'Start lab' }).click();
  const lab = new LabWindow(page, home);
  await expect(lab.story).toContainText('members agree', { timeout: 90_000 });
  expect(labFolder(home)).toMatch(new RegExp(`seed-${seed}$`));

  await lab.topology.show('Details');
  await lab.goTo('Scenarios');
  const watch = await watchStir(labFolder(home));
  const noted = await noteStatements(page);
  await page.getByRole('textbox', { name: 'Seed' }).fill(String(seed));
  await page.getByRole('button', { name: 'Run chaos test' }).click();
  const verdict = page.getByRole('region', { name: 'Chaos test' }).getByRole('status');
  await expect(verdict).toBeVisible({ timeout: 220_000 });
  const shown = await noted();
  await expect(verdict).toContainText('Good verdict');
  return () => judge(watch, shown);
}

async function judge(watch: StirWatch, shown: readonly Statement[]): Promise<void> {
  const { untrue } = await watch.end(shown);
  expect(untrue).toEqual([]);
  for (const beginning of ['Alerts are getting through', 'kapacitor-1, ', 'Inbox', 'events'])
    expect(
      shown.some(({ text }) => text.trim().startsWith(beginning)),
      `a text that begins with ${beginning}`,
    ).toBe(true);
}

// The two labs mostly wait, so they run side by side.
test('two stirs have a good verdict, and the window says nothing false', async ({ fresh }) => {
  const [small, large] = [await fresh(), await fresh()];
  const judges = await Promise.all([stir(small, 3, 3), stir(large, 4, 5)]);
  // Judging blocks this process for seconds, so it must not begin while the other lab is still being watched.
  await Promise.all(judges.map((each) => each()));
});

import { act, cleanup, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { openManual, session } from '../../shared/app/session.ts';
import { chapters, pages } from './manual-pages.ts';
import { Manual } from './manual.tsx';

afterEach(() => {
  cleanup();
  session.setState({ manualPlace: null });
});

async function open(page: string): Promise<HTMLElement> {
  render(<Manual />);
  act(() => openManual(page));
  return screen.findByRole('article', {}, { timeout: 60_000 });
}

test('the contents list every page once', () => {
  const listed = Object.values(chapters).flat();
  expect(listed.map(({ path }) => path).toSorted()).toEqual(pages.map(({ path }) => path).toSorted());
});

test('the contents follow the groups and the order of the index', () => {
  expect(Object.keys(chapters).slice(0, 3)).toEqual(['Contents', 'Start', "Developer's path"]);

  const titles = chapters["Developer's path"].map(({ title }) => title);
  expect(titles.slice(1, 5)).toEqual(['Write a rule', 'Sending alerts', 'Testing rules', 'Deploy from git']);
});

test('a link opens its page, and Back returns', async () => {
  const article = await open('reference/commands.md');
  expect(article.textContent).not.toContain('<!--');
  await userEvent.click(within(article).getByText("environment's file"));
  expect(session.getState().manualPlace).toBe('resources/docs/reference/project-files.md#environments');
  expect(article.querySelector('h3')?.textContent).toBe('Project files');
  await userEvent.click(screen.getByLabelText('Back'));
  expect(article.querySelector('h3')?.textContent).toBe('Commands');
});

test('a page shows its pictures with their descriptions, but not the animation', async () => {
  const article = await open('guides/first-steps.md');
  await userEvent.click(within(screen.getByLabelText('Pages')).getByText('Kapacitor Lab'));
  const pictures = within(article).getAllByRole('img');
  expect(pictures.map((picture) => /\w+\.webp/.exec(picture.src)?.[0])).toEqual(['topology.webp', 'rule.webp']);
  expect(pictures[0].alt).toContain('The topology view');
});

test('the search lists a matching heading first, and opens it', async () => {
  const article = await open('reference/sizing.md');
  await userEvent.type(screen.getByLabelText('Search the manual'), 'stateDuration');
  await userEvent.click(screen.getByLabelText('Pages').querySelectorAll('[data-place]')[0]);
  expect(session.getState().manualPlace).toBe('resources/docs/reference/nodes.md#stateduration');
  expect(article.querySelector('[data-anchor="stateduration"]')?.textContent).toContain('|stateDuration(condition)');
});

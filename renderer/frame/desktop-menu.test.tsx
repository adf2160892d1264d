/** Tests the page inside the desktop app: the menu, and navigation from links and notifications. */
import { act, fireEvent, screen } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import type { Place } from '../../electron/contract/app-link.ts';
import type { Desktop, DesktopAction } from '../../electron/contract/desktop.ts';
import { filmLine } from '../../electron/contract/film.ts';
import { present } from '../../member/base/errors/assert.ts';
import { renderLab, type RenderedLab } from '../testing/render-lab.tsx';
import { session } from '../shared/app/session.ts';
import { FilmReader } from '../state/replay/film-file.ts';
import { followPlaces } from './open-place.ts';

let actions: readonly DesktopAction[] = [];
let run: (id: string) => void = () => undefined;
let open: (place: Place) => void = () => undefined;
const desktop: Desktop = {
  showActions: (shown, runOne) => ([actions, run] = [shown, runOne]),
  onOpen: (openOne) => (open = openOne),
  onRecentFolder: vi.fn(),
  addRecentFolder: vi.fn(),
  chooseFolder: vi.fn(),
  saveFile: vi.fn(),
  setUnsaved: vi.fn(),
  setFullScreen: vi.fn(),
  showTerminalMenu: vi.fn(),
};
const titled = (title: string): DesktopAction | undefined => actions.find((action) => action.title === title);
const choose = (title: string): void => act(() => run(titled(title)?.id ?? ''));
const place = (part: Partial<Place>): Place => ({
  cluster: 'triangle-mon',
  at: null,
  screen: null,
  alert: null,
  member: null,
  ...part,
});

async function inDesktop(): Promise<RenderedLab> {
  vi.stubGlobal('desktop', desktop);
  const rendered = await renderLab('topology');
  followPlaces(desktop, rendered.tabs);
  return rendered;
}

/** Opens a film of the lab in a tab of its own. */
function showFilm({ tabs, host }: RenderedLab): void {
  const reader = new FilmReader();
  reader.take(filmLine({ kind: 'film', format: 1, name: 'triangle-mon', moment: null }));
  reader.take(filmLine({ at: Date.now(), kind: 'state', state: host.cluster.state }));
  const opened = reader.end();
  if (!opened.ok) throw new Error(opened.error);
  act(() => tabs.showFilm(opened.value));
}

beforeEach(() => {
  actions = [];
});

test('the menu follows the lab, and has no entries for members or hosts', async () => {
  const { pass, host, links } = await inDesktop();
  expect(titled('Command palette')?.keys).toBe('Ctrl K');
  expect(titled('Heal all faults')).toBeUndefined();
  await links.request('triangle-mon', 'member.crash', { name: 'kapacitor-2' });
  await pass(1_100);
  expect(host.cluster.member('kapacitor-2').process).toBe('crashed');
  expect(titled('Heal all faults')?.keys).toBe('Ctrl Shift H');
  expect(actions.filter(({ title }) => /kapacitor-\d|web-\d/.test(title))).toEqual([]);
});

test('the keys that the menu shows do the same as its entries', async () => {
  const { user, pass, asked, links } = await inDesktop();
  const fresh = session.getState();
  const effectOf = async (title: string, change: () => Promise<void> | void): Promise<object> => {
    act(() => session.setState(fresh, true));
    if (title.includes('fault')) await links.request('triangle-mon', 'member.freeze', { name: 'kapacitor-2' });
    await pass(1_100);
    const before = asked().length;
    await change();
    await pass(100);
    const { screen: shown, panes, isPresenting, isPaletteOpen, isKeyTableOpen } = session.getState();
    return {
      asked: asked()
        .slice(before)
        .filter((name) => name !== 'api.read' && name !== 'connections.account'),
      shown,
      panes,
      isPresenting,
      isPaletteOpen,
      isKeyTableOpen,
    };
  };
  const typed: Readonly<Record<string, string>> = { Ctrl: '{Control>}', Shift: '{Shift>}' };
  for (const title of [
    'Undo last fault',
    'Heal all faults',
    'Alerts',
    'Toggle dock',
    'Toggle inspector',
    'Presenter mode',
    'Command palette',
    'Keyboard shortcuts',
  ]) {
    const byMenu = await effectOf(title, () => choose(title));
    const byKeys = await effectOf(title, () => {
      const { keys } = present(titled(title), `the menu lacks ${title}`);
      const pressed = present(keys, `${title} has no keys`).split(' ');
      const text = pressed.map((key) => typed[key] ?? key.toLowerCase()).join('');
      return user.keyboard(`${text}{/Shift}{/Control}`);
    });
    expect({ title, ...byKeys }).toEqual({ title, ...byMenu });
  }
});

test('a link shows a member, a screen or an alert, and asks the lab for no change', async () => {
  const { host, pass, asked } = await inDesktop();
  const before = asked().length;
  act(() => open(place({ screen: 'tasks' })));
  expect(session.getState().screen).toBe('tasks');
  act(() => open(place({ alert: host.cluster.state.alerts[0]?.key ?? 'a' })));
  expect(screen.getByRole('main', { name: 'Alerts' })).toBeTruthy();
  act(() => open(place({ screen: 'topology', member: 'kapacitor-3' })));
  expect(session.getState().selection).toEqual({ kind: 'member', name: 'kapacitor-3' });
  await pass(100);
  expect(
    asked()
      .slice(before)
      .filter((name) => !/read|compare/.test(name)),
  ).toEqual([]);
});

test('a link to a moment shows the past, and a link without one returns to the present', async () => {
  const { feed, pass } = await inDesktop();
  await pass(3_000);
  act(() => open(place({ at: Date.now() - 2_000 })));
  await pass(100);
  expect(feed.replay.isPast).toBe(true);
  act(() => open(place({})));
  expect(feed.replay.isPast).toBe(false);
});

test('a link to a moment that was not recorded returns to the present, and says so', async () => {
  const { feed, pass } = await inDesktop();
  await pass(1_000);
  act(() => open(place({ at: Date.now() - 86_400_000 })));
  await pass(100);
  expect(screen.getByText('triangle-mon has no record of that moment.')).toBeTruthy();
  expect(feed.replay.isPast).toBe(false);
});

test('a link to an unknown lab creates none, and says so', async () => {
  const { links, pass } = await inDesktop();
  act(() => open(place({ cluster: 'square-fri' })));
  await pass(100);
  expect(screen.getByText('There is no lab or connection named square-fri here.')).toBeTruthy();
  expect(session.getState().cluster).toBe('triangle-mon');
  expect(() => links.host('square-fri')).toThrow('there is no lab');
});

test('with a film of the lab in front, a link to the lab opens the lab', async () => {
  showFilm(await inDesktop());
  expect(session.getState().cluster).toBe('triangle-mon, film');
  act(() => open(place({})));
  expect(session.getState().cluster).toBe('triangle-mon');
});

test("a film's tab stays when the lab's tab is closed", async () => {
  const rendered = await inDesktop();
  showFilm(rendered);
  act(() => rendered.tabs.close('triangle-mon'));
  expect(screen.getByRole('tab', { name: 'triangle-mon, film, read-only', selected: true })).toBeTruthy();
});

test('Open asks for a file, and names the kinds that it takes when it gets another', async () => {
  const { pass } = await inDesktop();
  const click = vi.spyOn(HTMLInputElement.prototype, 'click');
  choose('Open…');
  const [field] = click.mock.contexts;
  click.mockRestore();
  expect(field.accept).toBe('.kapfilm,.kaplab,.yml,.yaml');
  fireEvent.change(field, { target: { files: [new File([''], 'notes.txt')] } });
  await pass(100);
  expect(screen.getByText('Could not open notes.txt.')).toBeTruthy();
  expect(screen.getByText(/^Choose a film/)).toBeTruthy();
});

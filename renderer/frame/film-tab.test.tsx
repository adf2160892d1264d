import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { filmLine } from '../../electron/contract/film.ts';
import { renderLab } from '../testing/render-lab.tsx';
import { wallNow } from '../ui/clock.ts';

test('a film opens in a read-only tab, at the moment that was shared with it', async () => {
  const { host, links, pass, user, asked } = await renderLab('failover');
  const moment = { at: wallNow(), screen: 'alerts', alertKey: null, selection: { kind: 'cluster' as const } };
  await pass(3_000);
  let text = filmLine({ kind: 'film', format: 1, name: 'elsewhere', moment });
  host.bridge.subscribe('film', null, (part) => (text += part))();
  links.film = text;
  await pass(100);
  expect(screen.getByRole('tab', { name: 'elsewhere, film, read-only' }).getAttribute('aria-selected')).toBe('true');
  expect(screen.getByRole('main', { name: 'Alerts, past' })).toBeTruthy();
  const slider = (): HTMLElement => screen.getByRole('slider', { name: 'Moment' });
  await user.click(screen.getByRole('link', { name: 'Topology' }));
  expect(Number(slider().getAttribute('aria-valuenow'))).toBe(moment.at);
  expect(screen.getByRole('link', { name: /^kapacitor-2, suspect/ })).toBeTruthy();
  const before = asked().length;
  // A saved film has no live view to return to, and no lab to query.
  await user.keyboard('{Escape}{Control>}{Shift>}h{/Shift}{/Control}');
  expect(screen.queryByRole('button', { name: 'Return to live' })).toBeNull();
  slider().focus();
  await user.keyboard('{End}');
  expect(screen.getByRole('link', { name: /^kapacitor-2, dead/ })).toBeTruthy();
  expect(asked().length).toBe(before);
  // The film keeps its tab when it is the only one left.
  await user.pointer({ keys: '[MouseMiddle]', target: screen.getByRole('tab', { name: /, lab$/ }) });
  await pass(100);
  expect(screen.queryByRole('tab', { name: /, lab$/ })).toBeNull();
  expect(screen.getByRole('tab', { name: 'elsewhere, film, read-only' })).toBeTruthy();
}, 90_000);

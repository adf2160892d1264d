import { act, fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { readAgain } from '../../../shared/api/read-again.ts';
import { session } from '../../../shared/app/session.ts';
import { madeUpSeries } from '../../../shared/make-it-fire/made-up-series.ts';
import { scriptOf } from '../../../shared/rules/rule-script.ts';
import { freshRule } from '../../../shared/rules/rule.ts';
import { shippedScript } from '../../../shared/rules/shipped-scripts.ts';
import { renderLab } from '../../../testing/render-lab.tsx';
// This screen is lazy-loaded. Importing it here makes it open immediately.
import '../tasks-screen.tsx';

const limits = { ...freshRule.limits, crit: { is: '>', value: 90 } };
const rule = { ...freshRule, measurement: 'queue', field: 'depth', limits, topic: 'queues' };
const formSeries = madeUpSeries(rule).name;
const members = ['kapacitor-1', 'kapacitor-2', 'kapacitor-3'];

/** The page of the task `mine`, in a lab that plays for it, and whose map shows its topic. */
async function playingLab({ script = scriptOf(rule), twinOn = [] } = {}) {
  const { host, pass } = await renderLab('topology', { screen: 'tasks' });
  const { api } = host.options;
  Object.assign(api, {
    'GET /alerts/firing': () => ({ alerts: [] }),
    'GET /alerts/silences': () => ({ silences: [], warnings: [] }),
  });
  for (const member of members) api['POST /tasks']({ member, json: { id: 'mine', script } });
  for (const member of twinOn) api['POST /tasks']({ member, json: { id: 'twin', script } });

  for (const name of ['raise-mine', formSeries, 'unrelated'])
    await host.bridge.request('data.series', { name, text: madeUpSeries(rule).text });
  await host.bridge.request('data.incident', { host: 'web-01', incident: 'disk_full' });

  act(() => session.setState({ task: 'mine', topic: 'queues' }));
  act(readAgain);
  await pass(300);

  const press = async (text: string): Promise<void> => {
    fireEvent.click(screen.getAllByText(text).at(-1));
    await pass(700);
  };
  const remove = async (): Promise<void> => {
    fireEvent.keyDown(screen.getByLabelText('Actions for mine'), { key: 'Enter' });
    await press('Delete');
    expect(screen.getByText(/^mine was deleted/)).toBeTruthy();
  };
  const rename = async (): Promise<void> => {
    fireEvent.click(screen.getByLabelText('Rename'));
    fireEvent.change(screen.getByLabelText('New name'), { target: { value: 'yours' } });
    await press('Rename');
    await pass(1_000);
    expect(screen.getByText('mine is now yours.')).toBeTruthy();
  };
  const playing = () => ({
    series: host.cluster.state.series.map(({ name }) => name),
    incident: host.cluster.state.data.hosts.find((one) => one.host === 'web-01').incident,
    topic: session.getState().topic,
  });
  return { remove, rename, playing };
}

test('deleting a rule ends its made-up data, and takes the map off its topic', async () => {
  const { remove, playing } = await playingLab();
  await remove();
  expect(playing()).toEqual({ series: ['unrelated'], incident: 'disk_full', topic: null });
});

test('renaming a rule ends its made-up data, and the map stays on the topic that it keeps', async () => {
  const { rename, playing } = await playingLab();
  await rename();
  expect(playing()).toEqual({ series: ['unrelated'], incident: 'disk_full', topic: 'queues' });
});

test('deleting a ready-made rule ends its incident', async () => {
  const { remove, playing } = await playingLab({ script: shippedScript('disk_full') });
  await remove();
  expect(playing()).toEqual({ series: [formSeries, 'unrelated'], incident: null, topic: 'queues' });
});

test('what another rule needs goes on, even if only the last member has that rule', async () => {
  const { remove, playing } = await playingLab({ twinOn: ['kapacitor-3'] });
  await remove();
  expect(playing()).toEqual({ series: [formSeries, 'unrelated'], incident: 'disk_full', topic: 'queues' });
});

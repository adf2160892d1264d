import { fireEvent, render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { InboxDelivery } from '../../../electron/contract/inbox.ts';
import { present } from '../../../member/base/errors/assert.ts';
import { fakeDeliveries } from '../../testing/fake-inbox.ts';
import { fakeEvents } from '../../testing/fake-topics.ts';
import { openScene } from '../../testing/scenes.ts';
import { DeliveryDetail } from './delivery-detail.tsx';

const now = 10_000_000;

function show(part: Partial<InboxDelivery>, owners: string[] = []): void {
  const post = present(
    fakeDeliveries(now).find(({ kind }) => kind === 'post'),
    'a post',
  );
  const host = {
    ...openScene('topics', now).cluster.state,
    alerts: fakeEvents(now).map((alert) => ({ ...alert, owners })),
  };
  render(
    <DeliveryDetail
      delivery={{ ...post, ...part }}
      before={undefined}
      host={host}
      bodyRef={null}
      onClose={() => undefined}
    />,
  );
}

test('shows rounded numbers and no HTML escapes, and the exact body under Raw', () => {
  const body =
    '{"details":"{&#34;idle&#34;:4.4399999999999995}","idle":4.4399999999999995,"duration":1234567890123456}';
  show({ body, fields: [['idle', '4.4399999999999995']] });
  expect(document.body.textContent).not.toMatch(/4\.4399|&#34;/);
  expect(screen.getByText('4.44', { selector: 'dd' })).toBeTruthy();
  expect(screen.getByText('JSON, simplified')).toBeTruthy();
  expect(screen.getByLabelText('Body').textContent).toContain('1234567890123456');
  fireEvent.click(screen.getByRole('radio', { name: 'Raw' }));
  expect(screen.getByLabelText('Body').textContent).toContain(body);
});

test("shows the sender's rank among the owners", () => {
  show({}, ['kapacitor-3', 'kapacitor-2']);
  expect(screen.getByText('kapacitor-2, 2nd owner')).toBeTruthy();
});

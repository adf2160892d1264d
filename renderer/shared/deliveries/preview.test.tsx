import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { present } from '../../../member/base/errors/assert.ts';
import { fakeDeliveries } from '../../testing/fake-inbox.ts';
import { DeliveryPreview } from './preview.tsx';

test('a mail is shown in a frame that may neither run scripts nor reach the page', () => {
  const mail = present(
    fakeDeliveries(1_000_000).find(({ kind }) => kind === 'smtp'),
    'a mail',
  );
  render(
    <DeliveryPreview delivery={{ ...mail, body: '<script>parent.document.title = "taken"</script><p>Hot</p>' }} />,
  );
  const frame = screen.getByTitle('Email body');
  expect(frame.getAttribute('sandbox')).toBe('');
  expect(frame.getAttribute('srcdoc')).toContain('<p>Hot</p>');
  expect(document.querySelector('script')).toBeNull();
});

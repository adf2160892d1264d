import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { changeDraft, draftSaved, useDraft } from './drafts.ts';

afterEach(cleanup);

test('a draft stays when the screen is left, and says when the saved script has changed meanwhile', () => {
  const first = renderHook(() => useDraft('cpu', 'one'));
  expect(first.result.current.text).toBe('one');
  act(() => first.result.current.edit('two'));
  first.unmount();

  const { result, rerender } = renderHook(({ saved }) => useDraft('cpu', saved), { initialProps: { saved: 'one' } });
  expect(result.current).toMatchObject({ text: 'two', isOutdated: false });
  rerender({ saved: 'three' });
  expect(result.current).toMatchObject({ text: 'two', isOutdated: true });
  act(() => result.current.edit(null));
  expect(result.current).toMatchObject({ text: 'three', isOutdated: false });
});

test('typing the saved script again ends the draft', () => {
  const { result } = renderHook(() => useDraft('disk', 'one'));
  act(() => result.current.edit('two'));
  act(() => result.current.edit('one'));
  expect(result.current).toMatchObject({ text: 'one', isOutdated: false });
});

test('a draft ends once it has been accepted, and survives a file that is taken back', () => {
  const { result, rerender } = renderHook(({ saved }) => useDraft('net', saved), { initialProps: { saved: 'one' } });
  act(() => result.current.edit('two'));
  // The host saves the draft, finds that the member can't start with it, and restores the old file.
  rerender({ saved: 'two' });
  rerender({ saved: 'one' });
  expect(result.current).toMatchObject({ text: 'two', isOutdated: false });
  act(() => draftSaved('net', 'two'));
  expect(result.current).toMatchObject({ text: 'two', isOutdated: false });
  rerender({ saved: 'two' });
  rerender({ saved: 'three' });
  expect(result.current).toMatchObject({ text: 'three', isOutdated: false });
});

test('a change from another screen keeps what the user has typed', () => {
  const { result } = renderHook(() => useDraft('mem', 'one'));
  act(() => result.current.edit('one two'));
  act(() => changeDraft('mem', 'one', (text) => `${text} three`));
  expect(result.current.text).toBe('one two three');
});

test('what is typed during a save is based on the saved text, also before that has been read back', () => {
  const { result, rerender } = renderHook(({ saved }) => useDraft('load', saved), { initialProps: { saved: 'one' } });
  act(() => result.current.edit('two'));
  act(() => result.current.edit('two three'));
  act(() => result.current.onSaved('two'));
  const typed = { text: 'two three', base: 'two', isOutdated: false };
  expect(result.current).toMatchObject(typed);
  rerender({ saved: 'two' });
  expect(result.current).toMatchObject(typed);
  rerender({ saved: 'four' });
  expect(result.current).toMatchObject({ ...typed, isOutdated: true });
});

test('a saved draft ends even if somebody changes the text before it is read back', () => {
  const { result, rerender } = renderHook(({ saved }) => useDraft('swap', saved), { initialProps: { saved: 'one' } });
  act(() => result.current.edit('two'));
  act(() => result.current.onSaved('two'));
  rerender({ saved: 'three' });
  expect(result.current).toMatchObject({ text: 'three', isOutdated: false });
});

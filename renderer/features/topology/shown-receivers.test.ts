import { expect, test } from 'vitest';
import { placeText } from './shown-receivers.ts';

const working = { usable: true };
const broken = { usable: false };

test.each([
  [{ inbox: 1 }, [working], true, { text: 'kept in the inbox', isWarning: false }],
  [{ inbox: 1, local: 1 }, [working, working], true, { text: 'partly in the inbox', isWarning: false }],
  [{ inbox: 1, outside: 1 }, [working, working], true, { text: 'sent for real', isWarning: true }],
  [{ local: 1 }, [working], true, { text: 'bypasses the inbox', isWarning: false }],
  [{}, [], true, null],
  [{ outside: 1 }, [working], false, null],
  [{ outside: 1 }, [broken], false, { text: 'can’t send', isWarning: true }],
  [{ outside: 2 }, [working, broken], false, { text: '1 can’t send', isWarning: true }],
])('the text for the places %j and the receivers %j, in a lab: %s', (places, receivers, isLab, text) => {
  expect(placeText({ places, receivers }, isLab)).toEqual(text);
});

import { expect, test } from 'vitest';
import { findOwnOption } from './own-options.ts';

test.for([
  ['group', { remind: '1h' }, 'the option "remind"'],
  ['group', { 'OK-wait': '0s' }, 'the option "ok-wait"'],
  ['group', { interval: '1d' }, 'the unit in "interval: 1d"'],
  ['group', { message: '{{ len .Recovered }}' }, 'the option "message: .Recovered"'],
  ['slack', { channel: 'see {{.Link}}' }, 'the option "channel: .Link"'],
  ['log', { 'until-ok': true }, 'the option "until-ok"'],
  ['post', { timeout: '5s', body: '{}' }, 'the option "body"'],
])('only our members run %s with %j', ([kind, options, what]) => {
  expect(findOwnOption({ kind, options })).toBe(what);
});

test.for([{ channel: '{{ .Tags.Link }}' }, { channel: '{{ .Level }}.Recovered' }, { body: '' }])(
  'an original runs slack with %j',
  (options) => {
    expect(findOwnOption({ kind: 'slack', options })).toBeNull();
  },
);

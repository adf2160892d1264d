import { expect, test } from 'vitest';
import { textOfHtml } from './html-text.ts';

test.for([
  ['<h1>Disk</h1><p>a &lt; b &amp;&#43; c</p><br/>ssh <host>', 'Disk\na < b &+ c\nssh <host>'],
  ['<a href="https://w/a?b=1&amp;c=2">Runbook</a>', 'Runbook https://w/a?b=1&c=2'],
  ["See <A HREF='https://w/a'>https://w/a</A>.", 'See https://w/a.'],
  ['<style>p { color: red }</style><table><tr><td>a</td><td>1</td></tr></table>', 'a  1'],
  ['&constructor; &lt;b&gt;', '&constructor; <b>'],
])('reads %s as text', ([html, text]) => {
  expect(textOfHtml(html)).toBe(text);
});

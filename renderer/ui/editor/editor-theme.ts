/** The editor's styling. Its colours come from tokens.css, so that it follows the theme. */
import { syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { codeColours } from './code-colours.ts';

const look = EditorView.theme({
  '&': { height: '100%', color: 'var(--kl-ink-1)', backgroundColor: 'transparent' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': {
    fontFamily: 'var(--kl-font-mono)',
    fontSize: 'var(--kl-text-code)',
    lineHeight: 'var(--kl-lead-code)',
    fontVariantLigatures: 'none',
    fontFeatureSettings: 'normal',
  },
  '.cm-content': { padding: '8px 0', caretColor: 'var(--kl-ink-1)' },
  '.cm-line': { position: 'relative', padding: '0 14px 0 0' },
  '.cm-cursor': { borderLeft: '2px solid var(--kl-ink-1)' },
  '.cm-gutters': { backgroundColor: 'transparent', color: 'var(--kl-ink-3)', border: 'none' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '44px', padding: '0 14px 0 0', fontSize: '11.5px' },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'var(--kl-hover)' },
  // Pale text, such as comments, would be hard to read on a highlighted line, so it gets a stronger colour there.
  '.cm-activeLine, .cm-marked-line': { '--kl-code-com': 'var(--kl-ink-2)', '--kl-ink-3': 'var(--kl-ink-2)' },
  '.cm-activeLineGutter': { color: 'var(--kl-ink-1)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'var(--kl-focus-soft)',
  },
  '.cm-changed-line': { backgroundColor: 'var(--kl-add-bg)' },
  '.cm-selectionMatch, &.cm-focused .cm-matchingBracket': { backgroundColor: 'var(--kl-press)' },
  '.cm-searchMatch': { backgroundColor: 'var(--kl-suspect-soft)' },
  '.cm-panels, .cm-tooltip': {
    backgroundColor: 'var(--kl-overlay)',
    color: 'var(--kl-ink-1)',
    border: '1px solid var(--kl-line-2)',
    fontFamily: 'var(--kl-font-ui)',
    fontSize: 'var(--kl-text-xs)',
  },
  '.cm-tooltip': { borderRadius: 'var(--kl-r-md)', overflow: 'hidden' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--kl-font-mono)', maxHeight: '15em' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '3px 10px' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]': {
    '--kl-ink-3': 'var(--kl-ink-2)',
    backgroundColor: 'var(--kl-focus-soft)',
    color: 'var(--kl-ink-1)',
  },
  '.cm-completionDetail': { color: 'var(--kl-ink-3)', fontStyle: 'normal' },
  '.cm-completionMatchedText': { textDecoration: 'none', color: 'var(--kl-focus)' },
  '.cm-diagnostic': { padding: '6px 10px', borderLeft: 'none' },
  '.cm-diagnosticText': { fontFamily: 'var(--kl-font-mono)', whiteSpace: 'pre-wrap' },
  '.cm-lintRange-error, .cm-lintRange-warning': { backgroundImage: 'none', textUnderlineOffset: '4px' },
  '.cm-lintRange-error': { textDecoration: 'underline wavy var(--kl-dead) 1.4px' },
  '.cm-lintRange-warning': { textDecoration: 'underline wavy var(--kl-suspect) 1.4px' },
  '.cm-marked-line': { backgroundColor: 'var(--kl-focus-soft)', boxShadow: 'inset 2px 0 0 var(--kl-focus)' },
  '.cm-problem': {
    marginRight: '14px',
    color: 'var(--kl-dead)',
    fontSize: 'var(--kl-text-xs)',
    lineHeight: '17px',
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
    userSelect: 'text',
  },
  '.cm-help': { maxWidth: '420px', padding: '8px 10px' },
  '.cm-help code': { display: 'block', whiteSpace: 'pre', fontFamily: 'var(--kl-font-mono)' },
  '.cm-help p': { margin: '4px 0', color: 'var(--kl-ink-2)' },
  '.cm-line-note': {
    float: 'right',
    paddingLeft: '14px',
    color: 'var(--kl-ink-3)',
    fontFamily: 'var(--kl-font-ui)',
    fontSize: 'var(--kl-text-2xs)',
    userSelect: 'none',
  },
  '.cm-line-note b': { color: 'var(--kl-ink-1)', fontWeight: '550', fontVariantNumeric: 'tabular-nums' },
  '.cm-line-note-changed': { color: 'var(--kl-alive)' },
  '.cm-line-note-warning': { color: 'var(--kl-suspect)' },
  '.cm-line-note-bad': { color: 'var(--kl-dead)' },
});

export const editorTheme: Extension = [look, syntaxHighlighting(codeColours)];

/** Writes a played lesson as one HTML file, which has no script and loads nothing. It never has the speaker notes. */
import { figureTables } from '../../contract/lesson-figures.ts';
import { slideBlocks, type Span } from '../../contract/slide-text.ts';
import type { HostState, ScenarioRun, ShownCommand } from '../../contract/state.ts';
import { escaped, stepPicture } from './step-picture.ts';

/** The current step of the run, as it has ended. Deliveries from before `since` are not the lesson's. */
export function handoutPage(run: ScenarioRun, state: HostState, since: number): string {
  const { title = '', text = '' } = run.steps[run.current] ?? {};
  const tables = figureTables(run.figures ?? []).map(
    ({ head, rows }) => `<table>${row('th', head)}${rows.map((cells) => row('td', cells)).join('')}</table>`,
  );

  return [
    `<section><div><h2>${run.current + 1}. ${escaped(title)}</h2>${textHtml(text)}`,
    run.explanation ? `<blockquote>${escaped(run.explanation)}</blockquote>` : '',
    run.error === null ? '' : `<p><strong>This step failed:</strong> ${escaped(run.error)}.</p>`,
    `${tables.join('')}</div>${stepPicture(state, run, since)}`,
    ...(run.terminal ?? []).map(commandHtml),
    '</section>\n',
  ].join('');
}

export function handout(
  { title, description }: { title: string; description: string },
  pages: readonly string[],
): string {
  return `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${escaped(title)}</title><style>${style}</style>
<h1>${escaped(title)}</h1><p>${escaped(description)}</p>
${pages.join('')}</html>
`;
}

const style = `
body { font: 16px/1.5 system-ui, sans-serif; color: #16181d; background: #fff; max-width: 980px; margin: 32px auto; padding: 0 16px }
section { display: flex; flex-wrap: wrap; gap: 8px 24px; border-top: 1px solid #d5d8de; padding: 16px 0; break-inside: avoid }
section > div { flex: 1 1 320px } svg { flex: 0 1 480px; max-width: 100% } h2 { margin: 8px 0 }
pre { flex: 1 1 100%; margin: 0; padding: 10px 12px; background: #f1f2f5; border-radius: 6px; font-size: 13px; white-space: pre-wrap; overflow-wrap: anywhere }
th, td { text-align: left; padding: 2px 20px 2px 0 }`;

const element = (tag: string, html: string): string => `<${tag}>${html}</${tag}>`;

const row = (tag: string, cells: readonly string[]): string =>
  element('tr', cells.map((cell) => element(tag, escaped(cell))).join(''));

const spanHtml = ({ look, text }: Span): string => (look === 'plain' ? escaped(text) : element(look, escaped(text)));

function textHtml(text: string): string {
  const blocks = slideBlocks(text).map(({ kind, items }) => {
    const lines = items.map((spans) => spans.map(spanHtml).join(''));
    return element(kind, lines.map((line) => (kind === 'p' ? line : element('li', line))).join(''));
  });
  return blocks.join('');
}

function commandHtml({ member, line, output, file }: ShownCommand): string {
  const source = file === undefined ? '' : `<pre><i>${escaped(file.name)}</i>\n${escaped(file.text)}</pre>`;
  const typed = escaped(`${member}$ ${line}`);
  return `${source}<pre><b>${typed}</b>\n${escaped(output)}</pre>`;
}

/** Renders parsed Markdown as elements. Raw HTML, such as comments, is left out. */
import type { MarkedToken, Token, Tokens } from 'marked';
import { createElement, Fragment, type ReactElement, type ReactNode } from 'react';

/** Renders what a page refers to by its address. */
interface Targets {
  link(href: string, label: ReactNode): ReactNode;
  picture(href: string, description: string): ReactNode;
}

export function renderMarkdown(tokens: readonly Token[], targets: Targets): ReactNode {
  // Without extensions, the lexer returns only its own kinds of tokens.
  return tokens.map((token, index) => <Fragment key={index}>{render(token as MarkedToken, targets)}</Fragment>);
}

function render(token: MarkedToken, targets: Targets): ReactNode {
  const inner = 'tokens' in token && token.tokens !== undefined ? renderMarkdown(token.tokens, targets) : null;
  switch (token.type) {
    case 'heading':
      // The dialog's own title is the h2.
      return createElement(`h${token.depth + 2}`, null, inner);
    case 'paragraph':
      return <p>{inner}</p>;
    case 'blockquote':
    case 'strong':
    case 'em':
    case 'del':
      return createElement(token.type, null, inner);
    case 'br':
    case 'hr':
      return createElement(token.type);
    case 'text':
    case 'escape':
      return inner ?? token.text;
    case 'codespan':
      return <code className="mono">{token.text}</code>;
    case 'code':
      return (
        <pre tabIndex={0} className="mono">
          {token.text}
        </pre>
      );
    case 'link':
      return targets.link(token.href, inner);
    case 'image':
      return targets.picture(token.href, token.text);
    case 'list':
      return token.ordered ? (
        <ol start={Number(token.start)}>{renderMarkdown(token.items, targets)}</ol>
      ) : (
        <ul>{renderMarkdown(token.items, targets)}</ul>
      );
    case 'list_item':
      return <li>{inner}</li>;
    case 'table':
      return renderTable(token, targets);
    case 'checkbox':
    case 'def':
    case 'html':
    case 'space':
      return null;
  }
}

function renderTable({ header, rows }: Tokens.Table, targets: Targets): ReactElement {
  const line = (tag: 'th' | 'td', cells: readonly Tokens.TableCell[], key = 0): ReactElement => (
    <tr key={key}>
      {cells.map((cell, index) => createElement(tag, { key: index }, renderMarkdown(cell.tokens, targets)))}
    </tr>
  );
  return (
    <div tabIndex={0} className="overflow-x-auto">
      <table>
        <thead>{line('th', header)}</thead>
        <tbody>{rows.map((row, index) => line('td', row, index))}</tbody>
      </table>
    </div>
  );
}

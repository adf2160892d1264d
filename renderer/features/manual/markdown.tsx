/** Renders parsed Markdown as elements. Raw HTML, such as comments, and pictures are left out. */
import type { MarkedToken, Token, Tokens } from 'marked';
import { createElement, Fragment, type ReactElement, type ReactNode } from 'react';

type RenderLink = (href: string, label: ReactNode) => ReactNode;

export function renderMarkdown(tokens: readonly Token[], link: RenderLink): ReactNode {
  // Without extensions, the lexer returns only its own kinds of tokens.
  return tokens.map((token, index) => <Fragment key={index}>{render(token as MarkedToken, link)}</Fragment>);
}

function render(token: MarkedToken, link: RenderLink): ReactNode {
  const inner = 'tokens' in token && token.tokens !== undefined ? renderMarkdown(token.tokens, link) : null;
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
      return link(token.href, inner);
    case 'list':
      return token.ordered ? (
        <ol start={Number(token.start)}>{renderMarkdown(token.items, link)}</ol>
      ) : (
        <ul>{renderMarkdown(token.items, link)}</ul>
      );
    case 'list_item':
      return <li>{inner}</li>;
    case 'table':
      return renderTable(token, link);
    case 'checkbox':
    case 'def':
    case 'html':
    case 'image':
    case 'space':
      return null;
  }
}

function renderTable({ header, rows }: Tokens.Table, link: RenderLink): ReactElement {
  const line = (tag: 'th' | 'td', cells: readonly Tokens.TableCell[], key = 0): ReactElement => (
    <tr key={key}>
      {cells.map((cell, index) => createElement(tag, { key: index }, renderMarkdown(cell.tokens, link)))}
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

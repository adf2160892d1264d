/** The document around each page, and the pages that show no alerts: the login, and plain messages. */
import { createHash } from 'node:crypto';
import type { ClusterFacts } from './facts.ts';
import { clipped, markup, type Html, type Part } from './html.ts';
import type { Visitor } from './page-api.ts';
import { style } from './style.ts';
import { clockText } from './words.ts';

export interface View {
  readonly title: string;
  readonly body: Html;
}

/** No scripts, no frames and nothing from elsewhere. So even markup that got through could do nothing. */
export const contentPolicy = [
  "default-src 'none'",
  `style-src 'sha256-${createHash('sha256').update(style).digest('base64')}'`,
  'img-src data:',
  "form-action 'self'",
  "frame-ancestors 'none'",
  "base-uri 'none'",
].join('; ');

/**
 * The empty icon keeps browsers from asking for one outside the page's path. The policy for referrers overrules a
 * proxy's `no-referrer`, with which browsers would not name the origin of the page's own forms.
 */
export function documentOf({ title, body }: View): string {
  const head = markup`<meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">
    <meta name="referrer" content="same-origin"><link rel="icon" href="data:,"><title>${clipped(title, 120)} \u00b7 Kapacitor</title>`;
  return `<!doctype html><html lang="en"><head>${head.source}<style>${style}</style></head><body>${body.source}</body></html>`;
}

export interface Surroundings {
  readonly cluster: ClusterFacts;
  readonly visitor: Visitor;
  /** The page's own address, relative to itself. */
  readonly here: string;
  /** A form that was refused, and why. */
  readonly refused?: { readonly form: URLSearchParams; readonly reason: string };
}

/** All links are relative, so the page works under any name and prefix that a proxy gives it. */
export function framed(title: string, content: Part, { cluster, visitor, here, refused }: Surroundings): View {
  const { nowMs, member, doubts } = cluster;
  const body = markup`
    <header>${here === './' ? markup`<b>Kapacitor</b>` : markup`<a href="./">&lsaquo; All alerts</a>`}<a href="${here}">Reload</a></header>
    <main>
      ${refused && problem(`Nothing was changed: ${refused.reason}.`)}
      ${doubts.map((doubt) => markup`<p class="card toned WARNING">${clipped(doubt, 300)}</p>`)}
      ${content}
    </main>
    <footer>
      <p>As of ${clockText(nowMs, nowMs)}, from the member ${clipped(member, 120)}.
        ${visitor.login !== '' && `Logged in as ${clipped(visitor.login, 120)}.`}</p>
      ${visitor.login !== '' && visitor.isFromProxy !== true && markup`<form method="post"><button name="do" value="logout">Log out</button></form>`}
    </footer>`;
  return { title, body };
}

function problem(text: string): Html {
  return markup`<p class="card toned CRITICAL" role="alert">${clipped(text, 700)}</p>`;
}

/** It is the same for every link, so a preview learns nothing, not even whether the alert exists. */
export function loginView(error?: string, name = ''): View {
  const body = markup`<header><b>Kapacitor</b></header>
    <main>
      ${error !== undefined && problem(error)}
      <form method="post" class="card">
        <h1>Log in to see alerts</h1>
        <input type="hidden" name="do" value="login">
        <label>Name<input name="name" value="${clipped(name, 400)}" autocomplete="username" autocapitalize="none" spellcheck="false" required></label>
        <label>Password<input name="password" type="password" autocomplete="current-password" required></label>
        <button class="main">Log in</button>
      </form>
    </main>`;
  return { title: 'Log in', body };
}

export function messageView(title: string, text: string, home = './'): View {
  const body = markup`<header><a href="${home}">&lsaquo; All alerts</a></header>
    <main><div class="card toned CRITICAL"><h1>${title}</h1><p>${clipped(text, 700)}</p></div></main>`;
  return { title, body };
}

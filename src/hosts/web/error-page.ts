/**
 * Renders the error page that the browser shows instead of the app. The page has both English and Chinese text, because
 * a browser that was denied access cannot read the app's language setting.
 */

import { PENDING_LINK_STORAGE_PREFIX } from '../../app/shared/contract/wire-api.ts';

export interface ErrorPageContent {
  readonly status: number;
  readonly title: string;
  /** One or two sentences of plain text. */
  readonly text: string;
  /** Further paragraphs. A refusal has the instructions for signing in instead. */
  readonly help?: readonly string[];
  /** The path of the app's start page. */
  readonly basePath: string;
}

const SIGN_IN_HELP = [
  'Open the URL that Zooscope printed in the terminal. Its access token changes at each start. If Zooscope was started with a fixed token, add ?token= and that token to the URL. If a colleague sent you this link, open your team’s link with the token in this browser. It then takes you to the linked znode.',
  '请打开 Zooscope 在终端中输出的地址。地址中的访问令牌每次启动都会更换。如果启动时指定了固定令牌，请在地址后加上 ?token= 和该令牌。如果此链接来自同事，请在此浏览器中打开团队带令牌的链接，随后会转到所链接的节点。',
] as const;

/** The URL path of the error page's script. It needs no credentials. */
export const SIGN_IN_SCRIPT_URL_PATH = '/sign-in.js';

/**
 * Keeps the link that led to an error page, because only the browser knows its fragment. A token that the user appends
 * to such a link lands in the fragment too, so the script moves it to the query.
 *
 * The script navigates, because on a reload Firefox still omits an owner's cookie if the link was on another site. It
 * first changes the page's query, so that the navigation changes more than the fragment.
 */
export const SIGN_IN_SCRIPT = `const retry = document.querySelector('a');
function load(query, fragment) {
  history.replaceState(null, '', '?retry' + fragment);
  location.replace(retry.pathname + query + fragment);
}
function keepLink() {
  const [fragment, token] = location.hash.split(/[?&]token=/);
  if (fragment.startsWith('#connection=') && document.body.dataset.status === '401') {
    const key = '${PENDING_LINK_STORAGE_PREFIX}' + retry.pathname.slice(0, -1);
    try {
      localStorage.setItem(key, JSON.stringify({ fragment, atMs: Date.now() }));
    } catch {}
  }
  if (token !== undefined) load('?token=' + token, fragment);
}
retry.addEventListener('click', (event) => {
  event.preventDefault();
  load('', location.hash);
});
addEventListener('hashchange', keepLink);
keepLink();
`;

/** Returns a complete HTML page, which loads only that script. */
export function renderErrorPage({ status, title, text, help: given = [], basePath }: ErrorPageContent): string {
  const help = status === 401 || status === 403 ? SIGN_IN_HELP : given;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${escapeHtml(title)} · Zooscope</title>
<style>
:root { color-scheme: light dark; font: 15px/1.6 system-ui, sans-serif; }
body { max-width: 34rem; margin: 16vh auto 0; padding: 0 1.5rem; }
h1 { font-size: 1.25rem; margin: 0 0 .5rem; }
small { opacity: .6; }
</style>
<script type="module" src="${escapeHtml(basePath + SIGN_IN_SCRIPT_URL_PATH.slice(1))}"></script>
</head>
<body data-status="${status}">
<h1>${escapeHtml(title)}</h1>
<p>${escapeHtml(text)}</p>
${help.map((line) => `<p>${escapeHtml(line)}</p>`).join('\n')}
<p><a href="${escapeHtml(basePath)}">Try again · 重试</a></p>
<p><small>Zooscope, ${status}</small></p>
</body>
</html>
`;
}

export const describeWindowLimit = (max: number): Omit<ErrorPageContent, 'basePath'> => ({
  status: 503,
  title: 'Too many open tabs',
  text: `Zooscope is already open in ${max} browser tabs, which is the limit for everyone who shares this token. Close one, or ask a colleague to, and try again.`,
  help: [
    `Zooscope 已在 ${max} 个浏览器标签页中打开，达到了此令牌所有使用者共用的上限。请关闭一个标签页（或请同事关闭）后重试。`,
  ],
});

function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (char) => `&#${char.charCodeAt(0)};`);
}

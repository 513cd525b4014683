/**
 * Renders the error page that the browser shows instead of the app. The page has both English and Chinese text, because
 * a browser that was denied access cannot read the app's language setting.
 */

export interface ErrorPageContent {
  readonly status: number;
  readonly title: string;
  /** One or two sentences of plain text. */
  readonly text: string;
  /** The path of the app's start page. */
  readonly basePath: string;
}

const SIGN_IN_HELP = [
  'Open the URL that Zooscope printed in the terminal. Its access token changes at each start. If Zooscope was started with a fixed token, add ?token= and that token to the URL. If a colleague sent you this link, open your team’s link with the token first.',
  '请打开 Zooscope 在终端中输出的地址。地址中的访问令牌每次启动都会更换。如果启动时指定了固定令牌，请在地址后加上 ?token= 和该令牌。如果此链接来自同事，请先打开团队带令牌的链接。',
] as const;

/** Returns a complete HTML page that has no scripts and loads no resources. */
export function renderErrorPage({ status, title, text, basePath }: ErrorPageContent): string {
  const help = status === 401 || status === 403 ? SIGN_IN_HELP : [];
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
</head>
<body>
<h1>${escapeHtml(title)}</h1>
<p>${escapeHtml(text)}</p>
${help.map((line) => `<p>${escapeHtml(line)}</p>`).join('\n')}
<p><a href="${escapeHtml(basePath)}">Try again · 重试</a></p>
<p><small>Zooscope, ${status}</small></p>
</body>
</html>
`;
}

function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (char) => `&#${char.charCodeAt(0)};`);
}

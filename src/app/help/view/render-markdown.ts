/** Renders a page of the manual as Vue nodes. HTML in the source is shown as text. */

import { h, type VNodeChild } from 'vue';
import { parseMarkdown, type MarkdownTableCell, type MarkdownToken } from '../../values/view/editor/markdown.ts';
import { toAnchor } from '../core/manual-sections.ts';
import { resolveManualLink, type ManualPageLocation } from './manual-links.ts';

interface LinkContext {
  /** The page that is being rendered. */
  readonly page: string;
  readonly navigate: (location: ManualPageLocation) => void;
}

const TAGS: Readonly<Record<string, string>> = {
  paragraph: 'p',
  blockquote: 'blockquote',
  list_item: 'li',
  strong: 'strong',
  em: 'em',
  del: 'del',
};
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" };

/**
 * Reverses the HTML escaping that the `marked` library applies to inline text. Otherwise, Vue would escape the text a
 * second time.
 */
const unescapeHtml = (text = ''): string =>
  text.replace(/&(amp|lt|gt|quot|#39);/g, (entity, name: string) => ENTITIES[name] ?? entity);

export function renderMarkdown(markdown: string, links: LinkContext): VNodeChild[] {
  return parseMarkdown(markdown).map((token) => renderToken(token, links));
}

function renderToken(token: MarkdownToken, links: LinkContext): VNodeChild {
  const render = (tokens: readonly MarkdownToken[] = []): VNodeChild[] =>
    tokens.map((child) => renderToken(child, links));
  const renderRow = (tag: string, cells: readonly MarkdownTableCell[] = []): VNodeChild =>
    h(
      'tr',
      cells.map((cell) => h(tag, render(cell.tokens))),
    );
  const tag = TAGS[token.type];
  if (tag !== undefined) return h(tag, render(token.tokens));
  switch (token.type) {
    case 'heading':
      // Headings start at h3, because the dialog's title is an h2.
      return h(
        `h${Math.min(6, (token.depth ?? 1) + 2)}`,
        { 'data-anchor': toAnchor(token.text) },
        render(token.tokens),
      );
    case 'list':
      return h(token.ordered === true ? 'ol' : 'ul', render(token.items));
    case 'table':
      return h('table', [
        h('thead', [renderRow('th', token.header)]),
        h(
          'tbody',
          token.rows?.map((row) => renderRow('td', row)),
        ),
      ]);
    case 'code':
      return h('pre', { class: 'mono' }, token.text);
    case 'codespan':
      return h('code', { class: 'mono' }, unescapeHtml(token.text));
    case 'link':
      return renderLink(token.href ?? '', render(token.tokens), links);
    case 'image':
      // The packages omit the screenshots, which show the app that the reader already has open.
      return null;
    case 'text':
    case 'escape':
      return token.tokens === undefined ? unescapeHtml(token.text) : render(token.tokens);
    default:
      return token.raw;
  }
}

/**
 * Renders a link. Only links within the manual are clickable. A web address is shown as text, so that it can be copied.
 */
function renderLink(href: string, label: VNodeChild[], { page, navigate }: LinkContext): VNodeChild {
  const target = resolveManualLink(page, href);
  if (target === null) return href.startsWith('https:') ? [label, ` (${href})`] : label;
  const onClick = (event: Event): void => {
    event.preventDefault();
    navigate(target);
  };
  return h('a', { href: '#', onClick }, label);
}

/** Splits a page of the manual into the sections that a search finds. */

export interface ManualSection {
  /** A path below docs/ without the extension. */
  readonly page: string;
  readonly anchor: string;
  readonly pageTitle: string;
  readonly heading: string;
  /** The paragraphs, list items, table rows and lines of code, without their markup. */
  readonly lines: string[];
}

/** Matches `## Limits`. */
const HEADING = /^#{1,6} (.+)$/;
/** Matches `**bold**`, and a code span, which keeps its asterisks. */
const INLINE_MARKUP = /`([^`]*)`|\*\*/g;
const CODE_FENCE = /^\s*```/;
/** Matches `[label](target)` and an image. */
const LINK = /!?\[([^\]]*)\]\([^)]*\)/g;
/** Matches `| --- | --- |` and an empty line. */
const TABLE_RULE = /^[\s|:-]*$/;

/** Derives a heading's anchor in the same way as GitHub, because the manual's links use GitHub's anchors. */
export const toAnchor = (heading = ''): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

function removeMarkup(line: string): string {
  const text = line
    .replace(LINK, '$1')
    .replace(INLINE_MARKUP, '$1')
    .replace(/^\s*- /, '');
  const isTableRow = text.startsWith('|');
  return isTableRow ? text.slice(2, -2).replaceAll(' | ', ' · ').replaceAll('\\|', '|') : text;
}

export function splitIntoSections(page: string, markdown: string): ManualSection[] {
  const sections: ManualSection[] = [];
  let isInCode = false;

  for (const line of markdown.split(/\r?\n/)) {
    const title = isInCode ? undefined : HEADING.exec(line)?.[1];
    if (CODE_FENCE.test(line)) {
      isInCode = !isInCode;
    } else if (title !== undefined) {
      const heading = removeMarkup(title);
      sections.push({ page, anchor: toAnchor(title), pageTitle: sections[0]?.heading ?? heading, heading, lines: [] });
    } else if (!TABLE_RULE.test(line)) {
      sections.at(-1)?.lines.push(isInCode ? line : removeMarkup(line));
    }
  }
  return sections;
}

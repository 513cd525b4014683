/** Extracts the text that users may read from TypeScript source. */

import ts from 'typescript';

/** Matches several words, one capitalised word (a label), or Chinese. Identifiers and keys do not match. */
const PROSE = /[a-z}][,:;.]? +[a-z{]|^[A-Z][a-z]+…?$|\p{Script=Han}/u;

/** Returns the string and template literals that contain prose. Each substitution is replaced with `{}`. */
export function listProseLiterals(source: string): string[] {
  const literals: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteralLike(node)) literals.push(node.text);
    else if (ts.isTemplateExpression(node))
      literals.push([node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)].join('{}'));
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile('source.ts', source, ts.ScriptTarget.Latest));
  return literals.filter((text) => PROSE.test(text));
}

/**
 * `-Dname=value` in a line of a shell, of YAML or of a unit file: `export NAME="-Da=b -Dc=d"`, `java "-Da=b c"`. In: the
 * line. Out: names and values without the quotes that are the shell's. Pure.
 */

/** Quoted parts, escaped signs, blanks, quotes whose other half is in another line, and everything else. */
const PART =
  /"((?:[^"\\]|\\.)*)"[,;\])]*|'([^']*)'[,;\])]*|\\(["'\\$` ])|(\s+)|((?<=^|[\s=])["']|["'](?=\s|$))|([^\s"'\\]+|.)/g;
const OPTION = /(?:^|[=[(])-D([\w.-]+)=(.*)$/;

/** @returns the options in their order; none for a line that is something else */
export function javaOptions(line: string): readonly (readonly [name: string, value: string])[] {
  if (!/(?:^|[\s"'=[(])-D[\w.-]+=/.test(line)) return [];
  // An assignment in quotes holds many words; `"-Da=b c"` is one.
  const words = wordsOf(line).flatMap((word) =>
    /\s/.test(word) && (!word.startsWith('-D') || /\s[-$]/.test(word)) ? wordsOf(word) : [word],
  );
  return words.flatMap((word) => {
    const found = OPTION.exec(word);
    return found === null ? [] : [[found[1] ?? '', found[2] ?? ''] as const];
  });
}

function wordsOf(line: string): string[] {
  const words = [''];
  for (const [, double, single, escaped, blanks, half, other] of line.matchAll(PART)) {
    if (blanks !== undefined) words.push('');
    else if (half === undefined)
      words.push(`${words.pop() ?? ''}${double?.replace(/\\(["\\$`])/g, '$1') ?? single ?? escaped ?? other ?? ''}`);
  }
  return words;
}

/**
 * Keeps the password of an argument such as `user:password@host` out of messages and logs. Such an argument can be
 * quoted as a bad connect string, a missing file or an unknown command, so it is masked on the stream itself.
 */

import { maskEmbeddedPasswords } from '../../core/model/connect-string.ts';
import { maskCredentials, maskUnknownOption } from '../../core/model/mask-credentials.ts';

/** Lists each password with its delimiters, because a short password alone also occurs in ordinary words. */
function listReplacements(argv: readonly string[]): (readonly [secret: string, mask: string])[] {
  return argv.flatMap((argument) => {
    if (maskEmbeddedPasswords(argument) === argument) return [];
    const login = /:(?!\/\/)[^]*@/.exec(argument)?.[0];
    const parameter = /[?&]password=[^&]+/i.exec(argument)?.[0];
    return [
      ...(login === undefined ? [] : [[login, ':***@'] as const]),
      ...(parameter === undefined ? [] : [[parameter, parameter.replace(/=.*/s, '=***')] as const]),
    ];
  });
}

/** Returns a function that masks, in any text, the passwords found in `argv`. */
export function createArgumentMask(argv: readonly string[]): (text: string) => string {
  const replacements = listReplacements(argv);
  return (text) => replacements.reduce((rest, [from, to]) => rest.replaceAll(from, to), text);
}

/** Masks credentials, and the value of an unknown option, in a usage error that quotes these arguments. */
export function maskUsageError(text: string, argv: readonly string[]): string {
  let masked = text.replace(/(?<=unknown option ')[^]*(?=')/, maskUnknownOption);
  for (const argument of argv) {
    // The parser quotes only the value of a known `--option=value`.
    const value = argument.replace(/^--[\w-]+=/, '');
    masked = masked.replaceAll(value, () => maskCredentials(value));
  }
  return masked;
}

/** Masks the passwords found in `argv` in all text that is written to the stream from now on. */
export function maskArgumentsOn(stream: NodeJS.WritableStream, argv: readonly string[]): void {
  if (listReplacements(argv).length === 0) return;
  const write = stream.write.bind(stream) as (...args: unknown[]) => boolean;
  const mask = createArgumentMask(argv);
  stream.write = (chunk: unknown, ...rest: unknown[]) =>
    write(typeof chunk === 'string' ? mask(chunk) : chunk, ...rest);
}

import { describe, expect, test } from 'vitest';
import {
  decodePropertiesFile,
  decodeTextFile,
  decodeTextStream,
  encodePropertiesFile,
  openTextStream,
} from '#core/values/text-file.ts';

const TEXT = 'port=1\r\ndataDir=/data/zoë\r\n';
const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

async function decodeByteByByte(bytes: Uint8Array): Promise<string> {
  async function* readBytes(): AsyncGenerator<Uint8Array> {
    for (const byte of bytes) yield Uint8Array.of(byte);
  }
  let text = '';
  for await (const part of decodeTextStream(
    await openTextStream(readBytes()),
    (_validText, problem) => new Error(problem.text),
  ))
    text += part;
  return text;
}

test.each([
  ['UTF-8', Buffer.from(TEXT), TEXT],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${TEXT}`), TEXT],
  ['UTF-8 with a replacement character', Buffer.from('订单 \ufffd'), '订单 \ufffd'],
  ['UTF-16LE with a mark', utf16(`\ufeff${TEXT}😀`), `${TEXT}😀`],
  ['UTF-16BE with a mark', utf16(`\ufeff${TEXT}`).swap16(), TEXT],
  ['no bytes', Buffer.from(''), ''],
  ['one byte', Buffer.from('1'), '1'],
])('a file of %s is decoded', async (_what, bytes, text) => {
  expect(decodeTextFile(bytes, 'a.txt')).toBe(text);
  expect(await decodeByteByByte(bytes)).toBe(text);
  expect(decodePropertiesFile(bytes, 'a.txt')).toEqual({ text, isLatin1: false });
});

const NOT_UTF8 = 'the text is not valid UTF-8. Save the file as UTF-8';
const HAS_NUL = 'the text has a NUL character, as binary data and UTF-16 do. Save the file as UTF-8 without NULs';

test.each([
  ['Latin-1', Buffer.from(TEXT, 'latin1'), 2, NOT_UTF8],
  ['GBK', Buffer.from('a\nb: \xc5\xe4\xd6\xc3', 'latin1'), 2, NOT_UTF8],
  ['truncated UTF-8', Buffer.from('a\r\r订').subarray(0, -1), 3, NOT_UTF8],
  ['UTF-16 without a mark', utf16('port=1'), 1, HAS_NUL],
  ['truncated UTF-16', utf16('\ufeffab').subarray(0, -1), 1, NOT_UTF8],
  ['UTF-8 with a NUL', Buffer.from('a\nb\0'), 2, HAS_NUL],
  ['UTF-32', Buffer.from('fffe000061000000', 'hex'), 1, HAS_NUL],
])('a file of %s is refused with its name, line and cause', async (_what, bytes, line, cause) => {
  expect(() => decodeTextFile(bytes, 'a.txt')).toThrow(`a.txt: line ${line}: ${cause}`);
  await expect(decodeByteByByte(bytes)).rejects.toThrow(cause);
});

describe('a properties file', () => {
  test('is read as Latin-1 if it is not UTF-8, and then keeps its bytes when it is rewritten', () => {
    const bytes = Uint8Array.from(Buffer.from(`# \x81\x40\n${TEXT}`, 'latin1'));
    const file = decodePropertiesFile(bytes, 'zoo.cfg');
    expect(file.text).toContain(TEXT);
    expect(encodePropertiesFile(file)).toEqual(bytes);
  });

  test('in UTF-16 is rewritten as UTF-8', () => {
    const file = decodePropertiesFile(utf16(`\ufeff${TEXT}`), 'zoo.cfg');
    expect(Buffer.from(encodePropertiesFile(file))).toEqual(Buffer.from(TEXT));
  });

  test.each([
    ['has a NUL', utf16(TEXT)],
    ['contradicts its mark', Buffer.from(`\xef\xbb\xbf${TEXT}`, 'latin1')],
  ])('that %s is refused', (_what, bytes) => {
    expect(() => decodePropertiesFile(bytes, 'zoo.cfg')).toThrow(
      /^zoo\.cfg: line \d: the text (?:is not valid UTF-8|has a NUL)/,
    );
  });
});

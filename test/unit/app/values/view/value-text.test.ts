import { describe, expect, it } from 'vitest';
import {
  encodeUtf8Text,
  detectLineEnding,
  measureLineCountAndMaxLength,
  decodeUtf8Text,
  convertLineEndings,
} from '#app/values/view/utf8-text.ts';
import { resolveViewMode, getAllowedEditorFeatures } from '#app/values/view/view-mode.ts';
import { decodeCounterValue, detectValueKind } from '#app/values/view/value-kind.ts';
import { detectTextKind } from '#core/values/text-kind.ts';
import { findJsonSyntaxProblem } from '#core/values/json-text.ts';

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Creates a seeded random number generator, so that failures are reproducible. */
function createRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
}

describe('conversion between bytes and text', () => {
  it.each([
    ['plain', utf8('hello\nworld')],
    ['byte order mark', Uint8Array.of(0xef, 0xbb, 0xbf, 0x7b, 0x7d)],
    ['only a byte order mark', Uint8Array.of(0xef, 0xbb, 0xbf)],
    ['two byte order marks', utf8('\ufeff\ufeffx')],
    ['a mark inside', utf8('a\ufeffb')],
    ['CRLF', utf8('a\r\nb\r\n')],
    ['mixed endings', utf8('a\r\nb\nc\rd')],
    ['NUL and controls', Uint8Array.of(0, 1, 2, 0x1b, 0x7f)],
    ['line separators', utf8('a\u2028b\u2029c\u0085d')],
    ['Chinese and emoji', utf8('配置 🦓')],
    ['non-characters', utf8('\uffff\ufffe')],
  ])('round-trips %s exactly', (_, bytes) => {
    const form = decodeUtf8Text(bytes);
    expect(form).not.toBeNull();
    expect(encodeUtf8Text(form!.text, form!.bom)).toEqual(bytes);
  });

  it.each([
    ['a lone continuation byte', [0x80]],
    ['an overlong NUL', [0xc0, 0x80]],
    ['a surrogate (CESU-8)', [0xed, 0xa0, 0xbd, 0xed, 0xb8, 0x80]],
    ['a cut sequence', [0xe4, 0xb8]],
    ['beyond U+10FFFF', [0xf4, 0x90, 0x80, 0x80]],
  ])('rejects %s', (_, bytes) => {
    expect(decodeUtf8Text(Uint8Array.from(bytes))).toBeNull();
  });

  it('either rejects random bytes or round-trips them', () => {
    const random = createRandom(7);
    let decoded = 0;
    for (let round = 0; round < 3000; round++) {
      const bytes = Uint8Array.from({ length: Math.floor(random() * 12) }, () =>
        random() < 0.6 ? Math.floor(random() * 128) : Math.floor(random() * 256),
      );
      const form = decodeUtf8Text(bytes);
      if (form === null) continue;

      expect(encodeUtf8Text(form.text, form.bom)).toEqual(bytes);
      decoded++;
    }
    expect(decoded).toBeGreaterThan(100);
  });

  it('detects the line ending style', () => {
    expect(detectLineEnding('one line')).toBe('none');
    expect(detectLineEnding('a\nb\n')).toBe('lf');
    expect(detectLineEnding('a\r\nb')).toBe('crlf');
    expect(detectLineEnding('a\rb\r')).toBe('cr');
    expect(detectLineEnding('a\r\nb\n')).toBe('mixed');
    expect(detectLineEnding('a\n\rb')).toBe('mixed');
    expect(detectLineEnding('a\r\r\n')).toBe('mixed');
  });

  it('converts line endings', () => {
    expect(convertLineEndings('a\r\nb\nc\rd', 'lf')).toBe('a\nb\nc\nd');
    expect(convertLineEndings('a\r\nb\nc\rd', 'crlf')).toBe('a\r\nb\r\nc\r\nd');
  });

  it('measures the number of lines and the longest line', () => {
    expect(measureLineCountAndMaxLength('')).toEqual({ longest: 0, lines: 1 });
    expect(measureLineCountAndMaxLength('ab\r\nabcd\r\na')).toEqual({ longest: 4, lines: 3 });
    expect(measureLineCountAndMaxLength('ab\rabc\n')).toEqual({ longest: 3, lines: 3 });
  });

  it('measures long texts in linear time, with or without line breaks', () => {
    const startMs = performance.now();
    measureLineCountAndMaxLength('x'.repeat(3_000_000));
    measureLineCountAndMaxLength('x\n'.repeat(1_000_000));
    measureLineCountAndMaxLength('x\r'.repeat(500_000));
    expect(performance.now() - startMs).toBeLessThan(3000);
  });
});

describe('value kind detection', () => {
  it.each([
    ['{"a":1}', 'json'],
    ['[1,2]', 'json'],
    ['{not json}', 'text'],
    ['{"a":1，"b":2}', 'json'],
    ['{“a”：1}', 'json'],
    ['[{"a":1},', 'json'],
    ['{"a":1}\n{"a":2}', 'text'],
    ['{"a":1}，', 'text'],
    ['[INFO] started', 'text'],
    ['123', 'text'],
    ['true', 'text'],
    ['<?xml version="1.0"?><a/>', 'xml'],
    ['<config><a/></config>', 'xml'],
    ['< 5', 'text'],
    ['a=1\nb = 2\n# note', 'properties'],
    ['a[0].b=1\na[0].c[1][2]=2', 'properties'],
    ['server.1=host:2888:3888:participant;0.0.0.0:2181', 'properties'],
    ['a: 1\nb:\n  - x\n  - y', 'yaml'],
    ['---\nname: x', 'yaml'],
    ['a: 1\n---\nb: [\n  2\n]', 'yaml'],
    ['{{- if .a }}\nb: 1\n{{- end }}', 'yaml'],
    ['hello', 'text'],
    ['Error: it failed', 'text'],
    ['https://host:80/a?b=c', 'text'],
  ])('classifies %s as %s', (text, kind) => {
    expect(detectTextKind(text)).toBe(kind);
    expect(detectValueKind(utf8(text)).kind).toBe(kind);
  });

  it.each([
    ['{"a":"，"，"b":2}', 9],
    ['{"a"：1}', 5],
    ['{“a”:1}', 2],
  ])('names the full-width character in %s', (text, column) => {
    expect(findJsonSyntaxProblem(text)).toMatchObject({ fault: 'fullWidth', column });
  });

  it('distinguishes null from empty', () => {
    expect(detectValueKind(null).kind).toBe('null');
    expect(detectValueKind(new Uint8Array(0)).kind).toBe('empty');
  });

  it.each([
    ['gzip', [0x1f, 0x8b, 0x08, 0, 0]],
    ['zlib', [0x78, 0x9c, 0x4b, 0x04]],
    ['zstd', [0x28, 0xb5, 0x2f, 0xfd, 0x04]],
    ['lz4', [0x04, 0x22, 0x4d, 0x18, 0x64]],
    ['snappy', [0xff, 0x06, 0x00, 0x00, 0x73, 0x4e, 0x61, 0x50, 0x70, 0x59]],
    ['java', [0xac, 0xed, 0x00, 0x05, 0x73]],
    ['hbase', [0xff, 0, 0, 0, 2, 0x61, 0x62, 0x50, 0x42, 0x55, 0x46, 0x0a, 0x01, 0xff]],
    ['counter', [0, 0, 0, 42]],
  ])('recognizes binary data with the hint %s', (hint, bytes) => {
    const found = detectValueKind(Uint8Array.from(bytes));
    expect(found.kind).toBe('binary');
    expect(found.hint).toBe(hint);
  });

  it('reads counters as signed big-endian numbers, also from a slice of a larger buffer', () => {
    expect(decodeCounterValue(Uint8Array.of(0xff, 0xff, 0xff, 0xfe))).toBe(-2n);
    expect(decodeCounterValue(Uint8Array.of(9, 9, 0, 0, 1, 0, 0, 0, 0, 7).subarray(2))).toBe(0x1_0000_0000_07n);
    expect(decodeCounterValue(Uint8Array.of(1))).toBeNull();
  });
});

describe('the view mode of a value', () => {
  const modeFor = (bytes: Uint8Array | null, mode: Parameters<typeof resolveViewMode>[0]) =>
    resolveViewMode(mode, detectValueKind(bytes), bytes?.length ?? 0);

  it('is hex for invalid UTF-8, whatever mode is selected', () => {
    for (const mode of ['auto', 'text', 'json', 'xml', 'yaml', 'properties'] as const) {
      expect(modeFor(Uint8Array.of(0xff, 0xfe), mode)).toEqual({ mode: 'hex', note: 'notUtf8', textLocked: false });
    }
  });

  it('is read-only text if the editor would change the line endings', () => {
    expect(modeFor(utf8('a\r\nb\n'), 'auto')).toEqual({ mode: 'text', note: 'mixedLineEndings', textLocked: true });
    expect(modeFor(utf8('a\rb\r'), 'text')).toEqual({ mode: 'text', note: 'oldMacLineEndings', textLocked: true });
    expect(modeFor(utf8('a\r\nb\r\n'), 'auto').textLocked).toBe(false);
  });

  it('is hex for control characters, unless text is selected', () => {
    expect(modeFor(Uint8Array.of(0, 0, 0, 1), 'auto').mode).toBe('hex');
    expect(modeFor(Uint8Array.of(0, 0, 0, 1), 'text').mode).toBe('text');
  });

  it('is hex for very large text, unless text is selected', () => {
    const large = new Uint8Array(5 * 1024 * 1024).fill(0x61);
    expect(modeFor(large, 'auto')).toMatchObject({ mode: 'hex', note: 'huge' });
    expect(modeFor(large, 'text').mode).toBe('text');
  });

  it('disables highlighting for a huge text, and also wrapping for a huge line', () => {
    expect(getAllowedEditorFeatures('short')).toEqual({ language: true, wrap: true });
    expect(getAllowedEditorFeatures('x'.repeat(800_000))).toEqual({ language: false, wrap: false });
    expect(getAllowedEditorFeatures('line of text\n'.repeat(200_000))).toEqual({ language: false, wrap: true });
    expect(getAllowedEditorFeatures('line of text\n'.repeat(5_000))).toEqual({ language: true, wrap: true });
  });
});

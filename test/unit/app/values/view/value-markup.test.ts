import { describe, expect, it } from 'vitest';
import { formatJson, findJsonSyntaxProblem, minifyJson } from '#core/values/json-text.ts';
import { formatXml, minifyXml } from '#app/values/view/xml-layout.ts';
import { findXmlSyntaxProblem } from '#core/values/syntax/xml-text.ts';

describe('JSON', () => {
  const valid = [
    '{}',
    '[]',
    ' null ',
    '"x"',
    '-0.5e+10',
    '[1,2,{"a":[]}]',
    '{"a":{"b":[true,false,null]}}',
    '"\\u00e9\\n\\/"',
    '[[[[]]]]',
    '"\u2028"',
  ];
  const invalid = [
    '',
    '  ',
    '{',
    '[1,]',
    '{"a":1,}',
    "{'a':1}",
    '{a:1}',
    '[1 2]',
    '{"a" 1}',
    '01',
    '1.',
    '.5',
    '+1',
    'tru',
    'nullx',
    '"\n"',
    '"\\x"',
    '{}{}',
    '[}',
    '1 2',
    '"open',
    '{"a":}',
    ':',
    ',',
    'NaN',
    '\ufeff{}',
    '{"a":1]',
    '-',
    '1e',
    '"\\u12g4"',
  ];

  it.each(valid)('accepts %s, as JSON.parse does', (text) => {
    expect(() => JSON.parse(text) as unknown).not.toThrow();
    expect(findJsonSyntaxProblem(text)).toBeNull();
    expect(JSON.parse(formatJson(text)!)).toEqual(JSON.parse(text));
    expect(JSON.parse(minifyJson(text)!)).toEqual(JSON.parse(text));
  });

  it.each(invalid)('rejects %j, as JSON.parse does', (text) => {
    expect(() => JSON.parse(text) as unknown).toThrow();
    expect(findJsonSyntaxProblem(text)).not.toBeNull();
    expect(formatJson(text)).toBeNull();
    expect(minifyJson(text)).toBeNull();
  });

  it('reports the position of an error', () => {
    expect(findJsonSyntaxProblem('{\n  "a": 1,\n  b: 2\n}')).toEqual({ fault: 'key', at: 14, line: 3, column: 3 });
    expect(findJsonSyntaxProblem('[1,')).toMatchObject({ fault: 'end', line: 1, column: 4 });
    expect(findJsonSyntaxProblem('{} x')).toMatchObject({ fault: 'trailing', column: 4 });
    expect(findJsonSyntaxProblem('{} []')).toMatchObject({ fault: 'trailing', column: 4 });
  });

  it('preserves long numbers, duplicate keys, escapes and key order', () => {
    const text = '{"id":12345678901234567890.10,"a":1,"a":2,"\\u0041":"\\/","big":1E400}';
    const formatted = formatJson(text)!;
    expect(formatted).toBe(
      '{\n  "id": 12345678901234567890.10,\n  "a": 1,\n  "a": 2,\n  "\\u0041": "\\/",\n  "big": 1E400\n}',
    );
    expect(minifyJson(formatted)).toBe(text);
  });

  it('formats as JSON.stringify does', () => {
    const value = { a: [1, [], {}, { b: null }], c: 'x', d: [[1], [2, [3]]] };
    expect(formatJson(JSON.stringify(value))).toBe(JSON.stringify(value, null, 2));
    expect(formatJson('{"a":1}', '\r\n')).toBe('{\r\n  "a": 1\r\n}');
  });

  it('accepts a string of 10 MB, and rejects it without its closing quote', () => {
    const text = JSON.stringify('x'.repeat(10_000_000));
    expect(findJsonSyntaxProblem(text)).toBeNull();
    expect(findJsonSyntaxProblem(text.slice(0, -1))).toMatchObject({ fault: 'string', at: 0 });
  });

  it('reports deep nesting, and checks an 800 kB line quickly', () => {
    expect(findJsonSyntaxProblem('['.repeat(20_000))).toMatchObject({ fault: 'deep' });
    const line = JSON.stringify(
      Array.from({ length: 20_000 }, (_, id) => ({ id, name: `node-${id}`, tags: ['a', 'b'] })),
    );
    expect(line.length).toBeGreaterThan(800_000);
    const startMs = performance.now();
    expect(findJsonSyntaxProblem(line)).toBeNull();
    expect(performance.now() - startMs).toBeLessThan(2000);
  });
});

describe('XML', () => {
  it.each([
    '<a/>',
    '<?xml version="1.0" encoding="UTF-8"?>\n<a b="1" c=\'2\'>x &amp; &#10; &#xA;<b/></a>',
    '<a><!-- < & --><![CDATA[ <&> ]]></a>',
    '<!DOCTYPE a [<!ELEMENT a ANY>]><a/>',
    '<n:a xmlns:n="u"><n:b/></n:a>',
    '<a\n  b="1"\n/>',
    '<配置/>',
    '<?xml version="1.0"?>\r\n<a\r\n  b="1">\r\n</a>\r\n',
    '<!DOCTYPE a [<!ENTITY e "<unclosed>">]><a>&e;</a>',
    '<!DOCTYPE a SYSTEM "missing.dtd"><a>&declaredThere;</a>',
  ])('accepts %s as well-formed', (text) => expect(findXmlSyntaxProblem(text)).toBeNull());

  it.each([
    ['', 'empty'],
    ['text', 'text'],
    ['<a>', 'unclosed'],
    ['<a></b>', 'mismatch'],
    ['</a>', 'mismatch'],
    ['<a/><b/>', 'roots'],
    ['<a b=1/>', 'attribute'],
    ['<a b="1" b="2"/>', 'doubled'],
    ['<a>&nope</a>', 'reference'],
    ['<a><!-- x</a>', 'comment'],
    ['<a/>\n<?xml version="1.0"?>', 'declaration'],
    ['<1/>', 'tag'],
    ['<a>text', 'unclosed'],
    ['<a>1 < 2</a>', 'tag'],
    ['<a/>text', 'text'],
    ['<a b="x & y"/>', 'reference'],
    ['<a b="<"/>', 'attribute'],
    ['<a>&#0;</a>', 'reference'],
    ['<a>&;</a>', 'reference'],
    ['<a>\u0001</a>', 'character'],
    ['<a>]]></a>', 'character'],
    ['<a><!-- x -- y --></a>', 'character'],
    ['<a><![CDATA[x</a>', 'comment'],
    ['<?xml encoding="UTF-8"?><a/>', 'declaration'],
  ])('rejects %s with the fault %s', (text, fault) => expect(findXmlSyntaxProblem(text)?.fault).toBe(fault));

  it('formats only between elements, and preserves text content', () => {
    const line =
      '<?xml version="1.0"?><!-- one --><a x="1>0"><b>text</b><c/><d> two <i>three</i> </d><e> </e><f><g/></f><h xml:space="preserve"> <j/> </h><k></k></a>';
    const formatted = `<?xml version="1.0"?>
<!-- one -->
<a x="1>0">
  <b>text</b>
  <c/>
  <d> two <i>three</i> </d>
  <e> </e>
  <f>
    <g/>
  </f>
  <h xml:space="preserve"> <j/> </h>
  <k></k>
</a>`;
    expect(formatXml(line)).toBe(formatted);
    expect(minifyXml(formatted)).toBe(line);
    expect(formatXml(formatted, '\r\n')).toBe(formatted.replaceAll('\n', '\r\n'));
    expect(formatXml('<a><![CDATA[<x>]]><b/></a>')).toBe('<a><![CDATA[<x>]]><b/></a>');
    expect(formatXml('<a><b></a>')).toBeNull();
  });

  it('counts columns in UTF-16 units and CRLF as one line break', () => {
    expect(findXmlSyntaxProblem('<a>😀\r\n😀</b>')).toEqual({ fault: 'mismatch', at: 9, line: 2, column: 3 });
  });

  it('checks 300,000 lines with CRLF within the test timeout', () => {
    expect(findXmlSyntaxProblem(`<a>${'x\r\n'.repeat(300_000)}</a>`)).toBeNull();
  });

  it('reports nesting that is too deep for the parser instead of throwing', () => {
    expect(findXmlSyntaxProblem('<a>'.repeat(200_000))?.fault).toBe('deep');
  });

  it('reports the position of an error', () =>
    expect(findXmlSyntaxProblem('<a>\n <b>\n </c>\n</a>')).toMatchObject({ line: 3, column: 2 }));
});

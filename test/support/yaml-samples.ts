/** Texts on which YAML parsers disagree. test/interop/console/settings-readers.test.ts asks SnakeYAML about them. */
export const YAML_DIALECT_SAMPLES: {
  /** Each has its value, with every scalar as a string. */
  readonly accepted: [string, unknown][];
  /** Each has the kind and the offset of its fault. */
  readonly rejected: [string, string, number][];
} = {
  accepted: [
    ['a:\n  b: "x\ny"\n  c: 1', { a: { b: 'x y', c: '1' } }],
    ["a:\n  - 'x\ny'\n  - z", { a: ['x y', 'z'] }],
    ['a:\n  b: [\nx\ny, &c\nz\n]\n  c: {\nd: 1\n}\ne: 2', { a: { b: ['x y', 'z'], c: { d: '1' } }, e: '2' }],
    ['a: "x"#c\nb: [y]#c\nc: x#y', { a: 'x', b: ['y'], c: 'x#y' }],
    ['  one\ntwo', 'one two'],
    ['a: |\n  x', { a: 'x' }],
    ['a: 1\rb: 2\r', { a: '1', b: '2' }],
    ['a: |\r  x\rb: |\r  y\r', { a: 'x\n', b: 'y\n' }],
    ['\ufeffa: 1', { a: '1' }],
    [`${'k'.repeat(1_000)}: 1`, { ['k'.repeat(1_000)]: '1' }],
  ],
  rejected: [
    ['a:\n  b: [\n] c: 1', 'other', 12],
    ['a: "x\n"b: 1', 'quote', 3],
    ['a: 1\nb: "x', 'quote', 8],
    ['a: [x\nb: 1\nc: 2', 'bracket', 3],
    ['a: [x,\n---\n]', 'bracket', 3],
    ['a: [@x]', 'start', 4],
    ['  ---\na: 1', 'key', 2],
    ['port:8080\nhost: a', 'key', 0],
    ['a: 1\nb:\u00a02\nc: 3', 'noBreakSpace', 7],
    ['a:\n  - b:\u00a01\n    c: 2', 'noBreakSpace', 9],
    ['a:\u00a0\n  b: 1', 'noBreakSpace', 2],
    ['a: x:\u00a0y\n  b: 2', 'colon', 3],
    ['a: 1\n: 2', 'key', 5],
    ['a: &x 1\n*x\nb: 2', 'key', 8],
    ['rules:\n  -\n!SHADOW\n', 'key', 11],
    [`${'k'.repeat(1_100)}: 1`, 'key', 0],
    ['a: 1\n  b: 2', 'colon', 3],
    ['a:\n\t', 'tab', 3],
    ['a: "\\u12"', 'escape', 4],
  ],
};

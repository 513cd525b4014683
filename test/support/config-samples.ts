/** Seeded random znode trees with the names and values that are hard to keep in a configuration file. */

import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';

// prettier-ignore
const NAMES = [
  'a', 'b', 'c', 'a.b', 'b.c', 'a.', '.a', 'l[0]', 'l[1]', 'l[3]', 'l', 'm[0][0]', 'm[0][1]', 'm[1][0]', 'm[01]', '[k]',
  'x[a.b]', 'x[', 'e[]', '404', '010', 'no', 'true', 'null', '~', '<<', '#x', '!x', '- x', 'a b', ' a', 'a ', 'a=b',
  'a: b', '"', "'", '\\', '*a', '&a', '?', '配置', 'é', '\u2028', '__proto__',
];
// prettier-ignore
const PIECES = [
  'x', 'text', '010', 'no', 'Off', 'true', 'null', '~', '0', '-0', '1.10', '1.5', '1e3', '1.0E7', '0x1F', '1_000', '12:30',
  '8080', '30s', '12345678901234567890123', '2024-01-01', '.inf', ' ', '  ', '\t', '\n', '\n', '\r', '\\', '\\u0041', '#',
  ' #', ': ', ':', '=', ',', '"', "'", '$', '{a:b}', '[', '{', '- ', '---', '#---', '|', '>', '*', '&', '!', '@', '%', '配置',
  'é', '😀', '\0', '\x7f', '\x85', '\xa0', '\u2028', '\ufeff', '\uffff',
];

/** Returns the data of each znode by its relative path. Parents come before their children. */
export function createRandomConfigTree(seed: number, size: number): Map<string, string | null> {
  const random = createSeededRandom(seed);
  const pick = <T>(items: readonly T[]): T => items[randomIntBelow(random, items.length)] as T;
  const createValue = (): string => Array.from({ length: pick([1, 1, 2, 5]) }, () => pick(PIECES)).join('');
  const tree = new Map<string, string | null>();
  // Few names give many lists and many paths with the same property name.
  const names = seed % 2 === 0 ? NAMES : NAMES.slice(0, 14);
  while (tree.size < size) {
    const parent = pick(['', '', ...tree.keys()]);
    const path = `${parent}${parent === '' ? '' : '/'}${pick(names)}`;
    if (tree.has(parent) && randomIntBelow(random, 3) > 0) tree.set(parent, pick([null, '']));
    tree.set(path, randomIntBelow(random, 8) === 0 ? pick([null, '']) : createValue());
  }
  return tree;
}

/** A file in each format with every supported construct, and the paths whose text Spring converts when it reads it. */
export const CONFIG_SAMPLES = {
  yaml: {
    text: `# The shop
server: { port: 8080, ssl.enabled: false }
defaults: &defaults
  timeout: 30s
  pool: { size: 5 }
more: &more { timeout: 1m, retries: 3 }
client:
  pool: { idle: 1 }
  <<: [*defaults, *more]
hosts:
  - zk-1
  - name: zk-2
    ports: [2181, 2281]
  - [a, [b]]
  - {}
  -
typed: { octal: 010, flag: no, version: 1.10, time: 12:30, quoted: '010', tagged: !!str no, on: x }
same: { long: 123456789012345678901234567890, rate: 0.75, day: 2024-01-01, zip: 089, name: 配置 }
empty: { nothing: , tilde: ~, text: '', list: [], map: {} }
errors: { 404: missing, '500': broken, '[a.b]': bracket }
level: INFO
level.com.shop: DEBUG
off-peak: ''
off-peak.start: '22:00'
script: |
  echo a
    echo b
folded: >-
  a
  b
`,
    converted: ['typed/flag', 'typed/octal', 'typed/on', 'typed/time', 'typed/version'],
  },
  properties: {
    text: String.raw`# The shop
#---
server.port = 8080
typed.octal: 010
typed.flag no
level=INFO
level.com.shop=DEBUG
off-peak=
off-peak.start=22:00
hosts[0]=zk-1
hosts[1].name=zk-2
tags[]=a, b\,c ,,d,
map[a.b].c=bracket
twice=first
twice=last
a\ b\=c=\ \u914d\u7f6e\t\\ # kept${' '}
long=a,\
    b
odd..name=x
raw=配置
`,
    converted: [],
  },
  json: {
    text: `{
  "server": { "port": 8080, "ssl.enabled": false },
  "hosts": ["zk-1", { "name": "zk-2", "ports": [2181] }, [["a"]], {}, null],
  "typed": { "version": 1.10, "long": 123456789012345678901234567890, "text": "\\u914d\\n" },
  "empty": { "nothing": null, "text": "", "list": [], "map": {} }
}
`,
    converted: ['typed/version'],
  },
} as const;

/** Continues quotes and brackets without indentation, which SnakeYAML accepts and YAML 1.2 does not. */
export const UNINDENTED_YAML = {
  text: `a:
  sql: "select *
  from t

 # kept\\
  joined"
  single: 'it''s
b: c'
  list: [one, # comment
  two
words, "x
  y", {k:
v}
]
  block: |
    "open
    [
  items:
  - [p,
  q]
  - "r
  s"
z: end
`,
  values: {
    'a/sql': 'select * from t\n# keptjoined',
    'a/single': "it's b: c",
    'a/list[0]': 'one',
    'a/list[1]': 'two words',
    'a/list[2]': 'x y',
    'a/list[3]/k': 'v',
    'a/block': '"open\n[\n',
    'a/items[0][0]': 'p',
    'a/items[0][1]': 'q',
    'a/items[1]': 'r s',
    z: 'end',
  },
};

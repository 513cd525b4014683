/** Commands that only read. */

import type { Scenario, Step, Tree } from '../scenario.ts';
import { below, configuration, createQueue, dubbo, growingValues, irregular, jsonValues } from '../trees.ts';
import { kafkaTopics, LARGE_SERVER, lateWideParent, loadRecordedTree, restricted, services } from '../trees.ts';

const asText = (run: string): Step => ({ run, output: 'text' });

const recipes = (): Tree => ({ 'locks/report': '', ...createQueue('jobs', 2_000, 4_500) });

const products = (): Tree => ({
  ...below('kafka', loadRecordedTree('kafka-healthy')),
  ...below('clickhouse', loadRecordedTree('clickhouse-healthy')),
});

const scenarios: Scenario[] = [
  {
    name: 'get/ordinary-values',
    tree: configuration,
    steps: [
      asText('get $ZK $ROOT/config/orders/db-crlf.properties'),
      'get $ZK $ROOT/config/orders/app.json -s',
      asText('get $ZK $ROOT/config/token-service/application.yml --decode'),
      'stat $ZK $ROOT/config',
    ],
  },
  {
    name: 'get/missing-and-unreadable',
    tree: restricted,
    steps: ['get $ZK $ROOT/app/none', 'get $ZK $ROOT/app/vault', 'sh $ZK getAcl $ROOT/app/shared'],
  },
  { name: 'get/member-gone', tree: configuration, steps: ['get $GONE,$ZK $ROOT/config/dev/db.port'] },
  { name: 'ls/queue', tree: recipes, steps: [asText('ls $ZK $ROOT/jobs'), 'ls $ZK $ROOT/jobs -l'] },
  { name: 'ls/kafka', tree: kafkaTopics, steps: [asText('ls $ZK $ROOT -R')] },
  { name: 'ls/large-server', tree: services, server: LARGE_SERVER, steps: [asText('ls $ZK $ROOT -R')] },
  { name: 'ls/large-server-chroot', tree: services, server: LARGE_SERVER, steps: [asText('ls $ZK$ROOT / -R')] },
  { name: 'tree/irregular', tree: irregular, steps: ['tree $ZK $ROOT 3', 'tree $ZK $ROOT'] },
  {
    name: 'find/dubbo',
    tree: dubbo,
    server: { name: 'Dubbo' },
    steps: ['find $ZK / --name *host-00007*', 'find $ZK $ROOT --name routers'],
  },
  {
    name: 'find/limit-before-wide-parent',
    tree: lateWideParent,
    server: { name: 'wide parent', heapMegabytes: 80 },
    steps: ['find $ZK $ROOT --name needle --limit 1'],
  },
  {
    name: 'find/kafka',
    tree: kafkaTopics,
    steps: ['find $ZK $ROOT --name topic-29*', 'find $ZK $ROOT --name state --limit 5'],
  },
  {
    name: 'find/growing-values',
    tree: growingValues,
    steps: ['find $ZK $ROOT --value 0.75', 'find $ZK $ROOT --size +1kB'],
  },
  {
    name: 'find/json-fields',
    tree: jsonValues,
    steps: [
      "find $ZK $ROOT 'value $.db.host = db1'",
      "find $ZK $ROOT 'value $..port > 5590'",
      "find $ZK $ROOT 'value $.tags[*] canary'",
      "find $ZK $ROOT 'value $.id = 9007199254740993'",
      "find $ZK $ROOT/config 'not value $.db.host'",
    ],
  },
  {
    name: 'find/text-in-values',
    tree: configuration,
    steps: [
      asText('find $ZK $ROOT --value db1'),
      "find $ZK $ROOT --regex 'pool\\.max=\\d+'",
      'find $ZK $ROOT --value db7:3306 --unescape',
    ],
  },
  { name: 'find/unreadable', tree: restricted, steps: ['find $ZK $ROOT --value v1', 'ls $ZK $ROOT -R'] },
  {
    name: 'find/link-cut',
    tree: services,
    steps: [{ run: "find $ZK $ROOT --value 'value 39'", during: [{ at: { request: 20 }, action: 'cutLink' }] }],
  },
  { name: 'du/irregular', tree: irregular, steps: ['du $ZK $ROOT --depth 2'] },
  { name: 'du/large-server-chroot', tree: services, server: LARGE_SERVER, steps: ['du $ZK$ROOT /'] },
  { name: 'export/kafka', tree: kafkaTopics, steps: ['export $ZK $ROOT -o kafka.jsonl.gz'] },
  { name: 'export/growing-values', tree: growingValues, steps: ['export $ZK $ROOT -o blobs.jsonl'] },
  { name: 'export/dubbo-consistent', tree: dubbo, steps: ['export $ZK $ROOT -o dubbo.jsonl --consistent'] },
  { name: 'export/unreadable', tree: restricted, steps: ['export $ZK $ROOT -o app.jsonl', 'diff app.jsonl $ZK $ROOT'] },
  { name: 'diff/environments', tree: configuration, steps: ['diff $ZK $ROOT/config/dev $ZK $ROOT/config/prod'] },
  {
    name: 'lens/products',
    tree: products,
    steps: [{ run: 'lens $ZK$ROOT/kafka', ignoredFields: ['title', 'text'] }, 'lens $ZK$ROOT/clickhouse'],
  },
  { name: 'locks/queue', tree: recipes, steps: ['locks $ZK $ROOT'] },
  {
    name: 'check/large-server',
    tree: services,
    server: LARGE_SERVER,
    // Their output is mostly measurements, which no two servers share.
    steps: [
      { run: 'check $ZK --fail-on error', output: 'none' },
      { run: 'sessions $ZK', output: 'none' },
    ],
  },
];

export const READING_SCENARIOS = scenarios.map((scenario): Scenario => ({ ...scenario, isReadOnly: true }));

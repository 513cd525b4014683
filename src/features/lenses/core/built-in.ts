/** Lists the built-in lenses, in display order. */

import { clickHouseLens } from './clickhouse/lens.ts';
import { dubboLens } from './dubbo/lens.ts';
import { hdfsLens } from './hadoop/hdfs.ts';
import { yarnLens } from './hadoop/yarn.ts';
import { hbaseLens } from './hbase/lens.ts';
import { helixLens } from './helix/lens.ts';
import { kafkaLens } from './kafka/lens.ts';
import type { Lens } from './kit/lens.ts';
import { patroniLens } from './patroni/lens.ts';
import { solrLens } from './solr/lens.ts';
import { zooKeeperLens } from './zookeeper/lens.ts';

export const BUILT_IN_LENSES: readonly Lens[] = [
  kafkaLens,
  clickHouseLens,
  dubboLens,
  solrLens,
  hdfsLens,
  yarnLens,
  hbaseLens,
  patroniLens,
  helixLens,
  zooKeeperLens,
];

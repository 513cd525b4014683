/** Lists the built-in lenses, in display order. */

import { clickHouse } from './clickhouse/lens.ts';
import { dubbo } from './dubbo/lens.ts';
import { hdfs } from './hadoop/hdfs.ts';
import { yarn } from './hadoop/yarn.ts';
import { hbase } from './hbase/lens.ts';
import { helix } from './helix/lens.ts';
import { kafka } from './kafka/lens.ts';
import type { Lens } from './kit/lens.ts';
import { patroni } from './patroni/lens.ts';
import { solr } from './solr/lens.ts';
import { zooKeeper } from './zookeeper/lens.ts';

export const BUILT_IN: readonly Lens[] = [kafka, clickHouse, dubbo, solr, hdfs, yarn, hbase, patroni, helix, zooKeeper];

/** HDFS with automatic failover: which NameNode is active in each nameservice (ZKFailoverController, HAZKInfo.proto). */

import { nodeName } from '../../model/zpath.ts';
import type { Lens } from '../kit/lens.ts';
import { counted } from '../kit/phrases.ts';
import { electionReport, ELECTOR_NAMES, fieldsIn, isConfirmed, readElections, type Role } from './elector.ts';
import { NODES, WORDS } from './texts.ts';

const NAME_NODE: Role = { role: 'NameNode', fields: ['nameserviceId', 'namenodeId', 'hostname', 'port', 'zkfcPort'] };

export const hdfs: Lens = {
  id: 'hdfs',
  name: 'HDFS',
  usual: ['hadoop-ha*'],
  telltales: ELECTOR_NAMES,
  nodes: [
    ['', NODES.hdfs],
    ['{name}', NODES.nameservice],
    ['{name}/ActiveStandbyElectorLock', NODES.lock, (node) => fieldsIn(node, NAME_NODE)],
    ['{name}/ActiveBreadCrumb', NODES.crumb, (node) => fieldsIn(node, NAME_NODE)],
  ],

  async recognise(tree, names, expected) {
    const isNamed = nodeName(tree.root).startsWith('hadoop-ha');
    if (!isNamed && !expected && !/hadoop|hdfs/i.test(nodeName(tree.root))) return null;
    const certain = await isConfirmed(tree, names, NAME_NODE);
    return certain === null || (!certain && !isNamed)
      ? null
      : { certain, brief: counted([WORDS.nameservices, names.length]) };
  },

  read: async (tree) => electionReport(await readElections(tree, await tree.names(''), NAME_NODE), NAME_NODE),
};

/**
 * Defines the lens for HDFS automatic failover, which shows the active NameNode of each nameservice
 * (ZKFailoverController, HAZKInfo.proto).
 */

import { nodeName } from '../../../../core/model/zpath.ts';
import type { Lens } from '../kit/lens.ts';
import { counted } from '../kit/phrases.ts';
import {
  describeElection,
  ELECTOR_NAMES,
  fieldsIn,
  finding,
  findPersistentLocks,
  isConfirmed,
  readElections,
  summarizeElections,
  type Role,
} from './elector.ts';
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

  async read(tree) {
    const elections = await readElections(tree, await tree.names(''), NAME_NODE);
    const vacant = elections.filter(({ lock }) => lock === null);
    return {
      ...summarizeElections(elections, NAME_NODE),
      findings: [
        ...finding(
          'noSuccessor',
          vacant.filter(({ crumb }) => crumb !== null),
          describeElection,
        ),
        ...finding(
          'noCandidate',
          vacant.filter(({ crumb }) => crumb === null),
        ),
        ...finding(
          'fencing',
          elections.filter(({ isFencing }) => isFencing),
          describeElection,
        ),
        ...findPersistentLocks(elections),
      ],
    };
  },
};

/** The titles and details of the checks before and after a server is stopped. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const checkMessages = defineMessages('maintenanceCheck', {
  votersSynced: 'All other voters are synced',
  oneLeader: 'The ensemble has one leader',
  membersAgree: 'Responding servers agree on the members',
  quorumHolds: 'Quorum holds without this server',
  restarted: 'The server has restarted',
  serving: 'It serves requests',
  caughtUp: 'It has caught up with the leader',
  ensembleHealthy: 'The other servers are still synced',
  count: '{count} of {total}',
  name: '{name}',
  offline: '{name} is not serving requests',
  behind: '{name} is not synced',
  noAddress:
    'server {id} was not found. It is down or not reachable from here. Add its client address to the connection string',
  noStatus: 'the state of {name} is unknown ({reason})',
  noServer: 'no server reported its status ({reason})',
  noLeader: 'no server reports that it is the leader',
  leaderNotFound: 'the leader was not found. List all servers in the connection string',
  notCompared: '{name} cannot be compared with the leader',
  severalLeaders: '{names} each report that they are the leader',
  changed: 'the leader or the configuration changed during the check. Check again',
  membersUnknown:
    'the member list is unknown. Allow reading /zookeeper/config or the conf command. For ZooKeeper 3.4, use --zoo-cfg',
  membersDiffer: '{name} has a different member list',
  leaderListInDoubt:
    'the leader reports a different member list than its followers. Either it has not restarted since zoo.cfg changed, or it reports an old list from its snapshot. Check that every zoo.cfg has the same server lines and that all followers are synced, and then restart the leader',
  notMember: 'server {id} is not a member. The members are {ids}',
  outsideQuorum:
    'A server that is not a member does not affect the quorum. If you have removed it, you can stop it. Otherwise, check the myid',
  standalone: 'a standalone server has no other server to take over',
  noQuorum: 'only {count} of {total} voters would remain in sync, which is not a quorum',
});

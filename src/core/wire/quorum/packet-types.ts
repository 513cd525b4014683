/** The type codes of the packets between the leader and its learners (the constants in Apache's Leader class). */

export const QUORUM_PACKET_TYPE = {
  request: 1,
  proposal: 2,
  ack: 3,
  commit: 4,
  ping: 5,
  revalidate: 6,
  sync: 7,
  inform: 8,
  commitAndActivate: 9,
  newLeader: 10,
  followerInfo: 11,
  upToDate: 12,
  diff: 13,
  trunc: 14,
  snap: 15,
  observerInfo: 16,
  leaderInfo: 17,
  ackEpoch: 18,
  informAndActivate: 19,
} as const;

/** The protocol version that both sides announce, which is ZAB 1.0 (LearnerInfo.protocolVersion, LEADERINFO). */
export const LEARNER_PROTOCOL_VERSION = 0x1_0000;

/** The string that follows the snapshot data in a SNAP sync (LearnerHandler). */
export const SNAPSHOT_SIGNATURE = 'BenWasHere';

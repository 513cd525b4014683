/** One-sentence definitions of ZooKeeper terms, which the UI shows where a term appears. */

export const glossaryMessages = {
  znode: 'A znode is a node of ZooKeeper’s tree: it has a path, a small value, and may have children.',
  ephemeral: 'An ephemeral node belongs to the session that made it, and goes when that session ends.',
  session: 'A session is one client’s stay with the ensemble; it outlives short breaks of the connection.',
  zxid: 'A zxid is the number of a transaction: every change gets the next one, so the higher zxid is the newer.',
  epoch: 'An epoch is the reign of one leader; each election begins the next.',
  quorum: 'A quorum is a majority of the voting servers: without one nothing can be written.',
  leader: 'The leader puts all changes in order; the other servers follow it.',
  follower: 'A follower answers reads, passes changes on to the leader, and votes.',
  observer: 'An observer answers like any server and has no vote, so it makes nobody wait.',
};

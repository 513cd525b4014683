/** Messages for the Space view, which shows the largest subtrees. */

export const spaceUsageTexts = {
  measuring: 'Measuring…',
  total: '{size} in {n} {n|znode|znodes}',
  about: 'About {size} in {n} {n|znode|znodes}',
  estimated: 'Estimated from a sample of {n} {n|znode|znodes}. A few large znodes can distort the result.',
  notYet: 'Not measured yet',
  costText:
    'A full scan sends one request per znode. An estimate needs a few thousand requests in total. Neither reads znode data.',
  sample: 'Estimate from sample',
  countAll: 'Scan all znodes',
  countAllIn: 'Scan all znodes (about {time})',
  failed: 'The size analysis failed',
  wholeTree: 'Whole tree',
  by: 'Measure by',
  bytes: 'Size',
  nodes: 'Znodes',
  ephemerals: 'Ephemeral',
  children: 'Children',
  share: '% of total',
  actions: 'Actions',
  enter: 'Drill down',
  map: 'Treemap of subtree sizes. The table below shows the same data.',
  rest: 'Other',
  largest: 'Rankings',
  tables: {
    subtrees: 'Largest subtrees',
    values: 'Largest znodes',
    lists: 'Most children',
  },
  ofLimit: '% of jute.maxbuffer ({limit})',
  nearLimit: 'Znodes close to the jute.maxbuffer limit',
  near: {
    values: 'The data of {path} is {size}, which is {percent}% of jute.maxbuffer',
    valuesText: 'The server disconnects a client that writes data larger than jute.maxbuffer.',
    lists: 'The child list of {path} ({n} {n|child|children}) is {percent}% of jute.maxbuffer',
    unlisted:
      'The child list of {path} ({n} {n|child|children}) was not read. With typical names, it is {percent}% of jute.maxbuffer',
    listsText: 'Java clients cannot read a child list that exceeds jute.maxbuffer. Zooscope can still read it.',
  },
  listBytes: 'Child list size',
};

/** Messages for the Space view, which shows the largest subtrees. */

export const spaceUsageMessages = {
  measuring: 'Measuring…',
  total: '{size} in {n} znode | {size} in {n} znodes',
  about: 'About {size} in {n} znode | About {size} in {n} znodes',
  estimated:
    'Estimated from {n} znode; a few large values can distort the result | Estimated from {n} znodes; a few large values can distort the result',
  notYet: 'Not measured yet',
  costText: 'A full scan sends one request per znode. Sampling needs a few thousand requests. No data is read.',
  sample: 'Estimate from sample',
  countAll: 'Scan all',
  countAllIn: 'Scan all, about {time}',
  failed: 'The size analysis failed',
  wholeTree: 'Whole tree',
  by: 'Measure',
  bytes: 'Size',
  nodes: 'Znodes',
  ephemerals: 'Ephemeral',
  children: 'Children',
  share: 'Share',
  ways: 'Actions',
  enter: 'Drill down',
  map: 'Treemap of the subtrees. The table below has the same data.',
  rest: 'Other',
  largest: 'Ranking',
  tables: {
    subtrees: 'Largest subtrees',
    values: 'Largest values',
    lists: 'Most children',
  },
  ofLimit: '% of jute.maxbuffer ({limit})',
  nearLimit: 'Near a limit',
  near: {
    values: '{path} holds {size}: {percent}% of jute.maxbuffer',
    valuesText: 'Above the limit, the server disconnects the client that writes it.',
    lists:
      '{path} has {n} child: the list takes {percent}% of jute.maxbuffer | {path} has {n} children: the list takes {percent}% of jute.maxbuffer',
    listsText: 'Above the limit, Java clients cannot list these children. Zooscope still can.',
  },
  listBytes: 'Size of names',
};

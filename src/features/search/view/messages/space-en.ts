/** Messages for the Space view, which shows the largest subtrees. */

export const spaceUsageMessages = {
  question: 'What fills the tree?',
  measuring: 'Measuring…',
  total: '{size} in {n} node | {size} in {n} nodes',
  about: 'About {size} in {n} node | About {size} in {n} nodes',
  estimated:
    'Estimated from {n} node; a few large values can put sizes far off, either way | Estimated from {n} nodes; a few large values can put sizes far off, either way',
  notYet: 'Nothing is measured yet',
  costText: 'Counting takes a small request for each node, a sample a few thousand in all. No value is read.',
  sample: 'Estimate from a sample',
  countAll: 'Count all',
  countAllIn: 'Count all, about {time}',
  again: 'Count again',
  failed: 'It could not be measured',
  wholeTree: 'Whole tree',
  by: 'What the area shows',
  bytes: 'Size',
  nodes: 'Nodes',
  ephemerals: 'Ephemeral',
  children: 'Children',
  share: 'Share',
  ways: 'Look closer',
  enter: 'Go in',
  map: 'The subtrees by area; the table below has the same',
  rest: 'All the rest',
  largest: 'What is listed',
  tables: {
    subtrees: 'Largest subtrees',
    values: 'Largest values',
    lists: 'Longest lists of children',
  },
  ofLimit: 'Of jute.maxbuffer, {limit}',
  nearLimit: 'Near a limit',
  near: {
    values: '{path} holds {size}: {percent}% of jute.maxbuffer',
    valuesText: 'Past the limit the server drops the connection of whoever writes it.',
    lists:
      '{path} has {n} child: the list takes {percent}% of jute.maxbuffer | {path} has {n} children: the list takes {percent}% of jute.maxbuffer',
    listsText: 'Past the limit Java clients cannot list them any more. Zooscope still can.',
  },
  listBytes: 'Names alone',
};

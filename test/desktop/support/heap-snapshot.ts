/** Splits a V8 heap snapshot into data and code. V8 keeps compiling for as long as a program runs, which is no leak. */

interface HeapSnapshot {
  readonly snapshot: {
    readonly meta: Record<'node_fields' | 'edge_fields', string[]> & Record<'node_types' | 'edge_types', [string[]]>;
  };
  readonly nodes: number[];
  readonly edges: number[];
  readonly strings: string[];
}

export interface HeapSizes {
  /** The bytes of objects, strings, array buffers and DOM nodes. */
  readonly data: number;
  /** The bytes of bytecode, machine code, type feedback and the source text of scripts. */
  readonly code: number;
}

export function measureHeapSnapshot(json: string): HeapSizes {
  const { snapshot, nodes, edges, strings } = JSON.parse(json) as HeapSnapshot;
  const { meta } = snapshot;
  const readNode = (node: number, field: string): number => nodes[node + meta.node_fields.indexOf(field)]!;
  const readEdge = (edge: number, field: string): number => edges[edge + meta.edge_fields.indexOf(field)]!;
  const sources = new Set<number>();
  let total = 0;
  let code = 0;
  for (let node = 0, firstEdge = 0; node < nodes.length; node += meta.node_fields.length) {
    const endEdge = firstEdge + readNode(node, 'edge_count') * meta.edge_fields.length;
    total += readNode(node, 'self_size');
    if (meta.node_types[0][readNode(node, 'type')] === 'code') {
      code += readNode(node, 'self_size');
      for (let edge = firstEdge; edge < endEdge; edge += meta.edge_fields.length) {
        const isInternal = meta.edge_types[0][readEdge(edge, 'type')] === 'internal';
        if (isInternal && strings[readEdge(edge, 'name_or_index')] === 'source') sources.add(readEdge(edge, 'to_node'));
      }
    }
    firstEdge = endEdge;
  }
  for (const source of sources) code += readNode(source, 'self_size');
  return { data: total - code, code };
}

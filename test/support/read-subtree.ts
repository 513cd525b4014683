import type { ZooKeeper } from '#core/client/api.ts';

/** Returns a line for each readable znode of a subtree, with its path, its value and the permissions of its ACL. */
export async function readSubtree(client: ZooKeeper, path: string): Promise<string[]> {
  try {
    const { data } = await client.getData(path);
    const { acl } = await client.getACL(path);
    const { children } = await client.getChildren(path);

    const lines = [`${path} "${Buffer.from(data ?? []).toString()}" ${acl.map(({ perms }) => perms).join()}`];
    for (const name of children.toSorted()) lines.push(...(await readSubtree(client, `${path}/${name}`)));
    return lines;
  } catch (error) {
    // The client may be that of another release, with its own error classes.
    if (['NoNode', 'NoAuth'].includes((error as { code: string }).code)) return [];
    throw error;
  }
}

import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { isInSubtree } from '#core/model/znode-path.ts';

/** Returns a function that opens a znode by its path on the server. A znode outside the chroot cannot be opened. */
export function useOpenServerPath(connectionId: string, getChroot: () => string): (path: string) => void {
  const workbench = useWorkbenchStore();
  return (path) => {
    const chroot = getChroot();
    if (isInSubtree(path, chroot || '/')) workbench.openNode(connectionId, path.slice(chroot.length) || '/');
  };
}

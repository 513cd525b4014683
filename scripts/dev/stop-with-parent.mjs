/**
 * This module is preloaded into the dev server's backend, and shuts it down when its IPC channel closes. Unlike a
 * signal, this allows a clean shutdown on Windows, and it also works when the dev server is killed.
 */
function stop() {
  const hasHandler = process.emit('SIGTERM', 'SIGTERM');
  if (!hasHandler) process.exit(0);
}

if (process.connected) process.once('disconnect', stop);
else stop();

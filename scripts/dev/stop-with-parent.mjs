/**
 * The dev server preloads this module into the backend process. The module shuts the backend down when the IPC channel
 * to the dev server closes. Unlike a signal, this allows a clean shutdown on Windows. It also works if the dev server
 * is killed.
 */
function stop() {
  const hasHandler = process.emit('SIGTERM', 'SIGTERM');
  if (!hasHandler) process.exit(0);
}

if (process.connected) process.once('disconnect', stop);
else stop();

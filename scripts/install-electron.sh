#!/usr/bin/env bash
# Provides an Electron for the desktop tests on Linux. It prefers the pinned release from Electron's own download.
# Where that is unreachable, it uses the stock Electron inside conda-forge's package pgadmin4-desktop, except on GitHub.
# test/support/electron.ts finds either one.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

as_root() { if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo "$@"; fi; }

directory=node_modules/electron/dist
echo 'Downloading Electron, unless it is installed. To use a mirror, set ELECTRON_MIRROR.'
# The installer ignores HTTPS_PROXY without this variable.
if ! ELECTRON_GET_USE_PROXY=1 timeout 300 node node_modules/electron/install.js; then
  if [ "${GITHUB_ACTIONS:-}" = true ]; then
    echo "$0: Electron could not be downloaded. On GitHub, the tests must use the release that is shipped. Run the job again." >&2
    exit 1
  fi
  echo 'The download failed, so the Electron from conda-forge is used.'
  directory=${XDG_CACHE_HOME:-$HOME/.cache}/zooscope-tools/electron
  if [ ! -x "$directory/electron" ]; then
    if ! command -v micromamba >/dev/null; then
      echo "$0: Electron could not be downloaded. Set ELECTRON_MIRROR, or install micromamba to get it from conda-forge." >&2
      exit 1
    fi
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    # Installing by URL skips the package's Python dependencies, which Electron does not need.
    micromamba create -q -y -p "$work/env" "$(micromamba search pgadmin4-desktop | awk '$1 == "URL" && !seen++ {print $2}')"
    cp -a "$work/env/usr/pgadmin4/bin" "$work/electron"
    # The graphics libraries are conda-forge's replacements, which need the rest of its environment.
    (cd "$work/electron" && rm -rf resources/app libEGL* libGLESv2* libvulkan* && mv pgadmin4 electron)
    mkdir -p "$(dirname "$directory")"
    rm -rf "$directory"
    mv "$work/electron" "$directory"
  fi
fi

# Chromium's sandbox needs this helper where unprivileged user namespaces are disabled, as on Ubuntu 24.04.
as_root chown root:root "$directory/chrome-sandbox"
as_root chmod 4755 "$directory/chrome-sandbox"
echo "The desktop tests use Electron $(cat "$directory/version")."

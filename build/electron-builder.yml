# The configuration of the desktop packages. `npm run package` stages the app, adds its directory as directories.app,
# and calls electron-builder. docs/tested.md says which packages are tested.
appId: example.zooscope.Zooscope
productName: Zooscope
copyright: Licensed under the Apache License 2.0
directories:
  output: dist
  buildResources: build
# Each package includes only the keyring binary for its own CPU architecture.
files:
  - '**/*'
  - '!**/*.map'
  - '!node_modules/@napi-rs/keyring-!(*-${arch}*){,/**/*}'
asar: true
asarUnpack:
  - node_modules/@napi-rs/**
  - node_modules/kerberos/build/**
  - resources/ZooInspectorAdapter.java
npmRebuild: false
artifactName: ${productName}-${version}-${os}-${arch}.${ext}
# Without a publish target, the app does not check for updates. The release workflow sets one.
publish: null
# Otherwise a release candidate would check rc.yml, which never lists the final release.
detectUpdateChannel: false
electronFuses:
  # Local servers and the `zooscope` command are this same program run as plain Node.
  runAsNode: true
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  # The app has no cookies, and their key would open the keychain at every start.
  enableCookieEncryption: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  loadBrowserProcessSpecificV8Snapshot: false
  grantFileProtocolExtraPrivileges: false
# The older toolsets always start an AppImage without Chromium's sandbox. This one does so only where user namespaces
# are unavailable, and the app then shows a warning.
toolsets:
  appimage: 1.0.3
protocols:
  - name: ZooKeeper
    schemes: [zk]
linux:
  # `zooscope` is the command; the window's program is named so that both can be on PATH.
  executableName: zooscope-desktop
  syncDesktopName: true
  category: Development
  synopsis: An admin client for Apache ZooKeeper
  maintainer: The Zooscope authors <authors@zooscope.example>
  icon: build/icons
  # build/linux/mime.xml defines the first type. Some systems report an export as one of the others.
  mimeTypes: [application/x-zooscope-export, application/jsonl, application/x-ndjson]
  extraResources:
    - from: build/bin/zooscope
      to: bin/zooscope
  target: [AppImage, deb, rpm, tar.gz]
deb:
  packageCategory: devel
  # The libraries that the binaries link to; test/desktop/packed.test.ts checks the list. Debian 13 and Ubuntu 24.04
  # use the t64 names. These come first, because the old name libasound2 is also provided by an incompatible package.
  depends:
    - libasound2t64 | libasound2
    - libatk-bridge2.0-0t64 | libatk-bridge2.0-0
    - libatk1.0-0t64 | libatk1.0-0
    - libatspi2.0-0t64 | libatspi2.0-0
    - libc6
    - libcairo2
    - libcups2t64 | libcups2
    - libdbus-1-3
    - libexpat1
    - libgbm1
    - libgcc-s1
    - libglib2.0-0t64 | libglib2.0-0
    - libgtk-3-0t64 | libgtk-3-0
    - libnspr4
    - libnss3
    - libpango-1.0-0
    - libstdc++6
    - libudev1
    - libx11-6
    - libxcb1
    - libxcomposite1
    - libxdamage1
    - libxext6
    - libxfixes3
    - libxkbcommon0
    - libxrandr2
    # Electron loads or runs these on demand.
    - libnotify4
    - libsecret-1-0
    - xdg-utils
  recommends: [openssh-client]
  fpm:
    - --before-remove=build/linux/before-remove
    - build/linux/zooscope=/usr/bin/zooscope
    - build/linux/mime.xml=/usr/share/mime/packages/zooscope.xml
rpm:
  fpm:
    # Otherwise the links in /usr/lib/.build-id conflict with those of any other app with the same Electron.
    - --rpm-rpmbuild-define=_build_id_links none
    # electron-builder's default dependencies lack these two libraries.
    - --depends=libasound.so.2()(64bit)
    - --depends=libgbm.so.1()(64bit)
    - build/linux/zooscope=/usr/bin/zooscope
    - build/linux/mime.xml=/usr/share/mime/packages/zooscope.xml
mac:
  category: public.app-category.developer-tools
  icon: build/icon.icns
  # This is the minimum of the pinned Electron.
  minimumSystemVersion: '13.0'
  # Since macOS 15, the user must allow connections to the local network.
  extendInfo:
    NSLocalNetworkUsageDescription: Zooscope connects to the ZooKeeper servers and SSH hosts that you specify.
  hardenedRuntime: true
  gatekeeperAssess: false
  entitlements: build/entitlements.mac.plist
  entitlementsInherit: build/entitlements.mac.inherit.plist
  extraResources:
    - from: build/bin/zooscope
      to: bin/zooscope
  fileAssociations:
    - ext: jsonl
      name: Zooscope export
      role: Editor
      rank: Alternate
  # Users install the dmg, and the updater downloads the zip.
  target: [dmg, zip]
win:
  icon: build/icon.ico
  extraResources:
    - from: build/bin/zooscope.cmd
      to: bin/zooscope.cmd
  # The zip is the portable app, which needs no installation.
  target: [nsis, zip]
nsis:
  oneClick: false
  perMachine: false
  allowToChangeInstallationDirectory: true
  # An installer for both CPU architectures would be twice as large.
  buildUniversalInstaller: false
  include: build/installer.nsh

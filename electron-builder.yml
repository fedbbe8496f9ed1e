appId: app.quire.Quire
productName: Quire
copyright: MIT, the Quire authors
# Everything the app runs is bundled into dist; no module travels beside it.
files:
  - dist/main.js
  - dist/preload.cjs
  - dist/desktop/*.cjs
  # For `mcp`.
  - dist/cli/*.cjs
  - dist/icons/**/*
  - dist/ocr/*
  - dist/renderer/**/*
  - package.json
  - "!node_modules"
# GTK and other programs open these, and cannot read inside the archive.
extraResources:
  - { from: dist/licences.txt, to: licences.txt }
  # Not from dist: a file that is named here is left out of the archive, where the windows look for their icon.
  - { from: src-main/entry/shell/resources/icons/256x256.png, to: icon.png }
directories: { output: release, buildResources: src-main/entry/shell/resources }
# A placeholder: electron-builder makes no deb without a homepage.
extraMetadata: { homepage: https://quire.example }
asar: true
npmRebuild: false
afterPack: src-main/entry/shell/resources/after-pack.mjs
electronFuses:
  # Changing fuses breaks the signature, and Apple Silicon starts nothing unsigned. A certificate, if there is one, signs over this.
  resetAdHocDarwinSignature: true
  runAsNode: false
  enableCookieEncryption: true
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  loadBrowserProcessSpecificV8Snapshot: false
  grantFileProtocolExtraPrivileges: false
# Links to notes: in the Info.plist, the registry and the menu entry.
protocols: [{ name: Quire note, schemes: [quire-note] }]
# The older tools give the AppImage's menu entry a --no-sandbox.
toolsets: { appimage: 1.0.3 }
linux:
  target: [AppImage, deb]
  executableName: quire
  # The app's files are copied over the launcher that electron-builder writes, which would turn the sandbox off.
  extraFiles: [{ from: src-main/entry/shell/resources/AppRun, to: AppRun }]
  maintainer: The Quire authors
  # The menu entry is named as package.json's desktopName says: Wayland knows the app by it.
  syncDesktopName: true
  category: Office
  synopsis: Markdown notes that sync between your devices
  # Shown by software centres, and by menus below the name.
  description: Keeps your notes in sync on all your devices, with no cloud and no account.
# For "Open with". No mimeapps.list is written, so a default stays. Each target has its own list, because the builder adds to it.
appImage:
  mimeTypes: [text/markdown]
deb:
  mimeTypes: [text/markdown]
  # electron-builder's own list, and the last two: without them Electron does not start.
  depends: [libgtk-3-0, libnotify4, libnss3, libxss1, libxtst6, xdg-utils, libatspi2.0-0, libuuid1, libsecret-1-0, libasound2, libgbm1]
  # Only an installed app is found by its command's name.
  desktop:
    entry: { Keywords: notes;markdown;writing;, Actions: QuickNote; }
    desktopActions:
      QuickNote: { Name: Quick note, Exec: quire --quick-note }
mac:
  target: dmg
  category: public.app-category.productivity
  hardenedRuntime: true
  # Alternate: listed under "Open With", and not made the default.
  fileAssociations: [{ ext: [md, markdown], name: Markdown, role: Viewer, rank: Alternate }]
  extendInfo:
    # Without both, macOS refuses the local network without a word.
    NSLocalNetworkUsageDescription: Quire finds your other devices on this network and syncs your notes with them.
    NSBonjourServices: [_quire._tcp]
    # App Nap would delay a leader's heartbeats.
    NSAppSleepDisabled: true
    # A reminder stays on the screen, with its buttons.
    NSUserNotificationAlertStyle: alert
win:
  target: nsis
nsis:
  include: src-main/entry/shell/resources/installer.nsh
  oneClick: false
  perMachine: false
  allowToChangeInstallationDirectory: true

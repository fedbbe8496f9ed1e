/** A desktop entry (freedesktop.org, 1.5). Each argument is quoted, because a path may contain spaces. */
export function autostartEntry(command: readonly string[]): string {
  const exec = command
    .map(
      (part) =>
        `"${part
          .replace(/(["`$\\])/g, '\\$1')
          .replaceAll('\\', '\\\\')
          .replaceAll('%', '%%')}"`,
    )
    .join(' ')
  return `[Desktop Entry]
Type=Application
Name=Quire
Comment=Keeps your notes in sync on all your devices
Exec=${exec}
Icon=quire
Terminal=false
X-GNOME-Autostart-enabled=true
`
}

/** Desktop environments disable an entry with a key in the file, instead of deleting the file. */
export function isSwitchedOn(entry: string): boolean {
  return !/^(Hidden=true|X-GNOME-Autostart-enabled=false)\s*$/m.test(entry)
}

/** The arguments on the Exec line, still quoted. */
export function argumentsOf(entry: string): string | null {
  return /^Exec="(?:[^"\\]|\\.)*"(.*)$/m.exec(entry)?.[1] ?? null
}

/** The program on the Exec line, still quoted. */
export function programOf(entry: string): string | null {
  return /^Exec=("(?:[^"\\]|\\.)*")/m.exec(entry)?.[1] ?? null
}

/** The same for macOS (launchd.plist(5)). The app may have started other collections, which must outlive it. */
export function launchAgent(label: string, command: readonly string[]): string {
  const element = (text: string): string =>
    `<string>${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</string>`
  return `<?xml version="1.0" encoding="UTF-8"?>
<plist version="1.0">
<dict>
<key>Label</key>${element(label)}
<key>ProgramArguments</key><array>${command.map(element).join('')}</array>
<key>RunAtLoad</key><true/>
<key>ProcessType</key><string>Interactive</string>
<key>AbandonProcessGroup</key><true/>
</dict>
</plist>
`
}

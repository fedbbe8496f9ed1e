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

import { existsSync, readFileSync } from 'node:fs'

/** A firewall that an unprivileged process can detect on this machine. Its rules cannot be read. */
export type LocalFirewall = 'ufw' | 'firewalld' | 'windows' | 'macos'

const ufwSettings = '/etc/ufw/ufw.conf'
/** One of these files exists while firewalld runs, with or without systemd. */
const firewalldSigns = ['/run/systemd/units/invocation:firewalld.service', '/run/firewalld.pid']

/** Null: none that we know. Windows and macOS always have theirs. */
export function localFirewall(
  platform: NodeJS.Platform = process.platform,
  read: (path: string) => string | null = textOf,
): LocalFirewall | null {
  if (platform === 'win32') return 'windows'
  if (platform === 'darwin') return 'macos'
  if (/^ENABLED=yes/im.test(read(ufwSettings) ?? '')) return 'ufw'
  return firewalldSigns.some((path) => read(path) !== null) ? 'firewalld' : null
}

function textOf(path: string): string | null {
  try {
    return existsSync(path) ? readFileSync(path, 'utf8') : null
  } catch {
    return '' // the file exists but is not readable
  }
}

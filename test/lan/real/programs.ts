import { type ExecFileSyncOptions, execFileSync } from 'node:child_process'

/** What the scenarios run beside Quire, by the package of Debian that it comes in. */
const packages: Readonly<Record<string, string>> = {
  'avahi-daemon': '/usr/sbin/avahi-daemon',
  ufw: '/usr/sbin/ufw',
  firewalld: '/usr/sbin/firewalld',
  dbus: '/usr/bin/dbus-daemon',
  nftables: '/usr/sbin/nft',
  socat: '/usr/bin/socat',
  'vde-switch': '/usr/bin/vde_switch',
  'vde-wirefilter': '/usr/bin/wirefilter',
}

/** Installs the missing programs, and prints that. Use a dedicated machine: some of them start at boot from then on. */
export function installPrograms(print: (line: string) => void): void {
  const missing = Object.entries(packages)
    .filter(([, path]) => !isThere(path))
    .map(([name]) => name)
  if (missing.length === 0) return
  print(`installing ${missing.join(', ')} with apt-get`)
  const options: ExecFileSyncOptions = { stdio: ['ignore', 'ignore', 'inherit'], env: quietly }
  const patient = ['-y', '-q', '-o', 'DPkg::Lock::Timeout=300']
  execFileSync('apt-get', ['update', ...patient], options)
  execFileSync('apt-get', ['install', ...patient, '--no-install-recommends', ...missing], options)
}

const quietly = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }

function isThere(path: string): boolean {
  try {
    execFileSync('test', ['-x', path])
    return true
  } catch {
    return false
  }
}

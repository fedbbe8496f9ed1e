/** Other programs on a machine, in their default configuration, and isolated from the host that runs the scenarios. */
import type { ChildProcess } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { until } from '../../support/headless-device.ts'
import type { Lan } from '../namespaces.ts'

const avahiSettings = `[server]
use-ipv4=yes
use-ipv6=yes
enable-dbus=no
[wide-area]
enable-wide-area=no
[publish]
publish-workstation=yes
`

/** avahi, which answers on the same port. */
export async function avahi(lan: Lan, machine: number): Promise<ChildProcess> {
  const folder = mkdtempSync(join(tmpdir(), 'quire-avahi-'))
  const settings = join(folder, 'avahi.conf')
  writeFileSync(settings, avahiSettings)
  // Its process file has one place, and each machine needs its own.
  const start = `mount -t tmpfs tmpfs /run && mkdir /run/avahi-daemon && exec avahi-daemon --no-drop-root --no-chroot --no-rlimits --file ${settings}`
  const child = lan.program(machine, 'sh', ['-c', start])
  await waitForOutput(child, /Server startup complete/)
  return child
}

/** Resolves once a program has printed the text that shows it is ready. */
async function waitForOutput(child: ChildProcess, pattern: RegExp): Promise<void> {
  let text = ''
  for (const output of [child.stdout, child.stderr]) {
    output?.on('data', (data: Buffer) => {
      text += data
    })
  }
  await until(`a program to say ${pattern}`, () => {
    if (child.exitCode !== null) throw new Error(`it ended with ${child.exitCode}: ${text}`)
    return pattern.test(text)
  })
}

/** Gives a machine its own copy of a folder in /etc; what runs there from now on sees that one. */
function privateSettings(lan: Lan, machine: number, folder: string): void {
  const machineDir = join('/etc/netns', lan.nameOf(machine))
  mkdirSync(machineDir, { recursive: true })
  cpSync(join('/etc', folder), join(machineDir, folder), { recursive: true })
  process.once('exit', () => rmSync(machineDir, { recursive: true, force: true }))
}

/** ufw with its defaults: it admits multicast DNS and drops all other unsolicited traffic. */
export function prepareUfw(lan: Lan, machine: number): void {
  privateSettings(lan, machine, 'ufw')
}

export async function ufw(lan: Lan, machine: number, ...args: readonly string[]): Promise<void> {
  await done(lan.program(machine, 'ufw', args), `ufw ${args.join(' ')}`)
}

async function done(child: ChildProcess, what: string): Promise<void> {
  let text = ''
  for (const output of [child.stdout, child.stderr]) {
    output?.on('data', (data: Buffer) => {
      text += data
    })
  }
  const code = await new Promise((settle) => child.once('exit', settle))
  if (code !== 0) throw new Error(`${what} ended with ${code}: ${text}`)
}

/** firewalld with its defaults: its public zone admits neither multicast DNS nor anything else. */
export async function firewalld(lan: Lan, machine: number): Promise<ChildProcess> {
  const address = 'unix:path=/run/dbus/system_bus_socket'
  const bus = `dbus-daemon --system --address=${address} --nopidfile --fork`
  const start = `mount -t tmpfs tmpfs /run && mkdir /run/dbus && ${bus} && exec firewalld --nofork --debug=1`
  const child = lan.program(machine, 'sh', ['-c', start])
  await until('firewalld to close the machine', () => {
    if (child.exitCode !== null) throw new Error(`firewalld ended with ${child.exitCode}`)
    return isClosed(lan, machine)
  })
  return child
}

async function isClosed(lan: Lan, machine: number): Promise<boolean> {
  const child = lan.program(machine, 'nft', ['list', 'ruleset'])
  let text = ''
  child.stdout?.on('data', (data: Buffer) => {
    text += data
  })
  await new Promise((settle) => child.once('close', settle))
  return text.includes('filter_IN_public')
}

/** The container host's own bridge, with a container on it. */
export function containers(lan: Lan, machine: number): void {
  lan.ip(machine, 'link', 'add', 'docker0', 'type', 'bridge')
  lan.ip(machine, 'addr', 'add', '172.17.0.1/16', 'dev', 'docker0')
  lan.ip(machine, 'link', 'add', 'veth0', 'type', 'veth', 'peer', 'name', 'inside')
  for (const each of ['veth0', 'inside']) lan.ip(machine, 'link', 'set', each, 'up')
  lan.ip(machine, 'link', 'set', 'veth0', 'master', 'docker0')
  lan.ip(machine, 'link', 'set', 'docker0', 'up')
}

/** A program that will not share the port of multicast DNS. */
export async function hogOf5353(lan: Lan, machine: number): Promise<ChildProcess> {
  const child = lan.program(machine, 'socat', ['-d', '-d', '-u', 'UDP4-RECV:5353', '-'])
  await waitForOutput(child, /starting data transfer loop/)
  return child
}

export interface Tunnel {
  /** Packets of ours that left through it: multicast DNS, or any connection. */
  leaked(): number
  close(): void
}

const udp = 17
const tcp = 6
const multicastPort = 5353

/** A full-tunnel VPN. Its far end counts all packets and answers none. */
export async function fullTunnel(lan: Lan, machine: number): Promise<Tunnel> {
  const options = 'TUN:10.8.0.2/24,tun-name=tun0,iff-no-pi,iff-up'
  const child = lan.program(machine, 'socat', ['-u', options, '-'])
  let leaked = 0
  child.stdout?.on('data', (data: Buffer) => {
    for (let at = 0; at + 20 <= data.length;) {
      const version = (data[at] ?? 0) >> 4
      const length = version === 4 ? data.readUInt16BE(at + 2) : 40 + data.readUInt16BE(at + 4)
      const header = version === 4 ? 4 * ((data[at] ?? 0) & 15) : 40
      const protocol = version === 4 ? data[at + 9] : data[at + 6]
      const port = at + header + 4 <= data.length ? data.readUInt16BE(at + header + 2) : 0
      if (protocol === tcp || (protocol === udp && port === multicastPort)) leaked += 1
      at += Math.max(20, length)
    }
  })
  await until('the tunnel', () => {
    try {
      // Two halves of everything win over the default route, as VPNs do it.
      lan.ip(machine, 'route', 'replace', '0.0.0.0/1', 'dev', 'tun0')
      lan.ip(machine, 'route', 'replace', '128.0.0.0/1', 'dev', 'tun0')
      return true
    } catch {
      return false
    }
  })
  return { leaked: () => leaked, close: () => void child.kill('SIGTERM') }
}

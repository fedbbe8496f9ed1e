import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { slowed } from './slow-cable.ts'

/**
 * An isolated network: a switch and some machines, each a network namespace, so that no packet leaves them. The names carry our
 * process id; what a killed run left behind is removed by the next one.
 */
export interface Lan {
  /** 10.77.0.N is machine N, from 1. */
  readonly machines: number
  /** Runs a TypeScript file on a machine, as a process of its own. */
  run(machine: number, file: string, args: readonly string[]): ChildProcess
  /** Runs Node on a machine, with both outputs to be read. */
  node(machine: number, args: readonly string[]): ChildProcess
  /** Runs any program on a machine; its outputs are read by whoever needs them. */
  program(machine: number, command: string, args: readonly string[]): ChildProcess
  /** One more cable, into another switch: 10.NETWORK.0.N/24 there. */
  plug(machine: number, interfaceName: string, network: number): void
  /** The namespace of a machine, as `ip` and /etc/netns name it. */
  nameOf(machine: number): string
  /** From now on what comes and goes over its first cable is so late, each way. */
  delay(machine: number, ms: number, jitterMs: number): void
  /** `ip` on a machine. */
  ip(machine: number, ...args: readonly string[]): void
  /** What a machine does not let in, as rules of nftables; none: everything comes in again. */
  block(machine: number, ...rules: readonly string[]): void
  /** Pulls its cable, or puts it back. */
  cable(machine: number, isIn: boolean): void
  /** Gives it another address in place of the one that it has. */
  move(machine: number, from: string, to: string): void
  /** So many bits a second may leave it ("1mbit"); null: as many as there are. */
  throttle(machine: number, rate: string | null): void
  remove(): void
}

const prefix = 'quire-lan-'
const root = fileURLToPath(new URL('../..', import.meta.url))

/** Null if this process may create namespaces; otherwise the reason, in one line. */
export function namespacesSkipReason(): string | null {
  const probe = `${prefix}${process.pid}-probe`
  try {
    ip('netns', 'add', probe)
    ip('netns', 'exec', probe, 'true')
    ip('netns', 'del', probe)
    return null
  } catch {
    return 'network namespaces cannot be made here (it takes root with CAP_NET_ADMIN, and iproute2)'
  }
}

/** The same, for tests that also need packet filters. */
export function filtersSkipReason(): string | null {
  const reason = namespacesSkipReason()
  if (reason !== null) return reason
  try {
    execFileSync('nft', ['--version'], { stdio: 'ignore' })
    return null
  } catch {
    return 'nft is not installed here'
  }
}

export function makeLan(machines: number): Lan {
  removeLeftovers()
  const name = (part: string | number) => `${prefix}${process.pid}-${part}`
  const remove = () => {
    for (const each of namespaces()) if (each.startsWith(name(''))) removeWhole(each)
  }
  process.once('exit', remove)
  const hub = name('switch')
  ip('netns', 'add', hub)
  ip('-n', hub, 'link', 'add', 'hub', 'type', 'bridge', 'mcast_snooping', '0')
  ip('-n', hub, 'link', 'set', 'hub', 'up')
  for (let at = 1; at <= machines; at++) {
    const machine = name(at)
    ip('netns', 'add', machine)
    ip('-n', hub, 'link', 'add', `v${at}`, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', machine)
    ip('-n', hub, 'link', 'set', `v${at}`, 'master', 'hub', 'up')
    ip('-n', machine, 'link', 'set', 'lo', 'up')
    ip('-n', machine, 'addr', 'add', `10.77.0.${at}/24`, 'dev', 'eth0')
    ip('-n', machine, 'link', 'set', 'eth0', 'up')
  }
  return {
    machines,
    run: (machine, file, args) => {
      const command = ['netns', 'exec', name(machine), process.execPath, file]
      return spawn('ip', [...command, ...args], { cwd: root, stdio: ['ignore', 'pipe', 'inherit'] })
    },
    node: (machine, args) =>
      spawn('ip', ['netns', 'exec', name(machine), process.execPath, ...args], {
        cwd: root,
        stdio: ['ignore', 'pipe', 'pipe'],
      }),
    program: (machine, command, args) =>
      spawn('ip', ['netns', 'exec', name(machine), command, ...args], {
        stdio: ['ignore', 'pipe', 'pipe'],
      }),
    plug: (machine, interfaceName, network) => {
      const bridge = `hub${network}`
      const port = `v${machine}-${network}`
      const wires = ['type', 'veth', 'peer', 'name', interfaceName, 'netns', name(machine)]
      if (!hasLink(hub, bridge)) {
        ip('-n', hub, 'link', 'add', bridge, 'type', 'bridge', 'mcast_snooping', '0')
        ip('-n', hub, 'link', 'set', bridge, 'up')
      }
      ip('-n', hub, 'link', 'add', port, ...wires)
      ip('-n', hub, 'link', 'set', port, 'master', bridge, 'up')
      const address = `10.${network}.0.${machine}/24`
      ip('-n', name(machine), 'addr', 'add', address, 'dev', interfaceName)
      ip('-n', name(machine), 'link', 'set', interfaceName, 'up')
    },
    nameOf: name,
    delay: (machine, ms, jitterMs) => slowed(hub, machine, { ms, jitterMs }),
    ip: (machine, ...args) => ip('-n', name(machine), ...args),
    block: (machine, ...rules) => {
      const lines = rules.map((rule) => `  ${rule}\n`).join('')
      const table = `table inet lan {\n chain in {\n  type filter hook input priority 0;\n${lines} }\n}\n`
      const input = `flush ruleset\n${rules.length === 0 ? '' : table}`
      execFileSync('ip', ['netns', 'exec', name(machine), 'nft', '-f', '-'], { input })
    },
    cable: (machine, isIn) => ip('-n', name(machine), 'link', 'set', 'eth0', isIn ? 'up' : 'down'),
    move: (machine, from, to) => {
      ip('-n', name(machine), 'addr', 'del', `${from}/24`, 'dev', 'eth0')
      ip('-n', name(machine), 'addr', 'add', `${to}/24`, 'dev', 'eth0')
    },
    throttle: (machine, rate) => {
      const device = [
        '-n',
        name(machine),
        'qdisc',
        rate === null ? 'del' : 'add',
        'dev',
        'eth0',
        'root',
      ]
      const bucket = ['tbf', 'rate', rate ?? '', 'burst', '32kbit', 'latency', '400ms']
      execFileSync('tc', rate === null ? device : [...device, ...bucket])
    },
    remove: () => {
      process.off('exit', remove)
      remove()
    },
  }
}

function hasLink(namespace: string, device: string): boolean {
  try {
    ip('-n', namespace, 'link', 'show', device)
    return true
  } catch {
    return false
  }
}

function ip(...args: readonly string[]): void {
  execFileSync('ip', args, { stdio: ['ignore', 'ignore', 'pipe'] })
}

function namespaces(): readonly string[] {
  try {
    return readdirSync('/run/netns')
  } catch {
    return []
  }
}

/** Removes a namespace and everything that still runs in it. */
function removeWhole(namespace: string): void {
  const pids = execFileSync('ip', ['netns', 'pids', namespace], { encoding: 'utf8' })
  for (const pid of pids.split('\n').filter((each) => each !== '')) {
    try {
      process.kill(Number(pid), 'SIGKILL')
    } catch {
      // It has ended by itself.
    }
  }
  ip('netns', 'del', namespace)
}

/** Removes the namespaces of runs whose process is gone. */
function removeLeftovers(): void {
  for (const each of namespaces()) {
    const pid = Number(/^quire-lan-([0-9]+)-/.exec(each)?.[1])
    if (pid > 0 && !isRunning(pid)) removeWhole(each)
  }
}

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0)
    return true
  } catch {
    return false
  }
}

import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lan } from './namespaces.ts'

/** Every router gives out the same private range, as those of two houses do. */
const routerAddress = '192.168.1.1'

export interface Forward {
  readonly outsidePort: number
  /** "HOST:PORT" behind the router. */
  readonly to: string
}

/**
 * Makes a machine the router of `network`. The first switch stands for the internet. From there the router lets in only replies and
 * the forwarded port, and from inside it does not forward that port.
 */
export function makeRouter(lan: Lan, machine: number, network: number, forward?: Forward): void {
  plugInside(lan, machine, network, routerAddress)
  const run = (command: readonly string[], input?: string) =>
    execFileSync('ip', ['netns', 'exec', lan.nameOf(machine), ...command], { input })
  run(['sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward'])
  const dnat = forward ? `iifname eth0 tcp dport ${forward.outsidePort} dnat to ${forward.to}` : ''
  const rules = `table ip router {
    chain incoming {
      type nat hook prerouting priority -100;
      ${dnat}
    }
    chain outgoing {
      type nat hook postrouting priority 100;
      oifname eth0 masquerade
    }
    chain through {
      type filter hook forward priority 0;
      iifname eth0 ct state new ct status & dnat == 0 drop
    }
    chain own {
      type filter hook input priority 0;
      ct state new drop
    }
  }\n`
  run(['nft', '-f', '-'], rules)
}

/** Takes a machine off the first switch, and puts it behind the router of `network`. */
export function putBehindRouter(lan: Lan, machine: number, network: number, address: string): void {
  lan.cable(machine, false)
  lan.ip(machine, 'addr', 'flush', 'dev', 'eth0')
  plugInside(lan, machine, network, address)
  lan.ip(machine, 'route', 'add', 'default', 'via', routerAddress)
}

function plugInside(lan: Lan, machine: number, network: number, address: string): void {
  lan.plug(machine, 'inside', network)
  lan.ip(machine, 'addr', 'flush', 'dev', 'inside')
  lan.ip(machine, 'addr', 'add', `${address}/24`, 'dev', 'inside')
}

/** The only names that the machines know. Create it before their programs start. */
export class HostsFiles {
  readonly #dirs: readonly string[]

  constructor(lan: Lan) {
    this.#dirs = Array.from({ length: lan.machines }, (_, at) =>
      join('/etc/netns', lan.nameOf(at + 1)),
    )
    for (const dir of this.#dirs) {
      mkdirSync(dir, { recursive: true })
      writeFileSync(join(dir, 'nsswitch.conf'), 'hosts: files\n')
    }
    this.set({})
  }

  /** Running programs see the change, because each file is written in place. */
  set(names: Readonly<Record<string, string>>): void {
    const lines = Object.entries({ localhost: '127.0.0.1', ...names }).map(
      ([name, ip]) => `${ip} ${name}\n`,
    )
    for (const dir of this.#dirs) writeFileSync(join(dir, 'hosts'), lines.join(''))
  }

  remove(): void {
    for (const dir of this.#dirs) rmSync(dir, { recursive: true, force: true })
  }
}

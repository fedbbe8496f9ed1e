import { execFileSync, spawn } from 'node:child_process'
import { mkdtempSync, openSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/**
 * Slows one machine's link without kernel support: its end in the switch is moved to a separate bridge, and all packets between the
 * two bridges pass through vde's wirefilter, which delays them.
 */
export function slowed(
  hub: string,
  machine: number,
  { ms, jitterMs }: { readonly ms: number; readonly jitterMs: number },
): void {
  const ip = (...args: readonly string[]) =>
    execFileSync('ip', ['-n', hub, ...args], { stdio: ['ignore', 'ignore', 'pipe'] })
  const near = `a${machine}`
  const far = `b${machine}`
  const bridge = `own${machine}`
  for (const tap of [near, far]) ip('tuntap', 'add', 'dev', tap, 'mode', 'tap')
  ip('link', 'add', bridge, 'type', 'bridge', 'mcast_snooping', '0')
  ip('link', 'set', bridge, 'up')
  ip('link', 'set', `v${machine}`, 'master', bridge)
  ip('link', 'set', near, 'master', bridge, 'up')
  ip('link', 'set', far, 'master', 'hub', 'up')
  const folder = mkdtempSync(join(tmpdir(), 'quire-wire-'))
  const run = (log: string, program: string, ...args: readonly string[]) => {
    const output = openSync(join(folder, log), 'w')
    const stdio = ['ignore', output, output] as const
    const child = spawn('ip', ['netns', 'exec', hub, program, ...args], { stdio: [...stdio] })
    // It ends with its network.
    child.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  }
  const socket = join(folder, 'switch')
  // Both end with their input.
  const command = `sleep infinity | vde_switch --hub --tap ${near} --sock ${socket}`
  run('switch.log', 'sh', '-c', command)
  const filter = `until [ -e ${socket}/ctl ]; do sleep 0.1; done; sleep infinity | wirefilter -v ${socket}:tap://${far} -d ${ms}+${jitterMs}`
  run('filter.log', 'sh', '-c', filter)
}

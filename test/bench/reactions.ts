/** How soon real devices react: to their removal, and to a request while a thousand connections hang half open. */
import { mkdtempSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { HeadlessDevice, pair, type StatusBody, until } from '../support/headless-device.ts'

const halfOpen = 1_000
const requests = 15

export async function benchReactions(print: (line: object) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'quire-bench-'))
  const member = new HeadlessDevice('member', join(folder, 'member'))
  const other = new HeadlessDevice('other', join(folder, 'other'))
  try {
    await Promise.all([member.start(), other.start()])
    const id = await pair(member, other)
    const calmMs = await statusMs(member)
    const [host = '', port] = member.apiFile().peer.split(':')
    const sockets = Array.from({ length: halfOpen }, () =>
      connect({ host, port: Number(port) }).on('error', () => undefined),
    )
    const floodedMs = await statusMs(member)
    for (const socket of sockets) socket.destroy()
    print({ what: 'a request beside half-open connections', halfOpen, calmMs, floodedMs })

    await member.call('DELETE', `/v1/devices/${id}`)
    const begun = performance.now()
    await until('it knows', async () => {
      const { body } = await other.call<StatusBody>('GET', '/v1/status')
      return body.device.role === 'removed'
    })
    const ms = Math.round(performance.now() - begun)
    print({ what: 'from a removal until the removed device knows', ms, goal: 1_000 })
  } finally {
    await Promise.all([member.end('SIGKILL'), other.end('SIGKILL')])
    rmSync(folder, { recursive: true, force: true })
  }
}

/** The median. */
async function statusMs(device: HeadlessDevice): Promise<number> {
  const times: number[] = []
  for (let at = 0; at < requests; at++) {
    const begun = performance.now()
    await device.call('GET', '/v1/status')
    times.push(performance.now() - begun)
  }
  return Math.round((times.sort((a, b) => a - b)[requests >> 1] ?? Number.NaN) * 10) / 10
}

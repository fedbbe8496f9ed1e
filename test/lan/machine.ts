import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { request } from 'node:http'
import { join } from 'node:path'
import { type DeviceHost, HeadlessDevice } from '../support/headless-device.ts'
import type { Lan } from './namespaces.ts'

/** Every machine has a loopback of its own, so all local APIs can have the same port. */
const apiPort = 4700

/** One machine of the network with one device on it. */
export class Machine {
  readonly lan: Lan
  readonly at: number
  readonly device: HeadlessDevice
  readonly #doorway: ChildProcess
  #address: string
  #addresses = 0

  private constructor(lan: Lan, at: number, device: HeadlessDevice, doorway: ChildProcess) {
    this.lan = lan
    this.at = at
    this.device = device
    this.#doorway = doorway
    this.#address = `10.77.0.${at}`
  }

  /** The device is not started. */
  static async make(
    lan: Lan,
    at: number,
    of: { folder: string; name: string; args?: readonly string[] },
  ): Promise<Machine> {
    const socket = join(of.folder, `${at}.sock`)
    const doorway = lan.run(at, 'test/lan/port-forward.ts', [socket, String(apiPort)])
    if (doorway.stdout !== null) await once(doorway.stdout, 'data')
    const host: DeviceHost = {
      args: ['--api-port', String(apiPort)],
      spawn: (program, args) => lan.node(at, [program, ...args]),
      reach: (url, init) => reach(socket, url, init),
    }
    const device = new HeadlessDevice(of.name, join(of.folder, of.name), of.args, host)
    return new Machine(lan, at, device, doorway)
  }

  get name(): string {
    return this.device.name
  }

  get address(): string {
    return this.#address
  }

  /** Another address on the same network, never one that a machine has had before. */
  move(): void {
    this.#addresses += 1
    const next = `10.77.0.${this.at + 10 * this.#addresses}`
    this.lan.move(this.at, this.#address, next)
    this.#address = next
  }

  /** Hears nothing from the others; they hear it. */
  deafTo(others: readonly Machine[]): void {
    this.lan.block(this.at, ...others.map(({ address }) => `ip saddr ${address} drop`))
  }

  async end(): Promise<void> {
    await this.device.end('SIGKILL')
    this.#doorway.kill('SIGKILL')
  }
}

const responseMsMax = 70_000

function reach(socketPath: string, url: string, init: RequestInit): Promise<Response> {
  const { pathname, search, host } = new URL(url)
  const headers = { ...Object.fromEntries(new Headers(init.headers)), host }
  return new Promise((settle, reject) => {
    const options = { socketPath, path: pathname + search, method: init.method ?? 'GET', headers }
    const sent = request({ ...options, timeout: responseMsMax }, (response) => {
      const parts: Buffer[] = []
      response.on('data', (part: Buffer) => parts.push(part))
      response.on('error', reject)
      response.on('end', () => {
        const status = response.statusCode ?? 500
        const headers = { 'content-type': response.headers['content-type'] ?? '' }
        settle(new Response(status === 204 ? null : Buffer.concat(parts), { status, headers }))
      })
    })
    sent.on('timeout', () => sent.destroy(new Error(`no answer to ${pathname} in time`)))
    sent.on('error', reject)
    sent.end(init.body ?? undefined)
  })
}

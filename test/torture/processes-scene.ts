import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type DeviceHost,
  HeadlessDevice,
  pair,
  type StatusBody,
  until,
} from '../support/headless-device.ts'
import { clearDisk, fillDisk, mountSmallDisks } from '../support/small-disks.ts'
import { detours, freePorts, type Stall, TcpProxy } from '../support/tcp-proxy.ts'

/** One device as a process of its own, with a disk of its own where that is permitted. */
export class Box {
  readonly device: HeadlessDevice
  readonly #disk: string
  /** Its process is ended, stopped or being started: only one trouble at a time has it. */
  isBusy = false
  isUp = false

  constructor(device: HeadlessDevice, disk: string) {
    this.device = device
    this.#disk = disk
  }

  get name(): string {
    return this.device.name
  }

  async start(): Promise<void> {
    await this.device.start()
    this.isUp = true
  }

  async end(signal: NodeJS.Signals): Promise<number | string> {
    this.isUp = false
    return this.device.end(signal)
  }

  /** Takes all the space that is left on its disk. */
  fill(): void {
    fillDisk(this.#disk)
  }

  clear(): void {
    clearDisk(this.#disk)
  }
}

/** Devices that reach each other only through proxies: one for each direction. */
export class Scene {
  readonly boxes: readonly Box[]
  readonly hasDisks: boolean
  readonly folder: string
  readonly #proxies: ReadonlyMap<string, TcpProxy>
  readonly #unmount: () => void

  private constructor(parts: {
    folder: string
    boxes: readonly Box[]
    proxies: ReadonlyMap<string, TcpProxy>
    hasDisks: boolean
    unmount: () => void
  }) {
    this.folder = parts.folder
    this.boxes = parts.boxes
    this.hasDisks = parts.hasDisks
    this.#proxies = parts.proxies
    this.#unmount = parts.unmount
  }

  /** Processes that run and are one group, paired over the API. */
  static async open(names: readonly string[]): Promise<Scene> {
    const folder = mkdtempSync(join(tmpdir(), 'quire-processes-'))
    const disks = names.map((name) => join(folder, name))
    for (const disk of disks) mkdirSync(disk)
    const { areThere: hasDisks, unmount } = mountSmallDisks(disks)
    const ports = await freePorts(names.length)
    const proxies = new Map<string, TcpProxy>()
    const boxes: Box[] = []
    for (const [from, name] of names.entries()) {
      const turns = new Map<number, number>()
      for (const [to, port] of ports.entries()) {
        if (to === from) continue
        const proxy = await TcpProxy.to(port)
        proxies.set(`${from} ${to}`, proxy)
        turns.set(port, proxy.port)
      }
      const disk = disks[from] ?? folder
      const peerPort = String(ports[from])
      const host = hostWith(detours(turns))
      const device = new HeadlessDevice(name, join(disk, 'data'), ['--peer-port', peerPort], host)
      boxes.push(new Box(device, disk))
    }
    const scene = new Scene({ folder, boxes, proxies, hasDisks, unmount })
    try {
      await scene.#begin()
    } catch (error) {
      await scene.close()
      throw error
    }
    return scene
  }

  /** Nothing passes between these two, and both are told. */
  cut(a: number, b: number): void {
    this.#proxy(a, b).cut()
    this.#proxy(b, a).cut()
  }

  /** What this one says to that one waits, whoever of them has dialed; nobody is told. */
  silence(from: number, to: number): void {
    const there: Stall = { there: true, back: false }
    const back: Stall = { there: false, back: true }
    this.#proxy(from, to).stall(there)
    this.#proxy(to, from).stall(back)
  }

  heal(a: number, b: number): void {
    this.#proxy(a, b).heal()
    this.#proxy(b, a).heal()
  }

  async close(): Promise<void> {
    await Promise.all(this.boxes.map((box) => box.end('SIGKILL')))
    await Promise.all([...this.#proxies.values()].map((proxy) => proxy.close()))
    this.#unmount()
    rmSync(this.folder, { recursive: true, force: true })
  }

  async #begin(): Promise<void> {
    await Promise.all(this.boxes.map((box) => box.start()))
    const [first, ...joiners] = this.boxes
    if (first === undefined) return
    for (const joiner of joiners) await pair(first.device, joiner.device)
    await until(`${this.boxes.length} voters`, async () => {
      const { body } = await first.device.call<StatusBody>('GET', '/v1/status')
      return body.members.filter(({ role }) => role === 'voter').length === this.boxes.length
    })
  }

  #proxy(from: number, to: number): TcpProxy {
    const proxy = this.#proxies.get(`${from} ${to}`)
    if (proxy === undefined) throw new Error(`there is no way from ${from} to ${to}`)
    return proxy
  }
}

function hostWith(options: readonly string[]): DeviceHost {
  return {
    args: ['--peer-host', '127.0.0.1', '--no-discovery'],
    spawn: (program, args) =>
      spawn(process.execPath, [...options, program, ...args], {
        stdio: ['ignore', 'pipe', 'pipe'],
      }),
    reach: (url, init) => fetch(url, init),
  }
}

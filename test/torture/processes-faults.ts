import { setTimeout as wait } from 'node:timers/promises'
import type { Random } from '../../src-shared/basics/random.ts'
import type { Box, Scene } from './processes-scene.ts'

export interface FaultCounts {
  kills: number
  stops: number
  restarts: number
  partitions: number
  silences: number
  'full disks': number
}

/** A process must say that it is ready, or end, within this. */
const startMsMax = 30_000
const endMsMax = 20_000

export interface FaultOptions {
  readonly scene: Scene
  readonly random: Random
  readonly print: (line: string) => void
  /** Something that should not be. */
  readonly fail: (message: string) => void
}

/** Injects faults one after the other. Two injectors run side by side: one for processes, and one for their environment. */
export class FaultInjector {
  readonly counts: FaultCounts = {
    kills: 0,
    stops: 0,
    restarts: 0,
    partitions: 0,
    silences: 0,
    'full disks': 0,
  }
  readonly #options: FaultOptions

  constructor(options: FaultOptions) {
    this.#options = options
  }

  /** Both series begin with one fault of each kind that a short run must not leave to chance, even if its time is up. */
  async processes(until: AbortSignal): Promise<void> {
    await this.#stop(this.#pick(this.#options.scene.boxes))
    await this.#kill([this.#pick(this.#options.scene.boxes)])
    while (!until.aborted) {
      const box = this.#pick(this.#options.scene.boxes)
      const die = this.#below(100)
      if (die < 45) await this.#kill([box])
      else if (die < 60) await this.#kill(this.#options.scene.boxes)
      else if (die < 85) await this.#stop(box)
      else await this.#restart(box)
      await wait(300 + this.#below(1_500))
    }
  }

  async surroundings(until: AbortSignal): Promise<void> {
    const { scene } = this.#options
    await this.#partition()
    if (scene.hasDisks) await this.#fillDisk(this.#pick(scene.boxes))
    while (!until.aborted) {
      const die = this.#below(100)
      if (die < 40) await this.#partition()
      else if (die < 70) await this.#silence()
      else if (scene.hasDisks) await this.#fillDisk(this.#pick(scene.boxes))
      await wait(200 + this.#below(1_000))
    }
  }

  async #kill(boxes: readonly Box[]): Promise<void> {
    this.counts.kills += boxes.length
    this.#options.print(`kill ${boxes.map(({ name }) => name).join(', ')}`)
    await Promise.all(
      boxes.map(async (box) => {
        await box.end('SIGKILL')
        await wait(this.#below(1_500))
        await this.#start(box)
      }),
    )
  }

  async #stop(box: Box): Promise<void> {
    this.counts.stops += 1
    const ms = 300 + this.#below(this.#below(4) === 0 ? 8_000 : 2_000)
    this.#options.print(`stop ${box.name} for ${ms} ms`)
    box.device.signal('SIGSTOP')
    await wait(ms)
    box.device.signal('SIGCONT')
  }

  async #restart(box: Box): Promise<void> {
    this.counts.restarts += 1
    this.#options.print(`restart ${box.name}`)
    const code = await Promise.race([box.end('SIGTERM'), wait(endMsMax, 'nothing')])
    if (code !== 0) this.#options.fail(`${box.name} was asked to end, and ended with ${code}`)
    await this.#start(box)
  }

  async #start(box: Box): Promise<void> {
    const late = wait(startMsMax, 'late' as const)
    const started = box.start().catch((error: unknown) => String(error))
    const outcome = await Promise.race([started, late])
    if (outcome === undefined) return
    this.#options.fail(`${box.name} does not start: ${outcome}`)
  }

  /** One device alone, or one way between two. */
  async #partition(): Promise<void> {
    this.counts.partitions += 1
    const { scene, print } = this.#options
    const pairs = this.#pairs()
    print(`cut ${pairs.map(([a, b]) => `${a}|${b}`).join(' ')}`)
    for (const [a, b] of pairs) scene.cut(a, b)
    await wait(300 + this.#below(4_000))
    for (const [a, b] of pairs) scene.heal(a, b)
  }

  async #silence(): Promise<void> {
    this.counts.silences += 1
    const { scene, print } = this.#options
    const pairs = this.#pairs().map(([a, b]): [number, number] =>
      this.#below(2) === 0 ? [a, b] : [b, a],
    )
    print(`silence ${pairs.map(([a, b]) => `${a}>${b}`).join(' ')}`)
    for (const [a, b] of pairs) scene.silence(a, b)
    await wait(300 + this.#below(6_000))
    for (const [a, b] of pairs) scene.heal(a, b)
  }

  async #fillDisk(box: Box): Promise<void> {
    this.counts['full disks'] += 1
    this.#options.print(`fill the disk of ${box.name}`)
    box.fill()
    await wait(300 + this.#below(3_000))
    box.clear()
  }

  #pairs(): readonly [number, number][] {
    const ids = this.#options.scene.boxes.map((_, at) => at)
    const one = this.#pick(ids)
    const others = ids.filter((id) => id !== one)
    const cut = this.#below(3) === 0 ? [this.#pick(others)] : others
    return cut.map((other) => [one, other])
  }

  #below(bound: number): number {
    return this.#options.random.below(bound)
  }

  #pick<T>(from: readonly T[]): T {
    return from[this.#below(from.length)] as T
  }
}

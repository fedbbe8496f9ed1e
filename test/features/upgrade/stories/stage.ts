/** The released devices of one story, while it is made. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { separable } from '../../../support/circles.ts'
import { HeadlessDevice, until } from '../../../support/headless-device.ts'
import { votersOf } from '../../../support/meetings.ts'
import { releaseProgram } from '../../../support/releases.ts'
import { join } from '../observe.ts'
import { store } from '../store-device.ts'
import type { Story } from './story.ts'

const commits = {
  third: '1b9a311',
  '0.4.0': '7250330',
  '0.5.0': '85a4073',
  '0.6.0': '8b723e2',
  '0.7.0': '39c0134',
  '0.8.0': 'b384247',
} as const

export type Release = keyof typeof commits

export class Stage {
  readonly folder = mkdtempSync(joinPath(tmpdir(), 'quire-fixture-'))
  readonly devices: HeadlessDevice[] = []
  readonly #firstPort: number

  /** The ports are stored in the directories, so each story has its own. */
  constructor(firstPort: number) {
    this.#firstPort = firstPort
  }

  async start(name: string, release: Release, args: string[] = []): Promise<HeadlessDevice> {
    const port = ['--peer-port', String(this.#firstPort + this.devices.length)]
    const dir = joinPath(this.folder, name)
    const device = new HeadlessDevice(name, dir, [...port, ...args], separable)
    this.devices.push(device)
    return device.use(await releaseProgram(commits[release])).start()
  }

  /** The first three are its voters. */
  async startGroup(releases: Readonly<Record<string, Release>>): Promise<HeadlessDevice[]> {
    const members = await Promise.all(
      Object.entries(releases).map(([name, release]) => this.start(name, release)),
    )
    for (const [at, joiner] of members.entries()) {
      if (at === 0) continue
      await join(members[0], joiner)
      const joined = { devices: members.slice(0, at + 1) }
      await until('the voters', async () => (await votersOf(joined)).length === Math.min(at + 1, 3))
    }
    return members
  }

  async close(): Promise<void> {
    await Promise.all(this.devices.map((device) => device.end('SIGKILL')))
    rmSync(this.folder, { recursive: true, force: true })
  }
}

/** Ends the devices one after the other, and packs them. */
export async function storeAll(
  devices: readonly HeadlessDevice[],
  signal: NodeJS.Signals,
): Promise<Story['devices']> {
  const stored = {}
  for (const device of devices) stored[device.name] = await store(device, signal)
  return stored
}

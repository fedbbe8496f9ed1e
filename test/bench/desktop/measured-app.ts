/** An Electron app on a test's machine, with the two probes in it. Nothing asks the app anything, and no debugger is attached. */
import { mkdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readText } from '../../../src-main/entry/launch/read-text.ts'
import type { App } from '../../entry/shell/support/app.ts'
import type { Machine } from '../../entry/shell/support/machine.ts'
import { root, runtime } from '../../entry/shell/support/runtime.ts'
import { until } from '../../entry/shell/support/until.ts'
import { HeadlessDevice } from '../../support/headless-device.ts'
import { untilIdle } from '../speed/usage.ts'
import { importVault, vaultFiles, vaultZip } from '../speed/vault.ts'

/** The steps of a start. `asked`: the lock window has got the recovery code. `editor`: list and editor are there. `first-key`: the key that was typed at that moment is in the text. */
type Step =
  'asked' | 'entered' | 'ready' | 'window' | 'shown' | 'scripts' | 'list' | 'editor' | 'first-key'

/** A line of the probes. `at` is the wall time; for a block, that of its end. */
type Report = { readonly at: number } & (
  | { readonly name: Step }
  | { readonly name: 'block'; readonly cpuMs: number }
  | { readonly name: 'usage'; readonly cpuMs: number }
  | { readonly name: 'key'; readonly delayMs: number }
)

const noteStateBytesMin = 100

export class MeasuredApp {
  readonly app: App
  readonly #machine: Machine
  readonly #began = Date.now()

  /** Starts the built project in this folder. `secret` opens encrypted notes. */
  constructor(machine: Machine, project = root, secret = '') {
    const probe = join(import.meta.dirname, 'main-probe.cjs')
    this.#machine = machine
    this.app = machine.start([], {
      command: [runtime ?? '', '-r', probe, project],
      env: { QUIRE_BENCH_SECRET: secret },
    })
  }

  /** Waits for a step, and returns its time since the process began, in ms. */
  async reached(step: Step): Promise<number> {
    const find = () => this.#reports().find(({ name }) => name === step)
    return (await this.app.until(step, find)).at - this.#began
  }

  /** The time since the process began, in ms. */
  now(): number {
    return Date.now() - this.#began
  }

  /** The main thread's longest block that ended after this time, in ms of processor time. Blocks under 10 ms count as 0. */
  longestBlockMs(sinceMs: number): number {
    const blocks = this.#reports(sinceMs).filter((report) => report.name === 'block')
    return Math.max(0, ...blocks.map(({ cpuMs }) => cpuMs))
  }

  /** The processor time of all the app's processes until list and editor were there, in ms. */
  startCpuMs(): number {
    return this.#reports().find((report) => report.name === 'usage')?.cpuMs ?? Number.NaN
  }

  /** For each key of `machine.display` after this time: from its press to the page's next frame, in ms. */
  keyDelaysMs(sinceMs: number): number[] {
    return this.#reports(sinceMs).flatMap((report) => (report.name === 'key' ? report.delayMs : []))
  }

  /** Of all the app's processes, with shared pages counted once. */
  memoryMiB(): number {
    // A helper process may end meanwhile.
    const sizeOf = (pid: number) =>
      Number(/^Pss:\s+(\d+)/m.exec(readText(`/proc/${pid}/smaps_rollup`) ?? '')?.[1] ?? 0)
    return this.#machine.processes().reduce((sum, pid) => sum + sizeOf(pid), 0) / 1024
  }

  get pid(): number {
    return this.app.child.pid ?? 0
  }

  #reports(sinceMs = 0): Report[] {
    const lines = this.app.stdout.split('\n').slice(0, -1)
    return lines
      .filter((line) => line.startsWith('{'))
      .map((line) => JSON.parse(line) as Report)
      .filter(({ at }) => at - this.#began >= sinceMs)
  }
}

/** Gives the machine's app so many notes of 2 KB, and agrees to a key file. The app must not be running. */
export async function fillWithNotes(
  machine: Machine,
  notes: number,
  project = root,
): Promise<void> {
  // In the first format, because an earlier release would stop at a notice about this build's.
  mkdirSync(machine.profile, { recursive: true })
  writeFileSync(join(machine.profile, 'desktop.json'), JSON.stringify({ isOpenKeyAgreed: true }))
  const device = new HeadlessDevice('Bench', machine.notes).use(join(project, 'dist/serve.js'))
  await device.start()
  try {
    await importVault(device, vaultZip(vaultFiles(notes, 2_000)), notes)
    // A device that is stopped before it has stored its state replays the whole import at its next start.
    const stateBytes = () =>
      statSync(join(machine.notes, 'notes/state.db'), { throwIfNoEntry: false })?.size ?? 0
    await until('the stored state', () => stateBytes() > notes * noteStateBytesMin)
    await untilIdle(device)
  } finally {
    await device.end('SIGTERM')
  }
}

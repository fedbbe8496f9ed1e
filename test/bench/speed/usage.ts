/** What processes cost, as Linux tells it in /proc. */
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as wait } from 'node:timers/promises'

/** Begins to count; the function that it returns gives the figures since then, for all these processes together. */
export function meter(pids: readonly number[]) {
  const read = () => ({
    at: performance.now(),
    cpuMs: cpuMsOf(pids),
    benchMs: cpuMsOf([process.pid]),
    wakeUps: overThreads(pids, 'status', /^voluntary_ctxt_switches:\s+(\d+)/m),
    ...machine(),
  })
  const before = read()
  return () => {
    const now = read()
    const since = (name: keyof typeof now) => now[name] - before[name]
    const othersMs = Math.max(0, since('busyMs') - since('cpuMs') - since('benchMs'))
    return {
      seconds: since('at') / 1_000,
      cpuMs: since('cpuMs'),
      wakeUps: since('wakeUps'),
      /** Of the whole machine, what neither they nor the bench used. */
      othersPercent: (100 * othersMs) / since('allMs'),
    }
  }
}

/** Resolves when the processes have done what they put off: a device writes its files a second after the last edit. */
export async function quiet(pids: readonly number[], forMs = 250): Promise<void> {
  await wait(1_000)
  for (let isBusy = true; isBusy;) {
    const before = cpuMsOf(pids)
    await wait(forMs)
    isBusy = cpuMsOf(pids) - before > forMs / 10
  }
}

export function residentMiB(pid: number): number {
  return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024
}

/** The most that has been resident. */
export function peakMiB(pid: number): number {
  return Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024
}

/** User and system. */
export function cpuMsOf(pids: readonly number[]): number {
  return overThreads(pids, 'schedstat', /^(\d+)/) / 1e6
}

function overThreads(pids: readonly number[], file: string, figure: RegExp): number {
  return pids
    .flatMap((pid) => readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}`))
    .reduce((sum, dir) => sum + Number(figure.exec(readFileSync(`${dir}/${file}`, 'utf8'))?.[1]), 0)
}

/** Time that the host of a virtual machine took away counts as busy. */
function machine(): { busyMs: number; allMs: number } {
  const ms = readFileSync('/proc/stat', 'utf8')
    .split(/\s+/)
    .slice(1, 9)
    .map((hundredths) => 10 * Number(hundredths))
  const [, , , idle = 0, waiting = 0] = ms
  const allMs = ms.reduce((sum, each) => sum + each)
  return { busyMs: allMs - idle - waiting, allMs }
}

/** Waits for three seconds in which the device hardly uses the processor. Returns how long it worked before. */
export async function untilIdle(device: { readonly pid: number }): Promise<number> {
  const begun = performance.now()
  for (let used = cpuMsOf([device.pid]); ;) {
    const waited = performance.now() - begun
    await wait(3_000)
    const before = used
    used = cpuMsOf([device.pid])
    if (used - before < 60) return Math.round(waited)
  }
}

/** Erasing in a large vault: how long it takes, and how long a key waits for "Saved here" meanwhile. */
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { create, send } from '../features/upgrade/observe.ts'
import { type HeadlessDevice, here, startGroup } from '../support/headless-device.ts'
import { SocketWindow } from './alone/socket-window.ts'
import { statsOf } from './editing/stats.ts'
import { inTurns, noteCounts } from './speed/turns.ts'
import { meter, untilIdle } from './speed/usage.ts'
import { importVault, vaultFiles, vaultZip } from './speed/vault.ts'

const keyPauseMs = 50
const calmMs = 5_000

export async function benchErasing(print: (line: object) => void): Promise<void> {
  for (const notes of noteCounts([50_000])) {
    const { device, close } = await startGroup(['Laptop'], here)
    try {
      await importVault(device(0), vaultZip(vaultFiles(notes, 2_000)), notes)
      await untilIdle(device(0))
      print({ notes, ...(await inTurns({ quire: device(0) }, erased)) })
    } finally {
      await close()
    }
  }
}

async function erased(device: HeadlessDevice) {
  const slip = await create(device, { body: 'A slip' })
  await send(device, 'DELETE', `/v1/notes/${slip}?purge=true`)
  await untilIdle(device)
  const calm = await keysDuring(device, () => wait(calmMs))
  const used = meter([device.pid])
  const busy = await keysDuring(device, () => send(device, 'POST', '/v1/deleted-data/erase'))
  const { seconds, cpuMs, othersPercent } = used()
  const snap = join(device.dataDir, 'snap')
  const bytes = readdirSync(snap).reduce((sum, name) => sum + statSync(join(snap, name)).size, 0)
  return {
    seconds,
    cpuMs,
    writtenMiB: bytes / 2 ** 20,
    keyMs: busy.median,
    slowestKeyMs: busy.slowest,
    calmKeyMs: calm.median,
    slowestCalmKeyMs: calm.slowest,
    othersPercent,
  }
}

async function keysDuring(device: HeadlessDevice, work: () => Promise<unknown>) {
  const window = await SocketWindow.connect(device)
  const editor = await window.open(await create(device, { title: 'Diary', body: 'Today ' }))
  const times: number[] = []
  let isDone = false
  const working = work().finally(() => {
    isDone = true
  })
  while (!isDone) {
    const begun = performance.now()
    await window.edit(editor, ({ length }) => [length, [0, 'x']])
    times.push(performance.now() - begun)
    await wait(keyPauseMs)
  }
  await working
  window.close()
  return { median: statsOf(times).p50Ms, slowest: Math.max(...times) }
}

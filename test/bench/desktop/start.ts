/** The desktop app's start, step by step, in turns with the least Electron app. */
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { Machine } from '../../entry/shell/support/machine.ts'
import { encryptFolder } from '../../support/encrypted-folder.ts'
import { commandLine, inTurns, type Named, noteCounts, projects, timesOf } from '../speed/turns.ts'
import { cpuMsOf, quiet, residentMiB } from '../speed/usage.ts'
import { fillWithNotes, MeasuredApp } from './measured-app.ts'

const leastApp = join(import.meta.dirname, 'least-app')
/** Chromium stores a script's compiled code at its second or third run. */
const warmUps = 3
/** The work that a start puts off begins within this time, in ms. */
const putOffMs = 2_000

interface Contender {
  readonly machine: Machine
  readonly project: string
  /** An earlier release may drop the key that is typed as its editor appears. */
  readonly takesFirstKey: boolean
  /** Of encrypted notes. It needs no derivation. */
  recoveryCode?: string
}

export async function measureStarts(print: (line: object) => void): Promise<void> {
  for (const notes of noteCounts([1, 5_000])) {
    const encrypted = commandLine.values.encrypted && { encrypted: projects().quire }
    const contenders: Record<string, Contender> = {}
    try {
      for (const [name, project] of Object.entries({
        least: leastApp,
        ...projects(),
        ...encrypted,
      })) {
        const contender: Contender = {
          machine: await Machine.create(),
          project,
          takesFirstKey: !name.startsWith('against'),
        }
        contenders[name] = contender
        if (project !== leastApp) await fillWithNotes(contender.machine, notes, project)
        if (name === 'encrypted')
          contender.recoveryCode = (await encryptFolder(contender.machine.notes)).recoveryCode
        for (let turn = 0; turn < warmUps; turn++) await warmUp(contender)
      }
      const medians = await inTurns(contenders, measureStart)
      print({ part: 'start', notes, ...medians, timesLeast: timesOf('least', 'usableMs', medians) })
    } finally {
      for (const { machine } of Object.values(contenders)) await machine.close()
    }
  }
}

/** The first start opens the top note, and has no cursor to restore. */
async function warmUp({ machine, project, recoveryCode }: Contender): Promise<void> {
  const measured = new MeasuredApp(machine, project, recoveryCode)
  await measured.reached('editor')
  await wait(putOffMs)
  await quiet([measured.pid])
  await measured.app.end()
}

async function measureStart(contender: Contender): Promise<Named<number>> {
  const { machine, project, takesFirstKey, recoveryCode } = contender
  const measured = new MeasuredApp(machine, project, recoveryCode)
  try {
    const firstKey = takesFirstKey ? { firstKeyMs: await measured.reached('first-key') } : {}
    const editorMs = await measured.reached('editor')
    const windowMs = await measured.reached('window')
    const shownMs = await measured.reached('shown')
    await wait(putOffMs)
    await quiet([measured.pid])
    return {
      enteredMs: await measured.reached('entered'),
      readyMs: await measured.reached('ready'),
      windowMs,
      scriptsMs: await measured.reached('scripts'),
      usableMs: Math.max(shownMs, editorMs),
      ...(recoveryCode && { askedMs: await measured.reached('asked') }),
      ...firstKey,
      usableCpuMs: measured.startCpuMs(),
      longestBlockMs: measured.longestBlockMs(windowMs),
      longestBlockShownMs: measured.longestBlockMs(shownMs),
      mainCpuMs: cpuMsOf([measured.pid]),
      mainMiB: residentMiB(measured.pid),
      allMiB: measured.memoryMiB(),
    }
  } finally {
    await measured.app.end()
  }
}

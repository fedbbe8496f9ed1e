import { test as base, expect } from '@playwright/test'
import { Machine } from './machine.ts'
import { desktopSkipReason, isOnPath } from './runtime.ts'

const skipReason = desktopSkipReason()
/** A test may start the app many times, on a busy machine. */
const testMsMax = 400_000

interface Fixtures {
  /** For a test with several machines. */
  createMachine(): Promise<Machine>
  readonly machine: Machine
}

/** Playwright's `test` with machines for the desktop app. A failed test leaves their screens and the apps' errors in `test-results`. */
export const test = base.extend<Fixtures>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's needs from this pattern.
  createMachine: async ({}, use, info) => {
    info.skip(skipReason !== null, skipReason ?? '')
    info.setTimeout(Math.max(info.timeout, testMsMax))
    const machines: Machine[] = []
    await use(async () => {
      const machine = await Machine.create()
      machines.push(machine)
      return machine
    })
    for (const [index, machine] of machines.entries()) {
      if (info.status !== info.expectedStatus) {
        // After Ctrl-C the display is gone.
        await machine.display
          .screenshot(info.outputPath(`screen-${index + 1}.png`))
          .catch(() => undefined)
        const body = machine.apps.map((app) => app.stderr).join('\n')
        await info.attach(`stderr-${index + 1}`, { body })
      }
      await machine.close()
    }
    const thrown = machines.flatMap(({ apps }) => apps).flatMap((app) => app.pageErrors)
    expect(thrown, 'uncaught errors in the pages').toEqual([])
  },
  machine: async ({ createMachine }, use) => use(await createMachine()),
})

/** Skips the running test unless all of these are installed. */
export function needsPrograms(...programs: readonly string[]): void {
  const missing = programs.find((program) => !isOnPath(program))
  test.info().skip(missing !== undefined, `${missing} is not installed`)
}

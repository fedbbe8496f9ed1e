/** `kill -9` at seeded moments of a start, with real keys typed as early as there is a window. `SEED=7 RUNS=5` tries more. */

import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { expect } from '@playwright/test'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'
import type { App } from './support/app.ts'
import { test } from './support/fixture.ts'
import type { Machine } from './support/machine.ts'
import { Shell } from './support/shell.ts'
import { until } from './support/until.ts'

/** A kill follows each of these by up to `delayMsMax`. */
const moments = ['window', 'lock', 'shown', 'saved', 'cache'] as const
type Moment = (typeof moments)[number]
const delayMsMax = 150
/** One for each start. No letter occurs twice, so the text tells what is left of each. */
const words = ['abcde', 'fghij', 'klmno', 'pqrst', 'uvwxy']
const firstText = '12345'

/** The app prints each moment, and each edit that it acknowledges to its page. */
function startWatched(machine: Machine): App {
  const { app } = Shell.start(machine, [], {
    prepare: ({ app, electron: { ipcMain }, observe }) => {
      const fs = process.getBuiltinModule('node:fs')
      const print = (line: string) => fs.writeSync(1, `${line}\n`)
      app.once('browser-window-created', (_event, window) => {
        print('window')
        window.once('show', () => print('shown'))
      })
      // The first program that the app runs is `flock`.
      observe(process.getBuiltinModule('node:child_process'), 'spawn', () => print('lock'))
      observe(process.getBuiltinModule('node:vm').Script.prototype, 'createCachedData', () =>
        print('cache'),
      )
      const handle = ipcMain.handle.bind(ipcMain)
      ipcMain.handle = (channel, handler) =>
        handle(channel, async (event, ...args) => {
          const response = await handler(event, ...args)
          if (args[0] === 'notes/push' && response.ok)
            print(`saved ${JSON.stringify(args[1].steps.map(({ changes }) => changes))}`)
          return response
        })
    },
  })
  return app
}

function lettersOf(word: string, text: string): string {
  return [...text].filter((letter) => word.includes(letter)).join('')
}

/** Returns the part of the word that was acknowledged. */
async function killAt(machine: Machine, moment: Moment, delayMs: number, word: string) {
  if (moment === 'cache')
    rmSync(join(machine.profile, 'Main Code Cache'), { recursive: true, force: true })
  // A kill can leave the page's mark that it hung on the note, which then stays closed.
  if (moment === 'saved') rmSync(join(machine.profile, 'Local Storage'), { recursive: true })
  const app = startWatched(machine)
  const typing = typeOnceShown(machine, app, word)
  // The window may also push steps that have no letter of this word.
  const line = moment === 'saved' ? `^saved .*[${word}]` : `^${moment}`
  await app.until(moment, () => new RegExp(line, 'm').test(app.stdout))
  await wait(delayMs)
  process.kill(-Number(app.child.pid), 'SIGKILL')
  await typing
  const saved = (await app.output()).match(/(?<=^saved ).*/gm) ?? []
  await until('all processes to end', () => machine.processes().length === 0)
  await until('no window', async () => (await machine.display.windows()).length === 0)
  return lettersOf(word, saved.join(''))
}

async function typeOnceShown({ display }: Machine, app: App, word: string): Promise<void> {
  const hasFocus = async () => {
    const [window] = await display.windows()
    return window !== undefined && display.hasFocus(window)
  }
  await until('the window or its end', () => !app.isRunning || hasFocus())
  if (app.isRunning) await display.type(word)
}

for (const seed of seedRange(1)) {
  test(`a kill during the start loses no acknowledged key, and the next start opens (seed ${seed})`, async ({
    machine,
  }) => {
    const { display } = machine
    const first = machine.start()
    await display.focus(await display.window('Quire'))
    await display.type(firstText)
    await display.window(`${firstText} · Quire`)
    expect(await first.end()).toBe(0)

    const random = seededRandom(seed)
    const left = [...moments]
    const acknowledged: string[] = []
    for (const word of words) {
      const [moment = 'window'] = left.splice(random.below(left.length), 1)
      acknowledged.push(await killAt(machine, moment, random.below(delayMsMax), word))
    }
    expect(acknowledged.join('')).not.toBe('')

    const last = machine.start()
    await display.window(/Quire$/)
    const [text = '', ...others] = await last.texts()
    expect(others).toEqual([])
    expect(lettersOf(firstText, text)).toBe(firstText)
    for (const [at, word] of words.entries()) {
      const kept = lettersOf(word, text)
      expect(kept, 'neither doubled nor out of order').toBe(word.slice(0, kept.length))
      expect(kept.length, `of ${word}`).toBeGreaterThanOrEqual(acknowledged[at]?.length ?? 0)
    }
  })
}

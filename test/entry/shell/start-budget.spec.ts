/** What the main process of the built app loads for the first screen. */
import { mkdirSync } from 'node:fs'
import { expect } from '@playwright/test'
import { budgets } from '../../budgets/budgets.ts'
import { fillDirectory, noteIdAt } from '../../support/filled-directory.ts'
import { test } from './support/fixture.ts'
import { Shell } from './support/shell.ts'

/** Other calls get no answer, because it depends on the machine's speed whether they come before the note. */
const firstCalls = [
  'status/get',
  'status/alive',
  'presence/get',
  'pairing/get',
  'drafts/release',
  'notes/first',
  'notes/first-text',
  'notes/open',
]

test('the scripts that are loaded for the first rows and the last note stay within their budgets', async ({
  machine,
}) => {
  mkdirSync(machine.notes, { recursive: true })
  await fillDirectory(machine.notes, { notes: 3, entries: 3, charsPerNote: 100 })
  const { app } = Shell.start(machine, [`quire-note:${noteIdAt(0)}`], {
    argument: firstCalls,
    prepare: ({ app, electron: { ipcMain } }, answered) => {
      const vm = process.getBuiltinModule('node:vm')
      const counts = { bytesBeforeWindow: 0, bytes: 0, files: 0 }
      vm.Script = class extends vm.Script {
        constructor(source, options) {
          super(source, options)
          counts.bytes += source.length
          counts.files += 1
        }
      }
      app.once('browser-window-created', (_event, { webContents }) => {
        counts.bytesBeforeWindow = counts.bytes
        // Or a slow page would be shown after some time, and the rest of the start would follow.
        const once = webContents.once.bind(webContents)
        webContents.once = (name, listener) =>
          name === 'did-finish-load' ? webContents : once(name, listener)
      })
      const awaited = new Set(['notes/first', 'notes/open'])
      const handle = ipcMain.handle.bind(ipcMain)
      ipcMain.handle = (channel, handler) =>
        handle(channel, async (event, name, request) => {
          if (!answered.includes(name)) return new Promise(() => undefined)
          const response = await handler(event, name, request)
          if (awaited.delete(name) && awaited.size === 0)
            console.log(`counts ${JSON.stringify(counts)}`)
          return response
        })
    },
  })
  const counts = JSON.parse(
    await app.until('the counts', () => /^counts (.*)\n/m.exec(app.stdout)?.[1]),
  )
  expect(counts.bytesBeforeWindow).toBeGreaterThan(0)
  expect.soft(counts.bytesBeforeWindow).toBeLessThanOrEqual(budgets.mainScriptBytesBeforeWindow)
  expect.soft(counts.bytes).toBeLessThanOrEqual(budgets.mainScriptBytes)
  expect.soft(counts.files).toBeLessThanOrEqual(budgets.mainScriptFiles)
})

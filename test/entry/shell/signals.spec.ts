/** Signals to the app and to its pages. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { findRunningDevice } from '../../../src-main/entry/serve/api-client.ts'
import type { App } from './support/app.ts'
import { test } from './support/fixture.ts'
import type { Machine } from './support/machine.ts'
import { root } from './support/runtime.ts'
import { Shell } from './support/shell.ts'
import { until } from './support/until.ts'

/** A renderer's command line may still be that of the zygote, so it is known by its compositor thread. */
function renderers(machine: Machine): number[] {
  return machine.processes().filter((pid) => {
    try {
      return readdirSync(`/proc/${pid}/task`).some(
        (thread) => readFileSync(`/proc/${pid}/task/${thread}/comm`, 'utf8') === 'Compositor\n',
      )
    } catch {
      return false // it has ended
    }
  })
}

/** Runs a script in the first window's page. Playwright never uses a crashed page again. */
function untilInPage(shell: Shell, what: string, script: string): Promise<unknown> {
  return shell.until(
    what,
    ({ windows }, source) => {
      const contents = windows()[0]?.webContents
      if (contents === undefined || contents.isCrashed() || contents.isLoading()) return false
      return contents.executeJavaScript(source)
    },
    script,
  )
}

test('after a renderer was killed, typing goes on at the cursor', async ({ machine }) => {
  const { display } = machine
  const shell = Shell.start(machine)
  const { app } = shell
  await display.focus(await display.window('Quire'))
  await display.type('Buy milk')
  await expect.poll(() => app.texts()).toEqual(['Buy milk'])
  await display.keys('ctrl+Left')
  await untilInPage(shell, 'the cursor', `localStorage['quire.tabs'].includes('"head":4')`)
  await untilInPage(shell, 'an idle page', `!Object.keys(localStorage).join().includes('.busy.')`)

  const killed = renderers(machine)
  for (const pid of killed) process.kill(pid, 'SIGKILL')
  await app.until('a new renderer', () => renderers(machine).some((pid) => !killed.includes(pid)))
  await untilInPage(shell, 'the new page', 'true')
  await display.type('some oat ')
  await expect.poll(() => app.texts()).toEqual(['Buy some oat milk'])
})

for (const cause of ['a crash', 'a change of language']) {
  test(`what is typed in the first moment of a reload after ${cause} arrives`, async ({
    machine,
  }) => {
    const { display } = machine
    const shell = Shell.start(machine)
    const { app } = shell
    await display.focus(await display.window('Quire'))
    await display.type('Buy milk')
    await expect.poll(() => app.texts()).toEqual(['Buy milk'])
    await untilInPage(shell, 'the cursor', `localStorage['quire.tabs'].includes('"head":8')`)
    await untilInPage(shell, 'an idle page', `!Object.keys(localStorage).join().includes('.busy.')`)

    // The new page's scripts wait until the keys are typed, unless its renderer has them in memory.
    await shell.until('the scripts to wait', ({ windows }) => {
      const { webContents } = windows()[0]
      const { webRequest } = webContents.session
      webContents.once('did-navigate', () => {
        globalThis.hasNewPage = true
      })
      globalThis.waitingScripts = []
      webRequest.onBeforeRequest(({ url }, proceed) => {
        if (url.endsWith('.js') && globalThis.waitingScripts)
          globalThis.waitingScripts.push(proceed)
        else proceed({})
      })
      return true
    })
    if (cause === 'a crash') for (const pid of renderers(machine)) process.kill(pid, 'SIGKILL')
    else await untilInPage(shell, 'the reload', 'setTimeout(() => location.reload())')
    await shell.until('the new page', () => globalThis.hasNewPage)
    await display.type(' and tee')
    await display.keys('BackSpace', 'a', 'Return')
    await shell.until('the scripts to load', () => {
      for (const proceed of globalThis.waitingScripts) proceed({})
      globalThis.waitingScripts = null
      return true
    })
    await display.type('Today')
    await expect.poll(() => app.texts()).toEqual(['Buy milk and tea\nToday'])
  })
}

test('a window whose renderer is killed comes back with its note, until that happens too often', async ({
  machine,
}) => {
  const { display } = machine
  const shell = Shell.start(machine)
  const { app } = shell
  await display.focus(await display.window('Quire'))
  await display.type('Before the crash')
  await expect.poll(() => app.texts()).toEqual(['Before the crash'])
  // A note that the window is busy with when it dies counts as the cause, and is not opened again.
  await untilInPage(shell, 'an idle page', `!Object.keys(localStorage).join().includes('.busy.')`)

  const killed = renderers(machine)
  expect(killed).not.toEqual([])
  for (const pid of killed) process.kill(pid, 'SIGKILL')
  await app.until('a new renderer', () => renderers(machine).some((pid) => !killed.includes(pid)))
  const showsNote = `document.querySelector('.cm-content')?.innerText.includes('Before the crash')`
  await untilInPage(shell, 'the note', showsNote)

  // As often as it takes: on a busy machine, the first deaths may be too long ago to count.
  await shell.until('a question', ({ seen, windows }) => {
    const { webContents } = windows()[0]
    const pid = webContents.getOSProcessId()
    if (pid > 0 && !webContents.isLoading()) process.kill(pid, 'SIGKILL')
    return seen.questions.length > 0
  })
  expect((await shell.question()).detail).toContain('keeps crashing')
  expect(await shell.answer('Quit')).toBe('Something went wrong')
  expect(await app.ended).toBe(1)
})

/** Makes the app one of two voters, and kills the other. */
async function loseMajority(machine: Machine, app: App): Promise<void> {
  const folder = join(machine.home, 'other')
  const serve = [process.execPath, join(root, 'dist/serve.js'), `--data-dir=${folder}`]
  const other = machine.spawn([...serve, '--api-port=0', '--no-discovery', '--peer-host=127.0.0.1'])
  const otherApi = await until('the other device', () => findRunningDevice(folder))
  const { address, code } = await otherApi.call('POST /v1/pairing')
  const api = await app.api()
  await api.call('POST /v1/devices', {}, { address, code })
  await app.until('both to vote', async () => {
    const { members } = await api.call('GET /v1/status')
    return members.filter(({ role }) => role === 'voter').length === 2
  })
  other.kill('SIGKILL')
}

test('a signal quits without a question about unsent edits, also while one is open, and the edits are kept', async ({
  machine,
}) => {
  const { display } = machine
  let app = machine.start()
  await display.window('Quire')
  await loseMajority(machine, app)
  let text = ''
  const stops = [
    () => app.end('SIGTERM'),
    async () => {
      await display.keys('ctrl+q')
      await display.dialog()
      return app.end('SIGINT')
    },
    async () => {
      await display.keys('alt+F4')
      await display.dialog()
      return app.end('SIGHUP')
    },
  ]
  for (const stop of stops) {
    const window = await display.window(text === '' ? 'Quire' : `${text} · Quire`)
    await display.focus(window)
    await display.click(window, 900, 500)
    await display.type('more')
    text += 'more'
    await expect.poll(() => app.texts()).toEqual([text])
    expect((await (await app.api()).call('GET /v1/status')).outbox.pending).toBeGreaterThan(0)
    expect(await stop()).toBe(0)
    await display.closed(window)
    app = machine.start()
  }
  await expect.poll(() => app.texts()).toEqual([text])
})

test('a signal asks about a page that hangs, and the app quits when that page dies', async ({
  machine,
}) => {
  const app = machine.start()
  await machine.display.focus(await machine.display.window('Quire'))
  await machine.display.type('Saved')
  await machine.display.window('Saved · Quire')
  const pages = renderers(machine)
  expect(pages).not.toEqual([])
  for (const pid of pages) process.kill(pid, 'SIGSTOP')
  app.child.kill('SIGTERM')
  // A page that hangs may hold text, so this question stays. It closes when there is no page left to wait for.
  await machine.display.dialog()
  for (const pid of pages) process.kill(pid, 'SIGKILL')
  expect(await app.ended).toBe(0)
})

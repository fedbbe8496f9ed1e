/** The desktop app with a second device: closing and quitting while something is only here, and erasing. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { type Headless, startHeadless } from '../../../src-main/entry/launch/headless.ts'
import { Machine, root, type Shell } from './shell.ts'

test.describe.configure({ timeout: 400_000 })

let machine: Machine
let other: Headless
test.beforeEach(() => {
  machine = new Machine()
})
test.afterEach(async () => {
  other.process.kill('SIGKILL')
  await machine.close()
})

/** A call of the contract, as the page makes it. */
function call(shell: Shell, name: string, request: unknown = null): Promise<unknown> {
  return shell.run(
    async ({ stand }, [called, args]) =>
      stand.pages[0]?.evaluate(
        ([n, a]) =>
          (globalThis as unknown as { quire: { call(n: string, a: unknown): unknown } }).quire.call(
            n as string,
            a,
          ),
        [called, args],
      ),
    [name, request] as const,
  )
}

/** The app in one group with a headless device. */
async function paired(): Promise<Shell> {
  const shell = machine.start()
  const args = ['--data-dir', join(machine.home, 'other'), '--name', 'Other']
  other = await startHeadless(join(root, 'dist/serve.js'), [
    ...args,
    ...['--peer-host', '127.0.0.1', '--no-discovery'],
  ])
  const token = new URL(other.ready.open).hash.replace('#token=', '')
  const headers = { authorization: `Bearer ${token}` }
  const pairing = await fetch(`${other.ready.api}/v1/pairing`, { method: 'POST', headers })
  const { code, address } = (await pairing.json()) as { code: string; address: string }
  await shell.opened()
  const added = await call(shell, 'devices/add', { address, code, bring: false })
  expect(added).toEqual({ ok: true, value: expect.anything() })
  // Until the other one has a vote, this device agrees with itself.
  await shell.until('both have a vote', async ({ stand }) =>
    stand.pages[0]?.evaluate(async () => {
      const { quire } = globalThis as unknown as {
        quire: { call(n: string, a: null): Promise<{ members: { role: string }[] }> }
      }
      const { members } = await quire.call('status/get', null)
      return members.length === 2 && members.every(({ role }) => role === 'voter')
    }),
  )
  return shell
}

test('closing the last window with unsynced edits can be cancelled, and the window stays', async () => {
  const shell = await paired()
  other.process.kill('SIGKILL')
  await shell.run(async ({ stand }) => {
    await stand.pages[0]?.locator('.cm-content').click()
    await stand.pages[0]?.keyboard.type('only on this device')
  })
  const close = () => shell.run(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close())
  await shell.until('an edit waits', async ({ stand }) =>
    stand.pages[0]?.evaluate(async () => {
      const { quire } = globalThis as unknown as {
        quire: { call(n: string, a: null): Promise<{ outbox: { pending: number } }> }
      }
      return (await quire.call('status/get', null)).outbox.pending > 0
    }),
  )
  await close()
  expect(await shell.answer('Cancel')).toMatch(/only on this device/)
  const text = await shell.run(({ stand }) => stand.pages[0]?.locator('.cm-content').innerText())
  expect(text).toContain('only on this device')

  // No tray shows the way back here: the window stays where it can be seen.
  await close()
  await shell.answer('Minimize and keep running')
  await shell.until('it is minimised', ({ BrowserWindow }) =>
    BrowserWindow.getAllWindows()[0]?.isMinimized(),
  )
  await shell.run(({ app }) => app.quit())
  await shell.answer('Quit')
  expect(await shell.ended).toBe(0)
})

test('erasing this device leaves the browser’s own files, and the next start is a fresh one', async () => {
  const shell = await paired()
  const { device } = (await call(shell, 'status/get')) as { device: { id: string } }
  // Where the other device is slow to agree, this one is told so, and a person would try again.
  const isRemoved = async () => {
    await call(shell, 'devices/remove', { id: device.id, successor: null })
    return shell.run(({ stand }) => stand.pages[0]?.getByText('left its group').first().isVisible())
  }
  await expect.poll(isRemoved, { timeout: 0 }).toBe(true)
  const before = readdirSync(machine.profile)
  const { confirm } = (await call(shell, 'devices/erasing')) as { confirm: string }
  expect(await call(shell, 'devices/erase', { confirm })).toEqual({ ok: true, value: null })
  expect(readdirSync(machine.profile)).toEqual(expect.arrayContaining(before))
  const log = await shell.run(({ stand }) => stand.log)
  expect(log).toEqual(expect.arrayContaining(['storage cleared', 'cache cleared']))
  expect(await shell.quit()).toBe(0)
  await machine.start().opened()
})

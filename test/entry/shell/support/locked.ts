/** What the specs do with an encrypted collection. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { encryptFolder, testPassphrase } from '../../../support/encrypted-folder.ts'
import { HeadlessDevice } from '../../../support/headless-device.ts'
import type { App } from './app.ts'
import type { Machine } from './machine.ts'

/** Gives a folder these notes, and returns their ids. */
export async function addNotes(dataDir: string, bodies: readonly string[]): Promise<string[]> {
  const device = await new HeadlessDevice('Laptop', dataDir).start()
  const ids: string[] = []
  for (const body of bodies) ids.push((await device.call('POST', '/v1/notes', { body })).body.id)
  await device.end('SIGTERM')
  return ids
}

export async function withEncryptedNotes(machine: Machine, ...bodies: readonly string[]) {
  const ids = await addNotes(machine.notes, bodies)
  return { ids, ...(await encryptFolder(machine.notes)) }
}

/** The argument that names a file with this secret. */
export function keyFileOption({ home }: Machine, secret = testPassphrase): string {
  writeFileSync(join(home, 'key'), `${secret}\n`)
  return `--key-file=${join(home, 'key')}`
}

export function contentsOf(folder: string): Record<string, string> {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
  return Object.fromEntries(files.map((path) => [path, readFileSync(path, 'latin1')]))
}

export function lockPage(app: App): Promise<Page> {
  return app.until('the lock page', async () =>
    (await app.pages()).find((page) => page.url().includes('/lock.html?')),
  )
}

/** Waits until the lock window is the only one. */
export function lockWindow({ display }: Machine, app: App) {
  return app.until('only the lock window', async () => {
    const [window, ...others] = await display.windows()
    if (window?.title !== 'Quire' || others.length > 0) return null
    return (await display.bounds(window).catch(() => null))?.width === 440 && window
  })
}

/** With real keys. */
export async function unlock(machine: Machine, app: App, secret = testPassphrase): Promise<void> {
  await machine.display.focus(await lockWindow(machine, app))
  await machine.display.type(`${secret}\n`)
}

export async function windowTitles({ display }: Machine): Promise<string[]> {
  return (await display.windows()).map(({ title }) => title).sort()
}

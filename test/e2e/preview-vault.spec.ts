/** A real Obsidian vault on a real device. */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect } from '@playwright/test'
import { rawZip } from '../features/export/raw-zip.ts'
import { missingData } from '../support/expected-skips.ts'
import { startGroup } from '../support/headless-device.ts'
import { thirdParty } from '../support/third-party.ts'
import { test } from './support/page-errors.ts'

const vault = thirdParty('import/obsidian/kepano')

interface Note {
  readonly id: string
  readonly body: string
  readonly updatedAt: string
}

/** Runs in the page, because a round trip for each key would take minutes. Returns the modes that were drawn. */
async function showInEveryMode(id: string): Promise<(string | undefined)[]> {
  const editor = () => document.querySelector<HTMLElement>('.cm-editor')
  const previous = editor()
  location.hash = `note=${id}`
  while (editor() === previous || editor() === null) await new Promise(requestAnimationFrame)
  const modes = []
  for (const [key, shiftKey] of [
    ['End', false],
    ['e', false],
    ['E', true],
    ['E', true],
  ] as const) {
    const keys = { key, shiftKey, ctrlKey: true, bubbles: true, cancelable: true }
    editor()?.querySelector('.cm-content')?.dispatchEvent(new KeyboardEvent('keydown', keys))
    await new Promise(requestAnimationFrame)
    modes.push(editor()?.dataset.mode)
  }
  return modes
}

test('every note of a real vault shows in all three modes without an error, and no byte changes', async ({
  page,
}, testInfo) => {
  testInfo.skip(!existsSync(vault), missingData(vault))
  test.slow()
  const files = readdirSync(vault, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => ({ name: relative(vault, path), data: readFileSync(path) }))
  const { device, close } = await startGroup(['Laptop'])
  try {
    const imported = await fetch(`${device(0).ready.api}/v1/import?source=Vault`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${device(0).apiFile().token}`,
        'content-type': 'application/octet-stream',
      },
      body: rawZip(files) as BodyInit,
    })
    expect(imported.ok).toBe(true)
    const readAll = async (): Promise<Note[]> => {
      const { body } = await device(0).call<{ notes: Note[] }>('GET', '/v1/notes?limit=500')
      const ids = body.notes.map(({ id }) => id).sort()
      const notes = await Promise.all(
        ids.map((id) => device(0).call<Note>('GET', `/v1/notes/${id}`)),
      )
      return notes.map(({ body: { id, body, updatedAt } }) => ({ id, body, updatedAt }))
    }
    const before = await readAll()
    expect(before).toHaveLength(files.filter(({ name }) => name.endsWith('.md')).length)

    const complaints: string[] = []
    page.on('pageerror', (error) => complaints.push(String(error)))
    page.on(
      'console',
      (message) => /error|warn/.test(message.type()) && complaints.push(message.text()),
    )
    await page.goto(device(0).ready.open)
    // The newest note may be a base.
    await expect(page.locator('.saved-button')).toBeVisible()
    await page.evaluate(() => {
      location.hash = 'new'
    })
    await expect(page.locator('.cm-placeholder')).toBeVisible()
    for (const { id } of before) {
      expect(await page.evaluate(showInEveryMode, id)).toEqual([
        'live',
        'reading',
        'source',
        'live',
      ])
    }
    expect(complaints).toEqual([])
    await page.close()
    expect(await readAll()).toEqual(before)
  } finally {
    await close()
  }
})

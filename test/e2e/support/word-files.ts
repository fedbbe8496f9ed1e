/** Saves the open note as Word, and reads the file back with Pandoc. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import sax from 'sax'
import { runCommand } from './open-note.ts'

export function wordDialog(page: Page): Locator {
  return page.getByRole('dialog', { name: 'Save as Word' })
}

export async function startSaving(page: Page, { hasContents = false } = {}): Promise<void> {
  await runCommand(page, 'Save as Word')
  await wordDialog(page).getByLabel('Add a table of contents').setChecked(hasContents)
  await wordDialog(page).getByRole('button', { name: 'A4' }).click()
  await wordDialog(page).getByRole('button', { name: 'Save', exact: true }).click()
}

export async function saveAsWord(page: Page, options = { hasContents: false }): Promise<Buffer> {
  const downloading = page.waitForEvent('download')
  await startSaving(page, options)
  return readFileSync(await (await downloading).path())
}

/** Throws unless the part is well-formed XML. */
export function partOf(file: Buffer, name: string): string {
  const xml = strFromU8(unzipSync(file)[name])
  if (/[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u.test(xml))
    throw new Error(`${name} has a character that XML forbids`)
  const parser = sax.parser(true, { xmlns: true })
  parser.onerror = (error) => {
    throw error
  }
  parser.write(xml).close()
  return xml
}

export function mediaOf(file: Buffer): Buffer[] {
  return Object.entries(unzipSync(file))
    .filter(([name]) => name.startsWith('word/media/'))
    .map(([, bytes]) => Buffer.from(bytes))
}

/** Of each picture, in CSS pixels. */
export function pictureSizes(xml: string): string[] {
  const emusPerPixel = 9_525
  return [...xml.matchAll(/<wp:extent cx="(\d+)" cy="(\d+)"/g)].map(
    ([, width, height]) => `${Number(width) / emusPerPixel}x${Number(height) / emusPerPixel}`,
  )
}

export function readWithPandoc(file: Buffer, format = 'gfm+tex_math_dollars'): string {
  const options = ['--from=docx', `--to=${format}`, '--wrap=none', '--standalone']
  return execFileSync('pandoc', options, { input: file, encoding: 'utf8', maxBuffer: 2 ** 28 })
}

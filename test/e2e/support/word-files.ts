/** Saves the open note as Word, and reads the file back with Pandoc. */
import { execFileSync } from 'node:child_process'
import type { Page } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import sax from 'sax'
import { runCommand } from './open-note.ts'
import { listsOf, saveShared, shareButton, shareDialog } from './share-dialog.ts'

const listed = new WeakMap<Page, Record<string, string[]>>()

export async function saveAsWord(page: Page, { hasContents = false } = {}): Promise<Buffer> {
  await runCommand(page, 'Export as Word')
  await shareDialog(page).getByLabel('Add a table of contents').setChecked(hasContents)
  await shareButton(page, 'A4').click()
  listed.set(page, await listsOf(page))
  return saveShared(page)
}

/** What the dialog listed, before the last file was saved, under the heading that begins so. */
export function remarks(page: Page, title: string): string[] {
  return Object.entries(listed.get(page)).find(([each]) => each.startsWith(title))?.[1] ?? []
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

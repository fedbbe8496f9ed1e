/** Takes from Chromium what Safari 18.4 on an iPhone lacks, by MDN's compatibility data. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { listPhoneFiles } from '../../../src-main/entry/launch/phone-build.ts'
import { windowUnderTest } from './build.ts'
import { compose } from './touch-input.ts'

const missingStyles =
  /(?<=[{;(])(?:field-sizing|anchor-name|position-(?:anchor|area|try)|(?:animation|scroll)-timeline|timeline-scope|scrollbar-(?:color|gutter|width)|overflow-clip-margin):|\banchor\(/g

const missingMembers = {
  globalThis:
    'requestIdleCallback cancelIdleCallback scheduler navigation EditContext ImageDecoder Temporal DisposableStack AsyncDisposableStack',
  'globalThis.Document?.prototype': 'caretPositionFromPoint',
  'globalThis.CanvasRenderingContext2D?.prototype':
    'filter fontKerning letterSpacing textRendering',
  'OffscreenCanvasRenderingContext2D.prototype': 'filter fontKerning letterSpacing textRendering',
  'ReadableStream.prototype': 'values',
  'Map.prototype': 'getOrInsert getOrInsertComputed',
  'WeakMap.prototype': 'getOrInsert getOrInsertComputed',
  Iterator: 'concat',
  Error: 'isError',
  Math: 'sumPrecise',
}

const deletions = Object.entries(missingMembers).flatMap(([owner, names]) =>
  names.split(' ').map((name) => `delete ${owner}?.${name};`),
)

/** Only the first script of a page or worker runs it, so that what the app supplies stays. */
const removal = `if (!globalThis.isLikeSafari) {
  globalThis.isLikeSafari = true;
  ${deletions.join('')}
  delete ReadableStream.prototype[Symbol.asyncIterator];
  const supports = globalThis.CSS?.supports;
  if (supports) CSS.supports = (...query) => ('(' + query.join(':')).search(${missingStyles}) < 0 && supports(...query);
}
`

/** Copies the build. Each script starts by deleting the features, and the styles get names that no browser knows. */
export function buildLikeSafari(folder: string): string {
  cpSync(windowUnderTest, folder, { recursive: true })
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!/\.(?:js|css)$/.test(name) || name === 'service-worker.js') continue
    const path = join(folder, name)
    const text = readFileSync(path, 'utf8')
    writeFileSync(
      path,
      name.endsWith('.js') ? removal + text : text.replace(missingStyles, 'no-$&'),
    )
  }
  listPhoneFiles(folder, '99.0.0')
  return folder
}

/** Composes a word in Safari's order: the composition ends, and then comes the key that has ended it. */
export async function composeLikeSafari(page: Page, word: string, key = 'Enter'): Promise<void> {
  await compose(page, word)
  await page.keyboard.insertText(word)
  const session = await page.context().newCDPSession(page)
  await session.send('Input.dispatchKeyEvent', {
    type: 'rawKeyDown',
    key,
    windowsVirtualKeyCode: 229,
  })
}

const heicHeader = '\0\0\0\x0cftypheic'

/** Chromium has no decoder for HEIC, so this stands in for such a photo: its header, and then a PNG. */
export function heicOf(png: Buffer): Buffer {
  return Buffer.concat([Buffer.from(heicHeader), png])
}

/** From now on the page decodes what `heicOf` makes. */
export async function addHeicDecoder(page: Page): Promise<void> {
  await page.evaluate((start) => {
    const decode = createImageBitmap
    Object.assign(globalThis, { createImageBitmap: (photo: Blob) => decode(photo.slice(start)) })
  }, heicHeader.length)
}

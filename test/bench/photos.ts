/**
 * Six photos of 4 MB are picked for a new note on a phone whose host is off. `storedMs` is the time until closing the app loses none of
 * them, and `linkedMs` until the note links to all. A build that does not store picked files first has one figure for both.
 */
import { randomBytes } from 'node:crypto'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Resvg } from '@resvg/resvg-js'
import { picksDatabase } from '../../src-shared/ipc/picks.ts'
import { type Installed, install, launch, processesOf } from './phone.ts'
import { forEachOf, inTurns, projects } from './speed/turns.ts'
import { quiet } from './speed/usage.ts'

const photoCount = 6
const photoBytes = 4_000_000

/** The engine gets its first bytes once all files are stored, and the placeholder goes with the last link. */
const probe = `globalThis.times = new Promise((resolve) => {
  let pickedAt, passedAt
  addEventListener('change', () => { pickedAt = performance.now() }, { capture: true })
  const post = Worker.prototype.postMessage
  Worker.prototype.postMessage = function (frame) {
    if (passedAt === undefined && frame.includes('files/add')) passedAt = performance.now()
    post.call(this, frame)
  }
  new MutationObserver(() => {
    if (passedAt === undefined || document.querySelector('.file-waiting')) return
    resolve({ passedMs: passedAt - pickedAt, linkedMs: performance.now() - pickedAt })
  }).observe(document.body, { childList: true, subtree: true })
}); null`

export async function benchPhotos(print: (line: object) => void): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), 'quire-bench-photos-'))
  try {
    const phones = await forEachOf(projects(), (project) => install(dir, 0, project))
    print(await inTurns(phones, (phone) => pickPhotos(phone, dir)))
  } finally {
    await rm(dir, { recursive: true, force: true })
  }
}

/** Each is a small picture, followed by new noise that a decoder ignores. */
async function takePhotos(dir: string): Promise<string[]> {
  const svg = '<svg xmlns="http://www.w3.org/2000/svg" width="120" height="40"/>'
  const picture = new Resvg(svg).render().asPng()
  const paths = Array.from({ length: photoCount }, (_, at) => join(dir, `IMG-${at + 1}.png`))
  for (const path of paths)
    await writeFile(path, Buffer.concat([picture, randomBytes(photoBytes - picture.length)]))
  return paths
}

async function pickPhotos({ profile, origin }: Installed, dir: string) {
  const paths = await takePhotos(dir)
  const context = await launch(profile)
  try {
    const [page] = context.pages()
    await page.goto(origin)
    await page.getByRole('button', { name: 'New note' }).tap()
    await page.locator('.cm-content').waitFor()
    await quiet((await processesOf(context)).all)
    await page.evaluate(probe)
    await page.getByLabel('Files to attach').setInputFiles(paths)
    const { passedMs, linkedMs } = await page.evaluate<Record<string, number>>('times')
    await page
      .locator('.cm-content img[src^="/files/"]')
      .nth(photoCount - 1)
      .waitFor()
    // The next turn starts at the list.
    await page.getByRole('button', { name: 'Back to notes' }).tap()
    await quiet((await processesOf(context)).all)
    const databases = await page.evaluate(() => indexedDB.databases())
    const storesFirst = databases.some(({ name }) => name === picksDatabase.name)
    return { storedMs: storesFirst ? passedMs : linkedMs, linkedMs }
  } finally {
    await context.close()
  }
}

import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative, sep } from 'node:path'

const serviceWorker = 'service-worker.js'
/** The pages, which differ with each request, what no browser asks for, and what a phone does not offer: the lock window, the manual and the Share dialog. */
const unlisted =
  /^\/((index|phone|lock)\.html|service-worker\.js|modules\.json|(lock|manual)\/.*|assets\/(word-worker|share-dialog)-.*)$/
const listing = /^const quireBuild = .*\n/

/** Writes the list of the built window's files into its service worker, as the `Build` of src-renderer/phone/service-worker/app-cache.ts. */
export function listPhoneFiles(folder: string, version: string): void {
  const sha256 = (content: string | Buffer) => createHash('sha256').update(content).digest('hex')
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(
      ({ parentPath, name }) => `/${relative(folder, join(parentPath, name)).replaceAll(sep, '/')}`,
    )
    .filter((path) => !unlisted.test(path))
    .sort()
  const files = Object.fromEntries(
    paths.map((path) => [path, sha256(readFileSync(join(folder, path)))]),
  )
  const page = readFileSync(join(folder, 'phone.html'), 'utf8')
  const entry = /<script [^>]*src="\.(\/[^"]+)"/.exec(page)?.[1]
  if (entry === undefined) throw new Error('phone.html names no script')
  const build = { version, id: sha256(JSON.stringify([page, files])), entry, files }
  const code = readFileSync(join(folder, serviceWorker), 'utf8').replace(listing, '')
  writeFileSync(
    join(folder, serviceWorker),
    `const quireBuild = ${JSON.stringify(build)};\n${code}`,
  )
}

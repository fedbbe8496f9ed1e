/** `node test/features/links/make-unfinished-renames.ts` runs the releases, and stores each state of their rename files. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { brotliCompressSync } from 'node:zlib'
import { HeadlessDevice, here } from '../../support/headless-device.ts'
import { releaseProgram } from '../../support/releases.ts'
import { create, send } from '../upgrade/observe.ts'
import { fixturePath, type Image, names, notesWith, renamed } from './unfinished-renames.ts'

/** Runs in the release's process, and copies its folder before and after a rename file is put in place. */
const recorder = (dir: string, output: string) => `
const fs = require('node:fs')
const dir = ${JSON.stringify(dir)}
const copy = () => {
  const files = fs.readdirSync(dir, { recursive: true })
    .filter((name) => /^(identity|wal|snap|outbox|names|renames)[/]/.test(name) && !/reserve|tmp$/.test(name))
    .map((name) => [name, fs.readFileSync(dir + '/' + name, 'base64')])
  fs.appendFileSync(${JSON.stringify(output)}, JSON.stringify(Object.fromEntries(files)) + '\\n')
}
const { rename } = fs.promises
fs.promises.rename = async (from, to) => {
  if (!to.slice(dir.length).includes('rename')) return rename(from, to)
  copy()
  fs.renameSync(from, to)
  copy()
}
require('node:module').syncBuiltinESMExports()`

async function record(release: string, kind: Image['kind']): Promise<Image[]> {
  const folder = mkdtempSync(join(tmpdir(), 'quire-fixture-'))
  const [dir, preload, output] = ['data', 'preload.cjs', 'images'].map((name) => join(folder, name))
  writeFileSync(preload, recorder(dir, output))
  const host = { ...here, spawn: (file, args) => here.spawn('--require', [preload, file, ...args]) }
  const device = new HeadlessDevice('Laptop', dir, [], host).use(await releaseProgram(release))
  try {
    await device.start()
    const [id] = await Promise.all(notesWith(names).map((note) => create(device, note)))
    if (kind === 'note')
      await send(device, 'POST', `/v1/notes/${id}/rename`, { name: renamed.note })
    else await send(device, 'POST', `/v1/${kind}s/rename`, { from: names[kind], to: renamed[kind] })
  } finally {
    await device.end('SIGTERM')
  }
  const lines = new Set(readFileSync(output, 'utf8').trim().split('\n').slice(1))
  rmSync(folder, { recursive: true })
  return Array.from(lines, (line) => ({ release, kind, files: JSON.parse(line) }))
}

const images: Image[] = []
for (const release of ['1b9a311', '7250330', '85a4073']) {
  for (const kind of ['note', 'notebook', 'tag'] as const)
    images.push(...(await record(release, kind)))
}
writeFileSync(fixturePath, brotliCompressSync(JSON.stringify(images)))

/**
 * Loads built CommonJS files with V8's code cache, because compiling them takes a large part of a start. The cache is taken after the
 * code has run, so it also has the functions that are compiled at their first call. V8 ignores a cache of another version.
 */
import {
  closeSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import { Script } from 'node:vm'
import { crc32 } from 'node:zlib'

interface Loaded {
  readonly script: Script
  readonly exports: unknown
  readonly cacheFile: string
  readonly sourceSum: number
}

const loaded = new Map<string, Loaded>()
/** Files that have not run yet: a descriptor of each, or its bytes. */
const held = new Map<string, number | Buffer>()
const ending = '.cache'
/** A cache begins with a checksum of its source and its code. V8 compares only the source's length, and crashes on damaged code. */
const sumBytes = 4

/**
 * Runs the file, unless it has run already, and returns its exports. Files that it requires are loaded in the same way. `caches` is
 * the folder of their caches.
 */
export function loadCached(file: string, caches = dirname(file)): unknown {
  const known = loaded.get(file)
  if (known !== undefined) return known.exports
  const source = readSource(file)
  const sourceSum = crc32(source)
  const cacheFile = join(caches, basename(file) + ending)
  const script = new Script(`(function (exports, require, __filename) {${source}\n})`, {
    filename: file,
    cachedData: readCache(cacheFile, sourceSum),
  })
  const exports = {}
  loaded.set(file, { script, exports, cacheFile, sourceSum })
  const require = (name: string): unknown =>
    name.startsWith('.') ? loadCached(join(dirname(file), name), caches) : createRequire(file)(name)
  script.runInThisContext()(exports, require, file)
  return exports
}

/** Keeps the folder's files within reach, so that code can still be loaded at its first use after an update has replaced them. */
export function holdFiles(folder: string): void {
  for (const name of readdirSync(folder)) {
    const file = join(folder, name)
    if (!name.endsWith('.cjs') || loaded.has(file) || held.has(file)) continue
    // On Windows an open file would make the update fail.
    held.set(file, process.platform === 'win32' ? readFileSync(file) : openSync(file, 'r'))
  }
}

function readSource(file: string): Buffer {
  const kept = held.get(file)
  held.delete(file)
  if (typeof kept !== 'number') return kept ?? readFileSync(file)
  try {
    return readFileSync(kept)
  } finally {
    closeSync(kept)
  }
}

function readCache(cacheFile: string, sourceSum: number): Buffer | undefined {
  try {
    const stored = readFileSync(cacheFile)
    const code = stored.subarray(sumBytes)
    return stored.readUInt32LE() === crc32(code, sourceSum) ? code : undefined
  } catch {
    return undefined // missing, unreadable or empty
  }
}

/** Stores the code of each loaded file that had no usable cache, with the functions that have run so far. Each file gets a turn. */
export async function writeCaches(): Promise<void> {
  for (const [file, { script, cacheFile, sourceSum }] of loaded) {
    if (script.cachedDataRejected === false) continue
    const code = script.createCachedData()
    const sum = Buffer.alloc(sumBytes)
    sum.writeUInt32LE(crc32(code, sourceSum))
    mkdirSync(dirname(cacheFile), { recursive: true })
    writeFileSync(cacheFile, Buffer.concat([sum, code]))
    removeOrphans(dirname(cacheFile), dirname(file))
    await new Promise(setImmediate)
  }
}

/** Removes the caches of an earlier build's files. */
function removeOrphans(caches: string, sources: string): void {
  const current = readdirSync(sources).map((name) => name + ending)
  for (const name of readdirSync(caches)) {
    if (name.endsWith(ending) && !current.includes(name)) rmSync(join(caches, name))
  }
}

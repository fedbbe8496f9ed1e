/**
 * Loads built CommonJS files with V8's code cache, because compiling them takes a large part of a start. Node 20 has no such cache for
 * modules (`module.enableCompileCache` came with 22.1). V8 ignores a cache of another version, and compiles as usual.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { Script } from 'node:vm'

const loaded = new Map<string, { readonly script: Script; readonly exports: unknown }>()

/** Runs the file, unless it has run already, and returns its exports. Files that it requires are loaded in the same way. */
export function loadCached(file: string): unknown {
  const known = loaded.get(file)
  if (known !== undefined) return known.exports
  const source = `(function (exports, require, __filename) {${readFileSync(file, 'utf8')}\n})`
  const cachedData = existsSync(cacheOf(file)) ? readFileSync(cacheOf(file)) : undefined
  const script = new Script(source, { filename: file, cachedData })
  const exports = {}
  loaded.set(file, { script, exports })
  const outside = createRequire(file)
  const require = (name: string): unknown =>
    name.startsWith('.') ? loadCached(join(dirname(file), name)) : outside(name)
  script.runInThisContext()(exports, require, file)
  return exports
}

/** Stores the code of all files loaded so far beside them. V8 checks only a source's length, so rebuild both together. */
export function writeCaches(): void {
  for (const [file, { script }] of loaded) writeFileSync(cacheOf(file), script.createCachedData())
}

function cacheOf(file: string): string {
  return `${file}.cache`
}

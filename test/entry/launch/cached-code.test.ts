import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

const root = resolve(import.meta.dirname, '../../..')
const loader = new URL('../../../src-main/entry/launch/cached-code.ts', import.meta.url).href

/** Each load needs a new process: V8 remembers what it has compiled, and then never looks at a cache. */
function loaded(
  file: string,
  isWritten = false,
  caches?: string,
): { value: unknown; anew: string[] } {
  const program = `
    import { syncBuiltinESMExports } from 'node:module'
    import vm from 'node:vm'
    const anew = []
    vm.Script = class extends vm.Script {
      constructor(source, options) {
        super(source, options)
        if (this.cachedDataRejected !== false) anew.push(options.filename)
      }
    }
    syncBuiltinESMExports()
    const { loadCached, writeCaches } = await import(${JSON.stringify(loader)})
    const { value } = loadCached(${JSON.stringify(file)}, ${JSON.stringify(caches)})
    if (${isWritten}) await writeCaches()
    console.log(JSON.stringify({ value, anew }))`
  const args = ['--input-type=module', '--eval', program]
  return JSON.parse(execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' }))
}

test('the built headless device starts from cached code', () => {
  expect(loaded(join(root, 'dist/headless/main.cjs')).anew).toEqual([])
})

test('a truncated or invalid cache only slows the start', () => {
  const dir = mkdtempSync(join(tmpdir(), 'quire-cached-'))
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }))
  const main = join(dir, 'main.cjs')
  const part = join(dir, 'part.cjs')
  writeFileSync(main, "exports.value = require('./part.cjs') === require('./part.cjs') // once")
  writeFileSync(part, "exports.join = require('node:path').join")
  expect(loaded(main, true)).toEqual({ value: true, anew: [main, part] })
  expect(loaded(main)).toEqual({ value: true, anew: [] })
  writeFileSync(`${main}.cache`, readFileSync(`${main}.cache`).subarray(0, -16))
  writeFileSync(`${part}.cache`, 'not a cache')
  expect(loaded(main)).toEqual({ value: true, anew: [main, part] })
})

test('caches in a folder of their own are replaced when the source changes or a byte is damaged, and those of former files go', () => {
  const dir = mkdtempSync(join(tmpdir(), 'quire-cached-'))
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }))
  const main = join(dir, 'main.cjs')
  const former = join(dir, 'former.cjs')
  const caches = join(dir, 'caches')
  writeFileSync(main, "exports.value = 1; require('./former.cjs')")
  writeFileSync(former, '')
  expect(loaded(main, true, caches)).toEqual({ value: 1, anew: [main, former] })

  writeFileSync(main, 'exports.value = 2'.padEnd(readFileSync(main).length))
  rmSync(former)
  expect(loaded(main, true, caches)).toEqual({ value: 2, anew: [main] })
  expect(readdirSync(caches)).toEqual(['main.cjs.cache'])

  const cache = readFileSync(join(caches, 'main.cjs.cache'))
  writeFileSync(join(caches, 'main.cjs.cache'), cache.fill(0xff, cache.length - 40))
  expect(loaded(main, false, caches)).toEqual({ value: 2, anew: [main] })
})

test('the bundle’s files are in strict mode, and all but the entry have content-hashed names', () => {
  const dir = join(root, 'dist/headless')
  const names = readdirSync(dir).filter((name) => name.endsWith('.cjs'))
  expect(names.filter((name) => !/-[\w-]{8}\.cjs$/.test(name))).toEqual(['main.cjs'])
  for (const name of names) expect(readFileSync(join(dir, name), 'utf8')).toMatch(/^"use strict"/)
})

import { join, resolve } from 'node:path'
import type { InlineConfig, Plugin } from 'vite'

const root = resolve(import.meta.dirname, '../../..')
const phone = join(root, 'src-main/entry/phone')

const standIns: Readonly<Record<string, string>> = {
  'node:crypto': 'crypto.ts',
  'node:stream': 'stream.ts',
  'node:timers/promises': 'timers.ts',
  'node:zlib': 'zlib.ts',
}

/** Loaded on demand, by features that a guest does not have. */
const leftOut = /\/(past\/past|text-cache|searched-pdfs|web-image|web-page)\.ts$/

/** Fails the build if the worker reaches a module of Node that has no stand-in. */
const withoutNode: Plugin = {
  name: 'without-node',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^node:/ },
    handler(name, importer) {
      const file = standIns[name] ?? this.error(`${importer} imports ${name}, which a phone lacks`)
      return this.resolve(join(phone, 'node', file))
    },
  },
  load: { filter: { id: leftOut }, handler: () => 'export {}' },
}

/** Builds a phone's worker as one classic script. Tests build other entries in the same way. */
export function phoneWorkerConfig(outDir: string, input = join(phone, 'worker.ts')): InlineConfig {
  return {
    root,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins: [withoutNode],
    build: {
      outDir,
      emptyOutDir: false,
      target: ['chrome120', 'safari17'],
      modulePreload: false,
      chunkSizeWarningLimit: 2_000,
      reportCompressedSize: false,
      rolldownOptions: {
        input,
        // Only Vite's own helper for dynamic imports uses it, and a single file needs none.
        transform: { define: { 'import.meta': '{}' } },
        output: { format: 'iife', entryFileNames: 'phone-worker.js' },
      },
    },
  }
}

import { join, resolve } from 'node:path'
import type { InlineConfig, Plugin } from 'vite'
import { browserTargets } from '../../../src-shared/basics/browsers.ts'

const root = resolve(import.meta.dirname, '../../..')
const phone = join(root, 'src-main/entry/phone')

const standIns: Readonly<Record<string, string>> = {
  'node:crypto': 'crypto.ts',
  'node:stream': 'stream.ts',
  'node:timers/promises': 'timers.ts',
  'node:zlib': 'zlib.ts',
}

/** Loaded on demand, by features that a guest does not have. */
const leftOut = /\/(past\/past|text-cache|searched-pdfs|picture-requests|web-image|web-page)\.ts$/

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

/** Builds a phone's worker as modules: one for its start, and the parts that load on first use. Tests build other entries too. */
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
      target: browserTargets,
      modulePreload: false,
      // The size has a budget in test/budgets/budgets.ts.
      chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
      reportCompressedSize: false,
      rolldownOptions: {
        input,
        // Only Vite's own helper for dynamic imports uses it, to preload, which is off.
        transform: { define: { 'import.meta': '{}' } },
        output: {
          entryFileNames: 'phone-worker.js',
          chunkFileNames: 'assets/worker-[name]-[hash].js',
          // No part may import the entry, which a browser could then run a second time.
          codeSplitting: {
            groups: [
              { name: 'engine', tags: ['$initial'], test: (id) => resolve(id) !== resolve(input) },
            ],
          },
        },
      },
    },
  }
}

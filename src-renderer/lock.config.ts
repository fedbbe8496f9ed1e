import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { browserTargets } from '../src-shared/basics/browsers.ts'

const here = fileURLToPath(new URL('.', import.meta.url))

/** The lock window's page. In one build with the notes' window, it would share that one's large script, or split it. */
export default defineConfig({
  root: here,
  base: './',
  publicDir: false,
  plugins: [react()],
  build: {
    target: browserTargets,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    rolldownOptions: {
      input: `${here}lock.html`,
      // Fonts and catalogs get the names that they have in the other build, so they are shipped once.
      output: {
        entryFileNames: 'lock/[name]-[hash].js',
        assetFileNames: ({ names }) =>
          `${names[0]?.endsWith('.css') ? 'lock' : 'assets'}/[name]-[hash][extname]`,
      },
    },
  },
})

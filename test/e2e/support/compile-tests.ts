/**
 * Bundles the browser tests before Playwright loads them. They import a whole device, and Playwright's own loader needs over ten
 * seconds for its thousand modules, in every worker. Source maps keep the names and lines of the tests.
 */
import { rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Plugin } from 'vite'
import { root } from '../../suites/programs.ts'

export function compiledName(testFile: string): string {
  return testFile.replace(/\.ts$/, '.js')
}

/** Modules find their neighbors, such as fixtures and the programs of threads, from where their source is. */
const keepLocations: Plugin = {
  name: 'keep-locations',
  transform: {
    filter: { code: 'import.meta.' },
    handler: (code, file) => ({
      code: code
        .replaceAll('import.meta.dirname', JSON.stringify(dirname(file)))
        .replaceAll('import.meta.filename', JSON.stringify(file))
        .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(file).href)),
      // No line moves.
      map: null,
    }),
  },
}

/** Resolves with the folder of the bundles. Each run has its own, which its workers inherit and which goes with it. */
export async function compileTests(files: readonly string[]): Promise<string> {
  const inherited = process.env.QUIRE_COMPILED_TESTS
  if (inherited !== undefined) return inherited
  const folder = join(root, '.data/browser-tests', String(process.pid))
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }))
  await bundle(files, folder)
  process.env.QUIRE_COMPILED_TESTS = folder
  return folder
}

async function bundle(files: readonly string[], outDir: string): Promise<void> {
  // Vite is large, and the workers do not need it.
  const { build } = await import('vite')
  await build({
    root,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins: [keepLocations],
    build: {
      ssr: true,
      target: 'esnext',
      outDir,
      sourcemap: true,
      rolldownOptions: {
        input: Object.fromEntries(files.map((file) => [compiledName(file), file])),
        output: { entryFileNames: '[name]', strictExecutionOrder: true },
      },
    },
  })
}

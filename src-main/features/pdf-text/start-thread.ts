/** Starts the thread that reads PDFs, from a build or from the source. */
import { readdir } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'
import { Worker } from 'node:worker_threads'
import type { LibraryFiles } from './library.ts'
import type { PdfLimits } from './limits.ts'
import type { WorkerSetup } from './worker.ts'

export async function startThread(limits: PdfLimits): Promise<Worker> {
  const { program, purpose } = await import('./worker.ts')
  const isSource = program.endsWith('.ts')
  const library = isSource ? installedLibrary(program) : await builtLibrary(program)
  return new Worker(isSource ? throughTsx(program) : new URL(program), {
    workerData: { purpose, limits, library } satisfies WorkerSetup,
    resourceLimits: { maxOldGenerationSizeMb: limits.heapBytesMax / 2 ** 20 },
  })
}

/** The window's copy, whose scripts lie in a folder that is named by their version. Every built program lies one folder below `dist`. */
async function builtLibrary(program: string): Promise<LibraryFiles> {
  const root = new URL('../renderer/pdfjs/', program)
  const version = (await readdir(root)).find((name) => /^\d/.test(name))
  return {
    api: `${root}${version}/pdf.js`,
    parser: `${root}${version}/pdf-worker.js`,
    cmaps: `${root}cmaps/`,
  }
}

function installedLibrary(program: string): LibraryFiles {
  const root = new URL('.', installed(program, 'pdfjs-dist/package.json'))
  return {
    api: `${root}legacy/build/pdf.min.mjs`,
    parser: `${root}legacy/build/pdf.worker.min.mjs`,
    cmaps: `${root}cmaps/`,
  }
}

/** A thread of Node 20 does not inherit the loader for TypeScript. */
function throughTsx(program: string): URL {
  const loader = JSON.stringify(
    new URL('dist/esm/api/index.mjs', installed(program, 'tsx/package.json')),
  )
  const source = `(await import(${loader})).register(); await import(${JSON.stringify(program)})`
  return new URL(`data:text/javascript,${encodeURIComponent(source)}`)
}

function installed(program: string, name: string): URL {
  return pathToFileURL(createRequire(program).resolve(name))
}

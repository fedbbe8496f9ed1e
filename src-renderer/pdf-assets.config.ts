import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'
import { exposeClasses } from '../src-shared/files/pdf-page-list.ts'

const pdfjsDir = fileURLToPath(new URL('../node_modules/pdfjs-dist/', import.meta.url))
const { version } = JSON.parse(readFileSync(`${pdfjsDir}package.json`, 'utf8'))
const scripts = String(version).replaceAll('.', '-')
const library = 'pdfjs-dist/legacy/build/pdf.mjs'
const parser = `pdfjs/${scripts}/patched-pdf-worker.js`
const isPdfWorker = ({ name }: { readonly name: string }): boolean => name === 'pdf-worker'

/**
 * Copies the files that pdf.js requests by name into `pdfjs/`. Browsers keep assets for good, so the scripts lie in a folder
 * that is named by the version.
 */
export function pdfAssets(): Plugin {
  return {
    name: 'pdf-assets',
    // The window and its worker import the copies that the device needs anyway.
    config: () => ({
      build: {
        rolldownOptions: {
          external: [library],
          output: { paths: { [library]: `../pdfjs/${scripts}/pdf.js` } },
        },
      },
      worker: {
        rolldownOptions: {
          output: {
            // Its content security policy goes by the end of its name.
            entryFileNames: (chunk) =>
              isPdfWorker(chunk) ? 'assets/[hash]-[name].js' : 'assets/[name]-[hash].js',
            // Workers are built as classic scripts, which could not import the parser.
            postBanner: (chunk) => (isPdfWorker(chunk) ? `import '../${parser}';` : ''),
          },
        },
      },
    }),
    generateBundle() {
      const copy = (from: string, to: string): void =>
        void this.emitFile({
          type: 'asset',
          fileName: `pdfjs/${to}`,
          source: readFileSync(pdfjsDir + from),
        })
      const copyAll = (from: string, names: RegExp, to: string): void => {
        for (const name of readdirSync(pdfjsDir + from))
          if (names.test(name)) copy(`${from}/${name}`, `${to}/${name}`)
      }
      const script = readFileSync(`${pdfjsDir}legacy/build/pdf.worker.min.mjs`, 'utf8')
      this.emitFile({ type: 'asset', fileName: parser, source: exposeClasses(script) })
      // The device extracts text with this, the worker's script and the character maps.
      copy('legacy/build/pdf.min.mjs', `${scripts}/pdf.js`)
      // The content security policy allows no WebAssembly, so scans are decoded by scripts. The one for JBIG2 also reads faxes.
      copyAll('wasm', /^(?:jbig2|openjpeg)_nowasm_fallback\.js$/, scripts)
      copyAll('cmaps', /\.bcmap$/, 'cmaps')
      // The system's fonts stand in for Helvetica, Times and Courier.
      copyAll('standard_fonts', /^Foxit(?:Symbol|Dingbats)\.pfb$/, 'fonts')
      copyAll('web/images', /^annotation-.*\.svg$/, 'images')
    },
  }
}

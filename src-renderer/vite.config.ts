import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import {
  defineConfig,
  type HtmlTagDescriptor,
  normalizePath,
  type Plugin,
  type Rolldown,
} from 'vite'
import { browserTargets } from '../src-shared/basics/browsers.ts'
import { drawingAssets } from './drawing-assets.config.ts'
import { manualAssets } from './manual-assets.config.ts'
import { pdfAssets } from './pdf-assets.config.ts'

const here = fileURLToPath(new URL('.', import.meta.url))

export default defineConfig({
  root: here,
  // Relative, because the same files are served from an ephemeral port and from Electron's own scheme.
  base: './',
  publicDir: 'phone/public',
  plugins: [
    react(),
    markdownChunk(),
    preloadStart(),
    compileAhead(),
    katexWoff2Only(),
    pdfAssets(),
    drawingAssets(),
    manualAssets(),
    iconShapes(),
  ],
  // The server replaces this with a fresh nonce for every page, as the content security policy requires.
  html: { cspNonce: '__CSP_NONCE__' },
  build: {
    outDir: '../dist/renderer',
    emptyOutDir: true,
    target: browserTargets,
    // No data: addresses, so that the policy need not allow them for scripts, styles or fonts.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    // What a start loads has a budget in test/budgets/budgets.ts.
    chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
    reportCompressedSize: false,
    rolldownOptions: {
      input: [`${here}index.html`, `${here}phone.html`],
      // React Flow's runtime has a directive for React's compiler, which is not used here.
      checks: { moduleLevelDirective: false },
      output: { codeSplitting: { groups: [windowGroup()] } },
    },
  },
})

/**
 * One file for the scripts that the start needs. Left alone, the bundler makes a file for each set of lazy parts that share a
 * module, and the start loads seventy. What main.tsx needs is a second file, because it must run before any text is translated.
 */
function windowGroup(): Rolldown.CodeSplittingGroup {
  let first: ReadonlySet<string> | undefined
  let needed: ReadonlySet<string> | undefined
  const name: Rolldown.CodeSplittingNameFunction = (id, graph) => {
    const importedBy = (file: string): Set<string> => {
      const found = new Set(graph.getModuleInfo(normalizePath(here + file))?.importedIds)
      for (const each of found) {
        for (const next of graph.getModuleInfo(each)?.importedIds ?? [])
          if (!next.includes('/@codemirror/lang-html/')) found.add(next) // see `markdownChunk`
      }
      return found
    }
    first ??= importedBy('main.tsx')
    needed ??= importedBy('start.tsx')
    if (id.endsWith('.css')) return null
    return first.has(id) ? 'first' : needed.has(id) ? 'window' : null
  }
  return { name, debugName: 'window', includeDependenciesRecursively: false }
}

/** With this first line, Chromium compiles a whole file on another thread and caches it all, instead of function by function. */
function compileAhead(): Plugin {
  return {
    name: 'compile-ahead',
    generateBundle: {
      // Vite adds a first line of its own.
      order: 'post',
      handler(_options, bundle) {
        for (const file of Object.values(bundle)) {
          if (file.type === 'chunk' && ['window', 'first'].includes(file.name))
            file.code = `//# allFunctionsCalledOnLoad\n${file.code}`
        }
      },
    },
  }
}

/**
 * The table of languages loads the whole Markdown package on demand, which needs the grammars of HTML, CSS and JavaScript. The
 * editor needs only a part of it, at once. With a copy for the table, those grammars stay out of the start.
 */
function markdownChunk(): Plugin {
  return {
    name: 'markdown-apart',
    enforce: 'pre',
    apply: 'build',
    async resolveId(name, importer) {
      if (name !== '@codemirror/lang-markdown' || !importer?.includes('language-data')) return null
      const found = await this.resolve(name, importer)
      return found && { ...found, id: `${found.id}?whole` }
    },
  }
}

/** main.tsx imports the window only once it has the language. The page fetches and compiles the window's files meanwhile. */
function preloadStart(): Plugin {
  return {
    name: 'preload-start',
    transformIndexHtml(_html, { bundle = {} }) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
      const needed = new Set(chunks.filter((chunk) => chunk.facadeModuleId?.endsWith('/start.tsx')))
      for (const { imports } of needed)
        for (const chunk of chunks) if (imports.includes(chunk.fileName)) needed.add(chunk)
      const link = (file: string, attrs: Record<string, string>): HtmlTagDescriptor => ({
        tag: 'link',
        attrs: { ...attrs, crossorigin: true, href: `./${file}` },
        injectTo: 'head',
      })
      return [...needed].flatMap(({ fileName, viteMetadata }) => [
        link(fileName, { rel: 'modulepreload' }),
        ...[...(viteMetadata?.importedCss ?? [])].map((file) =>
          link(file, { rel: 'preload', as: 'style' }),
        ),
      ])
    },
  }
}

/**
 * The shapes of all of Lucide's icons by name, for a view's `icon()`. The library's own table would put every icon into the start,
 * or make a file of each.
 */
function iconShapes(): Plugin {
  const folder = `${here}../node_modules/lucide-react/dist/esm/icons/`
  const shapeIn = (file: string): string => {
    const source = readFileSync(folder + file, 'utf8')
    const renamed = /export \{ default \} from '\.\/(.+)'/.exec(source)?.[1]
    if (renamed !== undefined) return shapeIn(renamed)
    const shape = /\bnode: (\[\[.*\]\]|\[\n[\s\S]*?\n {2}\])/.exec(source)?.[1]
    if (shape === undefined) throw new Error(`no shape in ${file}`)
    return shape.replace(/,\s*key: "\w+"/g, '')
  }
  return {
    name: 'icon-shapes',
    resolveId: { filter: { id: /^virtual:icon-shapes$/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /virtual:icon-shapes$/ },
      handler: () => {
        const entries = readdirSync(folder)
          .filter((file) => file.endsWith('.mjs') && file !== 'index.mjs')
          .map((file) => `['${file.slice(0, -'.mjs'.length)}', ${shapeIn(file)}]`)
        return `export const shapes = new Map([${entries.join(',')}])`
      },
    },
  }
}

/** KaTeX brings each font in three formats, and every browser that runs the window reads the first. */
function katexWoff2Only(): Plugin {
  return {
    name: 'katex-woff2-only',
    enforce: 'pre',
    transform: {
      filter: { id: /katex\.min\.css$/ },
      handler: (css) => css.replace(/,url\([^)]*\.(?:woff|ttf)\) format\("\w+"\)/g, ''),
    },
  }
}

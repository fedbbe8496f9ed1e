import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import { defineConfig, type Plugin } from 'vite'

const here = fileURLToPath(new URL('.', import.meta.url))

export default defineConfig({
  root: here,
  // Relative, because the same files are served from an ephemeral port and from Electron's own scheme.
  base: './',
  plugins: [react(), markdownChunk(), katexWoff2Only()],
  // The server replaces this with a fresh nonce for every page, as the content security policy requires.
  html: { cspNonce: '__CSP_NONCE__' },
  build: {
    outDir: '../dist/renderer',
    emptyOutDir: true,
    target: 'chrome140',
    // No data: addresses, so that the policy need not allow them for scripts, styles or fonts.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 1_200,
    reportCompressedSize: false,
  },
})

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

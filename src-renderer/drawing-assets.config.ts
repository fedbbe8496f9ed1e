import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'
import { pictureBytesMax } from './features/drawings/library/picture-limits.ts'

const standIns = fileURLToPath(new URL('features/drawings/library/stand-ins.ts', import.meta.url))
const darkPhotos = fileURLToPath(
  new URL('features/drawings/library/dark-photos.ts', import.meta.url),
)

type Patch = readonly [found: RegExp, replacement: string]

/** Put before the script that names the fonts. A font is a file for the editor, and a module with its bytes for pictures. */
const fontTable = `const quireFonts = new Map();
const quireFont = (url, load) => (quireFonts.set(url.href, load), url.href);`

/** By the name of the prebuilt script. The build fails if a new version of the library no longer has one of the places. */
const patches: Readonly<Record<string, readonly Patch[]>> = {
  'chunk-K2UTITRG.js': [
    [/^/g, fontTable],
    // The system's fonts stand in for the CJK font (13 MB) and for Liberation Sans.
    [/(n\((?:Mn|"Liberation Sans")),\.\.\.\w+\)/g, '$1)'],
    [/"\.\/fonts\/(?:Xiaolai|Liberation)\/[^"]+"/g, '""'],
    [
      /"(\.\/fonts\/[^"]+)"/g,
      'quireFont(new URL("$1", import.meta.url), () => import("$1?inline"))',
    ],
    [/`https:\/\/esm\.sh\/.+?\/dist\/prod\/`/g, 'document.baseURI'],
    // Fonts go into an SVG whole: the policy allows neither fetching them nor the subsetter's WebAssembly.
    [
      /async getContent\(\w+\)\{/g,
      '$& return (await quireFonts.get(String(this.urls[0]))()).default;',
    ],
    [/import\("\.\/subset-\w+\.chunk\.js"\)/g, 'Promise.reject()'],
    [/\.setAttribute\("style","white-space: pre;"\)/g, '.style.whiteSpace="pre"'],
    // The label of a shape or an arrow gets its link icon too.
    [/c\|\|sp\(E,p,a,n\)(?=\}catch\(g\)\{console\.error\(g,E\.id)/g, '$&,c||h&&sp(h,p,a,n)'],
    // Safari's canvas has no `filter`.
    [/^/g, `import { invertUnfilteredPhoto } from ${JSON.stringify(darkPhotos)};`],
    [/(A1\(e,r,o\))&&\(a\.filter=Ia\),ni\(e,m,a,r,o\)/g, '$&,$1&&invertUnfilteredPhoto(a)'],
    // Closing the editor while a text is typed unsubscribes from a scene that is already gone.
    [/if\(!this\.callbacks\.has\(\w+\)\)throw new Error;/g, ''],
  ],
  'index.js': [
    [/import\("\.\/locales\/(?!en-|de-DE|zh-CN|percentages)[^"]+"\)/g, 'Promise.reject()'],
    // The page's language is the window's.
    [/document\.documentElement\.(?:dir|lang)=[^,]+,/g, ''],
    // The context menu's position is within the pane already, so it would leave the window on the right.
    [/(fitInViewport:!0,)offsetLeft:\w+\.offsetLeft,offsetTop:\w+\.offsetTop,/g, '$1'],
    // An added picture keeps its size, and brings its file along: the library rewrites an SVG.
    [/let i=t\.type;(?=if\(Te\(this\.interactiveCanvas,"wait"\))/g, '$&const quireFile=t;'],
    [/try\{t=await wa\(t,\{maxWidthOrHeight:Lh\}\)\}catch\(m\)\{[^}]+\}/g, ''],
    [/t\.size>Zd(\).+?)Zd(?=\/1024)/g, `t.size>${pictureBytesMax}$1${pictureBytesMax}`],
    [/(?<=this\.addMissingFiles\(\[\{)mimeType:i,id:a,/g, '$&original:quireFile,'],
    // An element never becomes a frame with a web page or with scripts.
    [/renderEmbeddables\(\)\{/g, '$& return null;'],
  ],
  // The addresses of Excalidraw's own services.
  'chunk-ZUYEQ4TG.js': [[/VITE_APP_.*(?=PKG_NAME)/gs, '']],
}

/** Fits Excalidraw to the content security policy, and leaves out what Quire does not use. */
export function drawingAssets(): Plugin {
  return {
    name: 'drawing-assets',
    enforce: 'pre',
    resolveId: {
      filter: {
        id: /^(?:nanoid|pica|image-blob-reduce|browser-fs-access|@excalidraw\/mermaid-to-excalidraw)$/,
      },
      handler: (_id, importer) => (importer?.includes('/@excalidraw/') ? standIns : null),
    },
    transform: {
      filter: { id: /@excalidraw\/excalidraw\/dist\/prod\/[^/]+\.js$/ },
      handler(source, id) {
        const name = id.slice(id.lastIndexOf('/') + 1)
        let code = source
        for (const [found, replacement] of patches[name] ?? []) {
          if (code.search(found) < 0) this.error(`Excalidraw’s ${name} has no ${found}`)
          code = code.replace(found, replacement)
        }
        if (/esm\.sh|firebase/.test(code)) this.error(`Excalidraw’s ${name} is not patched`)
        return { code, map: null }
      },
    },
  }
}

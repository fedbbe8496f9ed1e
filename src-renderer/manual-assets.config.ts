import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'
import type { ManualChapter } from './features/manual/pages.ts'

const root = fileURLToPath(new URL('..', import.meta.url))
const name = 'virtual:manual'
/** The row of the README's table that the app leaves out. */
const forDevelopers = 'work on Quire'

function readText(path: string): string {
  return readFileSync(root + path, 'utf8').replaceAll('\r\n', '\n')
}

/** The pages for users, in the groups and the order of the README's table. */
export function readChapters(): readonly ManualChapter[] {
  const table = readText('README.md').split('\n## Manual\n')[1] ?? ''
  const chapters = [...table.matchAll(/^\| (.+?) \| (\[.+) \|$/gm)]
    .filter(([, purpose]) => purpose !== forDevelopers)
    .map(([, purpose = '', links = '']) => ({
      title: purpose.charAt(0).toUpperCase() + purpose.slice(1),
      pages: [...links.matchAll(/\[(.+?)\]\(docs\/(.+?)\)/g)].map(([, title = '', file = '']) => ({
        file,
        title,
        text: readText(`docs/${file}`),
      })),
    }))
  if (chapters.length === 0) throw new Error('README.md has no table under “## Manual”')
  return chapters
}

/** The files of the pictures that the pages show. Examples in code are none. */
export function picturesOf(chapters: readonly ManualChapter[]): ReadonlySet<string> {
  const texts = chapters.flatMap(({ pages }) => pages.map(({ text }) => text))
  const found = texts.flatMap((text) => [...text.matchAll(/^!\[.*\]\(([\w-]+\.png)\)$/gm)])
  return new Set(found.map(([, file = '']) => file))
}

/** With its size, a picture has its room before it loads, and a section stays where it was scrolled to. */
function pictureEntry(file: string, index: number): string {
  const header = readFileSync(`${root}docs/${file}`)
  const size = `width: ${header.readUInt32BE(16)}, height: ${header.readUInt32BE(20)}`
  return `['${file}', { src: picture${index}, ${size} }]`
}

function moduleSource(): string {
  const chapters = readChapters()
  const files = [...picturesOf(chapters)]
  return [
    ...files.map((file, at) => `import picture${at} from ${JSON.stringify(`${root}docs/${file}`)}`),
    `export const chapters = ${JSON.stringify(chapters)}`,
    `export const pictures = new Map([${files.map(pictureEntry).join(',')}])`,
  ].join('\n')
}

/** Builds the manual into `manual/`, which a phone does not download. It is a script, because the desktop's window may fetch nothing. */
export function manualAssets(): Plugin {
  const folder = (isOfManual: boolean): string => (isOfManual ? 'manual' : 'assets')
  return {
    name: 'manual-assets',
    config: () => ({
      build: {
        rolldownOptions: {
          output: {
            chunkFileNames: ({ moduleIds }) =>
              `${folder(moduleIds.includes(`\0${name}`))}/[name]-[hash].js`,
            assetFileNames: ({ originalFileNames: [path = ''] }) =>
              `${folder(/^(?:\.\.\/docs|features\/manual)\//.test(path))}/[name]-[hash][extname]`,
          },
        },
      },
    }),
    resolveId: { filter: { id: /^virtual:manual$/ }, handler: (id) => `\0${id}` },
    load: { filter: { id: /virtual:manual$/ }, handler: moduleSource },
  }
}

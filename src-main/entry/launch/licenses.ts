/** Writes the build's `licences.txt`. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'

const root = resolve(import.meta.dirname, '../../..')
/** Vite lists the packages of each bundle in these files. */
export const modulesFile = 'modules.json'
export const workerModulesFile = 'worker-modules.json'

/** The licenses that Excalidraw, its Radix packages and React Flow's runtime come without. Undefined for any other package. */
function missingLicense(name: string, mitTerms: string): string | undefined {
  if (name === '@excalidraw/excalidraw') return `Copyright (c) 2020 Excalidraw\n\n${mitTerms}`
  if (name === 'react-compiler-runtime')
    return `Copyright (c) Meta Platforms, Inc. and affiliates.\n\n${mitTerms}`
  return name.startsWith('@radix-ui/') ? `Copyright (c) 2022 WorkOS\n\n${mitTerms}` : undefined
}

/** The copyright lines are those in the fonts' own name tables. */
const openFonts = [
  "Assistant: Copyright 2020 The Assistant Project Authors. Copyright 2010 The Source Sans Pro Authors, with Reserved Font Name 'Source'.",
  'Cascadia Code: © 2020 Microsoft Corporation.',
  'Excalifont: Copyright (c) 2024 by Excalidraw.',
  'Lilita One: Copyright (c) 2011 Juan Montoreano, with Reserved Font Names "Lilita One".',
  'Nunito: Copyright 2014 The Nunito Project Authors.',
  'Virgil: Copyright (c) 2011 by Your Own Font Foundry.',
]

const comicShanns = [
  'Copyright (c) 2018 Shannon Miwa',
  'Copyright (c) 2023 Jesus Gonzalez',
  'Copyright (c) 2023 Rodrigo Batista de Moraes',
  'Copyright (c) 2024 Fini Jastrow',
  'Copyright (c) 2024 Kyle Beechly',
]

function drawingFontNotices(mitTerms: string): readonly string[] {
  const inter = readFileSync(join(root, 'node_modules/@fontsource-variable/inter/LICENSE'), 'utf8')
  const openFontTerms = inter.slice(inter.indexOf('This Font Software is licensed')).trim()
  return [
    `Fonts, in @excalidraw/excalidraw\n\n${openFonts.join('\n')}\n\n${openFontTerms}`,
    `Comic Shanns, in @excalidraw/excalidraw\n\n${comicShanns.join('\n')}\n\n${mitTerms}`,
  ]
}

interface BuiltIn {
  readonly name: string
  readonly version: string
  readonly text?: string
}

/** Some old packages have the text of their license only at the end of their README. */
function licenseInReadme(name: string): string | undefined {
  const readme = join(root, 'node_modules', name, 'README.md')
  if (!existsSync(readme)) return undefined
  return /^#+ Licen[cs]e\s+(.*Copyright.*)/ms.exec(readFileSync(readme, 'utf8'))?.[1]?.trim()
}

/** What ships with pdf.js: the files of pdf-assets.config.ts, and the code of other projects in its prebuilt scripts. */
function pdfNotices(mitTerms: string): readonly string[] {
  const read = (file: string) =>
    readFileSync(join(root, 'node_modules/pdfjs-dist', file), 'utf8').trim()
  return [
    `Adobe character maps, in pdfjs-dist\n\n${read('cmaps/LICENSE')}`,
    `Foxit fonts, in pdfjs-dist\n\n${read('standard_fonts/LICENSE_FOXIT')}`,
    `OpenJPEG, in pdfjs-dist\n\n${read('wasm/LICENSE_OPENJPEG')}\n\n${read('wasm/LICENSE_PDFJS_OPENJPEG')}`,
    `PDFium’s decoders for JBIG2 and faxes, in pdfjs-dist\n\n${read('wasm/LICENSE_JBIG2')}\n\n${read('wasm/LICENSE_PDFJS_JBIG2')}`,
    `core-js and Brotli, in pdfjs-dist\n\nCopyright (c) Denis Pushkarev (core-js)\nCopyright (c) the Brotli Authors\n\n${mitTerms}`,
  ]
}

/** Tesseract's core and languages, and the libraries that are compiled into that core. */
function ocrNotices(mitTerms: string): readonly string[] {
  const read = (file: string) => readFileSync(join(root, file), 'utf8').trim()
  const names = 'Tesseract and its languages, in tesseract.js-core and @tesseract.js-data'
  return [
    `${names}\n\n${read('node_modules/tesseract.js-core/LICENSE')}`,
    read('src-main/entry/launch/ocr-notices.txt'),
    `GIFLIB and OpenLibm, in tesseract.js-core\n\nCopyright (c) 1997 Eric S. Raymond (GIFLIB)\nCopyright (c) 2011-14 The Julia Project (OpenLibm)\n\n${mitTerms}`,
  ]
}

/** Vite does not list the packages of a worker. The scripts of this one also contain code of other projects. */
function docxNotices(mitTerms: string): readonly string[] {
  const read = (name: string) =>
    readFileSync(join(root, 'node_modules', name, 'LICENSE'), 'utf8').trim()
  const mitHolders = [
    'Copyright (c) 2013-2019 Ivan Nikulin (parse5, parse5-htmlparser2-tree-adapter)',
    'Copyright (c) The Cheerio contributors (dom-serializer)',
    'Copyright (c) Arjun Barrett (fflate)',
    'Copyright 2017 Andrey Sitnik (nanoid)',
  ]
  const isc = read('yaml')
  const byBoehm =
    'css-select, css-what, domelementtype, domhandler, domutils, entities and nth-check'
  return [
    `docx\n\n${read('docx')}`,
    `Libraries, in docx\n\n${mitHolders.join('\n')}\n\n${mitTerms}`,
    `boolbase, in docx\n\nCopyright (c) 2014-2015, Felix Boehm\n\n${isc.slice(isc.indexOf('Permission to use'))}`,
    `${byBoehm}, in docx\n\n${read('entities')}`,
  ]
}

/** Collects the licenses of all bundled third-party code and fonts, each text once. */
export async function writeLicenses(into: string): Promise<void> {
  const lists = ['', 'cli', 'headless', 'desktop', 'renderer'].map((part) =>
    join(into, part, modulesFile),
  )
  lists.push(join(into, 'renderer', workerModulesFile))
  const modules = lists.flatMap((file) => JSON.parse(readFileSync(file, 'utf8')) as BuiltIn[])
  const byText = new Map<string, Set<string>>()
  const license = readFileSync(join(root, 'LICENSE'), 'utf8').trim()
  const mitTerms = license.slice(license.indexOf('Permission is hereby granted'))
  for (const { name, version, text: own } of modules) {
    const text = own ?? missingLicense(name, mitTerms) ?? licenseInReadme(name)
    if (text === undefined) throw new Error(`${name} comes without the text of its licence`)
    const names = byText.get(text) ?? new Set()
    byText.set(text, names.add(`${name} ${version}`))
  }
  const others = [...byText].map(([text, names]) => `${[...names].sort().join('\n')}\n\n${text}`)
  // Mermaid's prebuilt script contains code of other projects.
  others.push(readFileSync(join(root, 'node_modules/mermaid/THIRD_PARTY_NOTICES'), 'utf8').trim())
  others.push(...pdfNotices(mitTerms), ...ocrNotices(mitTerms), ...drawingFontNotices(mitTerms))
  others.push(...docxNotices(mitTerms))
  const line = `\n\n${'-'.repeat(80)}\n\n`
  writeFileSync(join(into, 'licences.txt'), `${[`Quire\n\n${license}`, ...others].join(line)}\n`)
  await Promise.all(lists.map((file) => rm(file)))
}

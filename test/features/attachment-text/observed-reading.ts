/** A program: reads the PDF on its standard input with the reader's pdf.js, and prints what the library did meanwhile. */
import { buffer } from 'node:stream/consumers'
import { loadLibrary } from '../../../src-main/features/attachment-text/library.ts'
import { picturesOn } from '../../../src-main/features/attachment-text/page-pictures.ts'
import { scanOf } from '../../../src-main/features/attachment-text/pictures/scanned-page.ts'

export interface Observed {
  readonly texts: readonly string[]
  /** Of each page without text, the gray of its first and last pixel. */
  readonly scans: readonly (readonly number[])[]
  /** The parser keeps what it knows of each object in maps, so this counts its steps. */
  readonly mapLookups: number
  /** The source of the PDF's scripts, and of all that was compiled. */
  readonly scripts: unknown
  readonly compiled: readonly string[]
  readonly addedToAllObjects: readonly string[]
}

// pdf.js warns of the missing canvas, and the standard output is for the result.
console.log = console.warn = () => undefined
const inherited = Object.getOwnPropertyNames(Object.prototype)
const open = await loadLibrary()
const bytes = new Uint8Array(await buffer(process.stdin))

let mapLookups = 0
const { get } = Map.prototype
Map.prototype.get = function (key) {
  mapLookups++
  return get.call(this, key)
}
const compiled: string[] = []
for (const name of ['Function', 'eval'] as const) {
  const record = (_target: unknown, ...args: unknown[]) => {
    compiled.push(args.flat().join())
    return () => undefined
  }
  const recording = new Proxy(globalThis[name], { apply: record, construct: record })
  Object.assign(globalThis, { [name]: recording })
}

const document = await open(bytes).promise
const texts: string[] = []
const scans: number[][] = []
for (let number = 1; number <= document.numPages; number++) {
  const page = await document.getPage(number)
  const { items } = await page.getTextContent()
  texts.push(items.map((item) => ('str' in item ? item.str : '')).join(''))
  await page.getAnnotations()
  const scan = items.length === 0 ? await scanOf(page, await picturesOn(page)) : null
  if (scan !== null) scans.push([scan.pixels[0], scan.pixels.at(-1)])
}
// Only drawing would compile a function. The reader does not draw, but it lists the steps of a scan.
await (await document.getPage(1)).getOperatorList()
const observed: Observed = {
  texts,
  scans,
  mapLookups,
  scripts: Object.fromEntries((await document.getJSActions()) ?? []),
  compiled,
  addedToAllObjects: Object.getOwnPropertyNames(Object.prototype).filter(
    (name) => !inherited.includes(name),
  ),
}
process.stdout.write(JSON.stringify(observed))

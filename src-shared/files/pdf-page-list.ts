/**
 * pdf.js walks the tree of pages from its root for every page. Many programs put all pages into one node, and reading those
 * then takes quadratic time. pdf.js can also list all pages in one walk, but does so only for a damaged tree.
 */

/** A page's dictionary, or the error that ended the walk, and its reference. */
type PageEntry = readonly [page: unknown, reference: unknown]

/** What is used of pdf.js's internal `Catalog`. A test counts the parser's work, and fails if an update changes this. */
export interface Catalog {
  readonly numPages: number
  getPageDict(index: number): Promise<PageEntry>
  getAllPageDicts(): Promise<ReadonlyMap<number, PageEntry>>
}

/** So many pages are looked up singly. Opening a file checks its tree in this way, and repairs it. */
export const singleLookupsMax = 16
/** A longer list would take more memory than the pages that anybody reads. */
export const listedPagesMax = 100_000

/** Makes the catalog answer from one list of its pages. It goes on as before if the list does not have just the pages that it counts. */
export function answerFromList(catalog: Catalog): void {
  const lookUp = catalog.getPageDict.bind(catalog)
  let lookups = 0
  let listing: Promise<ReadonlyMap<number, PageEntry> | null> | undefined
  catalog.getPageDict = async (index) => {
    if (++lookups <= singleLookupsMax) return lookUp(index)
    listing ??= wholeList(catalog).catch(() => null)
    return (await listing)?.get(index) ?? lookUp(index)
  }
}

async function wholeList(catalog: Catalog): Promise<ReadonlyMap<number, PageEntry> | null> {
  if (catalog.numPages > listedPagesMax) return null
  const pages = await catalog.getAllPageDicts()
  const hasError = [...pages.values()].some(([page]) => page instanceof Error)
  return hasError || pages.size !== catalog.numPages ? null : pages
}

/**
 * The parser's script exports none of its classes. This adds a line to it, which puts two of them into the parser's own global.
 * Browsers cache the result for good, so a patch that the window needs must get another file name (pdf-assets.config.ts).
 */
export function exposeClasses(script: string): string {
  const names = ['Catalog', 'PartialEvaluator']
  for (const name of names)
    if (!new RegExp(`\\bclass ${name}\\b`).test(script))
      throw new Error(`pdf.js has no class ${name}`)
  return `${script}\nObject.assign(globalThis.pdfjsWorker, { ${names.join(', ')} });\n`
}

declare const pdfjsWorker: { readonly Catalog: { readonly prototype: Catalog } }

/** Applies `answerFromList` to each catalog at its first lookup. Call it after the script of `exposeClasses` has run. */
export function listPagesOnce(): void {
  const { prototype } = pdfjsWorker.Catalog
  const { getPageDict } = prototype
  prototype.getPageDict = function (index) {
    this.getPageDict = getPageDict
    answerFromList(this)
    return this.getPageDict(index)
  }
}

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
 * Applies `answerFromList` to every file that pdf.js opens in this thread, which must run nothing else. The parser exports none
 * of its classes, so the catalog is caught where it is assigned to its document.
 */
export function listPagesOnce(): void {
  Object.defineProperty(Object.prototype, 'catalog', {
    configurable: true,
    set(this: object, first: Catalog) {
      let catalog: Catalog
      // Repairing a file gives its document a second catalog.
      const set = (next: Catalog): void => {
        if (typeof next?.getAllPageDicts === 'function') answerFromList(next)
        catalog = next
      }
      Object.defineProperty(this, 'catalog', { get: () => catalog, set })
      set(first)
    },
  })
}

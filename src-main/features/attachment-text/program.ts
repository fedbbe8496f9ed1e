/** The process that reads PDFs starts from this module's URL, so the build keeps the module in a separate file. */

export const program = import.meta.url
/** The first argument of the process. The second is its `PdfLimits`, as JSON, and a third names the languages to recognize. */
export const purpose = 'quire-pdf-reader'

const at = process.argv.indexOf(purpose)
if (at >= 0) {
  const [limits = '', languages] = process.argv.slice(at + 1)
  void import('./read-pages.ts').then(({ serve }) => serve(JSON.parse(limits), languages))
}

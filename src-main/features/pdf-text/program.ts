/** The process that reads PDFs starts from this module's URL, so the build keeps the module in a separate file. */

export const program = import.meta.url
/** The first argument of the process. The second is its `PdfLimits`, as JSON. */
export const purpose = 'quire-pdf-reader'

const at = process.argv.indexOf(purpose)
if (at >= 0)
  void import('./read-pages.ts').then(({ serve }) => serve(JSON.parse(process.argv[at + 1] ?? '')))

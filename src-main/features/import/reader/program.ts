/** The reader's process starts from this module's URL, so the build keeps the module in a separate file. */

export const program = import.meta.url
/** The first argument of the process. The second is its limit on memory, in bytes. */
export const purpose = 'quire-import-reader'

const at = process.argv.indexOf(purpose)
if (at >= 0) void import('./jobs.ts').then(({ serve }) => serve(Number(process.argv[at + 1])))

/** Prints lines to standard output. Ignores a closed pipe (as with `head`), so that the command still finishes its work. */
export function createPrinter(): (line: string) => void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error
  })
  return (line) => void process.stdout.write(`${line}\n`)
}

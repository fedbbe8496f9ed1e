/** `npm run test:data` downloads the public test data. */
import { downloadFolder } from '../support/third-party.ts'
import { download } from './download.ts'
import { sources } from './sources.ts'

for (const source of sources) {
  try {
    const written = download(source, downloadFolder())
    console.info(`${source.url}: ${written.join(', ') || 'already there'}`)
  } catch (error) {
    console.error(error.message)
    process.exitCode = 1
  }
}
if (!process.exitCode) console.info(`The test data is in ${downloadFolder()}.`)

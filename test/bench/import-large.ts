/** The memory that a large ENEX needs: 2 GiB, or `ENEX_MIB`. It takes twice that on the disk for a while. */
import { randomBytes } from 'node:crypto'
import { enexHead, enexNote, enexResource, md5 } from '../features/import/exports.ts'
import { measureImport } from './speed/import-formats.ts'

export async function benchImportLarge(print: (line: object) => void): Promise<void> {
  const fileMiB = Number(process.env.ENEX_MIB ?? 2048)
  // Base64 makes a picture about 1 MiB, and every hundredth note has a recording of 100 MiB.
  const picture = randomBytes(776_000)
  const recording = randomBytes(77_600_000)
  const notes = Math.ceil(fileMiB / 199) * 100
  function* chunks(): Generator<string> {
    yield enexHead
    for (let at = 0; at < notes; at++) {
      const bytes = at % 100 === 50 ? recording : picture
      bytes.writeUInt32LE(at)
      yield enexNote(
        `Note ${at}`,
        `<div>Text</div><en-media hash="${md5(bytes)}"/>`,
        enexResource('file.bin', bytes),
      )
    }
    yield '</en-export>'
  }
  print({
    fileMiB: (notes / 100) * 199,
    notes,
    ...(await measureImport({ name: 'Large.enex', notes, chunks })),
  })
}

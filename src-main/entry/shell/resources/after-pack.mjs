/**
 * electron-builder's `afterPack` hook. macOS keeps the Local Network permission by the UUID of an app's executable, which all apps
 * on one Electron version share (electron-builder#9158). This gives Quire its own; the app is signed afterwards.
 */
import { createHash } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

// From <mach-o/loader.h> and <mach-o/fat.h>.
const magic64 = 0xfeedfacf
const fatMagic = 0xcafebabe
const uuidCommand = 0x1b
const headerBytes = 32
const fatEntryBytes = 20

export async function afterPack({ electronPlatformName, appOutDir, packager }) {
  if (electronPlatformName !== 'darwin') return
  const { id, productFilename: name } = packager.appInfo
  const path = join(appOutDir, `${name}.app`, 'Contents/MacOS', name)
  const file = await readFile(path)
  for (const start of architectures(file)) {
    const cpuType = file.subarray(start + 4, start + 8)
    // The same in every release, so that an update keeps the permission.
    const uuid = createHash('sha256').update(id).update(cpuType).digest()
    uuid.copy(file, uuidOffset(file, start), 0, 16)
  }
  await writeFile(path, file)
}

/** Where the code of each architecture starts. */
function architectures(file) {
  if (file.readUInt32BE(0) !== fatMagic) return [0]
  const length = file.readUInt32BE(4)
  return Array.from({ length }, (_, index) => file.readUInt32BE(16 + index * fatEntryBytes))
}

function uuidOffset(file, start) {
  if (file.readUInt32LE(start) !== magic64) throw new Error('The executable is not 64-bit Mach-O.')
  let offset = start + headerBytes
  for (let left = file.readUInt32LE(start + 16); left > 0; left--) {
    if (file.readUInt32LE(offset) === uuidCommand) return offset + 8
    offset += file.readUInt32LE(offset + 4)
  }
  throw new Error('The executable has no UUID.')
}

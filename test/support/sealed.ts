import { SealedDisk } from '../../src-main/storage/sealed/sealed-disk.ts'
import { seededRandom } from './seeded-random.ts'

const dataKey = Buffer.alloc(32, 7)
const random = seededRandom(1)

/** The disk as a process that has just unlocked it sees it. */
export function sealed(disk) {
  return new SealedDisk(disk, dataKey, random)
}

/** For `describe.each`: a test that must hold with and without encryption. */
export const diskKinds = [
  ['plain', (disk) => disk],
  ['sealed', sealed],
] as const

import { Room } from '../../src-main/storage/disk/room.ts'

/** The room on a disk that does not tell its free space, where everything seems to fit. */
export const roomy = new Room({
  measure: undefined,
  snapshotIndex: () => 0,
  listSnapshots: async () => [],
})

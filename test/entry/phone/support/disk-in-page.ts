/** Runs in a page, and lets a test call the disks there. */
import { Database } from '../../../../src-main/entry/phone/database.ts'
import { IndexedDisk } from '../../../../src-main/entry/phone/indexed-disk.ts'
import { phoneDisk } from '../../../../src-main/entry/phone/phone-disk.ts'
import type { Disk } from '../../../../src-main/storage/disk/disk.ts'

const disks = new Map<string, Disk>()
const lost: string[] = []
const report = (reason: string): void => void lost.push(reason)

/** `name`: of a database; `phone` stands for a phone's two. */
async function callDisk(name: string, verb: keyof Disk, values: unknown[], stalledMs?: number) {
  const disk =
    disks.get(name) ??
    (name === 'phone' ? phoneDisk(report) : new IndexedDisk(new Database(name, report, stalledMs)))
  disks.set(name, disk)
  try {
    return { value: await disk[verb](...values) }
  } catch ({ failure, file, message }) {
    return { error: { failure, file, message } }
  }
}

Object.assign(globalThis, { callDisk, lost })

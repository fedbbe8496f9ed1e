import { assert } from '../../../src-shared/basics/assert.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { Database } from './database.ts'
import { IndexedDisk } from './indexed-disk.ts'

/** The directories of large or many files. IndexedDB runs a database's writes one at a time, and a key must not wait for these. */
const bulkPaths = /^(files|group-[ab]\/(snap|set-aside|notes|history))(\/|$)/

/** A phone's disk, in two databases. The first lists all directories that lead to the second. */
export function phoneDisk(lost: (reason: string) => void): Disk {
  const main = new IndexedDisk(new Database('quire', lost))
  const bulk = new IndexedDisk(new Database('quire-bulk', lost))
  const diskOf = (path: string): Disk => (bulkPaths.test(path) ? bulk : main)
  return {
    read: (name, from, to) => diskOf(name).read(name, from, to),
    write: (name, at, bytes) => diskOf(name).write(name, at, bytes),
    sync: (name) => diskOf(name).sync(name),
    rename: (from, to) => {
      assert(diskOf(from) === diskOf(to), 'a file stays in its database')
      return diskOf(from).rename(from, to)
    },
    truncate: (name, size) => diskOf(name).truncate(name, size),
    remove: (name) => diskOf(name).remove(name),
    names: (dir) => diskOf(dir).names(dir),
    list: (dir) => diskOf(dir).list(dir),
    makeDir: async (dir) => {
      await main.makeDir(dir)
      if (diskOf(dir) === bulk) await bulk.makeDir(dir)
    },
    syncDir: (dir) => diskOf(dir).syncDir(dir),
  }
}

import type { Disk } from './disk.ts'

/** `disk`, but the directory `dir` at its top is that of `other`. No rename may cross between the two. */
export function mountedDisk(disk: Disk, dir: string, other: Disk): Disk {
  const at = (name: string): Disk => (name === dir || name.startsWith(`${dir}/`) ? other : disk)
  return {
    read: (name, from, to, into) => at(name).read(name, from, to, into),
    write: (name, offset, bytes) => at(name).write(name, offset, bytes),
    sync: (name) => at(name).sync(name),
    rename: (from, to) => at(from).rename(from, to),
    truncate: (name, size) => at(name).truncate(name, size),
    remove: (name) => at(name).remove(name),
    names: (name) => at(name).names(name),
    list: (name) => at(name).list(name),
    makeDir: (name) => at(name).makeDir(name),
    syncDir: (name) => at(name).syncDir(name),
  }
}

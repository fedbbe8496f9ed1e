/** Change notifications for the files in memory. They come a turn late, and a test can lose them. */
import { posix } from 'node:path'
import type { Watch, WatchEvents } from '../../../../src-main/features/mirror/file-system.ts'

/** `folders`: as on Linux, each watch follows one folder wherever it moves. `deep`: as on macOS and Windows. `none`: a network share. */
export type WatchKind = 'folders' | 'deep' | 'none'

export class MemoryWatches {
  kind: WatchKind = 'none'
  /** Decides for each notification. */
  isLost: (path: string) => boolean = () => false
  /** How many the system allows. */
  max = Number.POSITIVE_INFINITY
  readonly open = new Set<{ folder: object; events: WatchEvents; isDead(): boolean }>()

  add(folder: object, events: WatchEvents, isDead: () => boolean): Watch | null {
    if (this.kind === 'none') return null
    if (this.open.size >= this.max) throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' })
    const watch = { folder, events, isDead }
    this.open.add(watch)
    return { isDeep: this.kind === 'deep', close: () => void this.open.delete(watch) }
  }

  report(path: string, isInPlace: boolean, folderAt: (dir: string) => object | undefined): void {
    if (this.open.size === 0 || this.isLost(path)) return
    for (let dir = posix.dirname(path); dir !== '/'; dir = posix.dirname(dir)) {
      const name = path.slice(dir.length + 1)
      for (const watch of this.open) {
        if (watch.folder !== folderAt(dir)) continue
        setImmediate(() => {
          if (this.open.has(watch) && !watch.isDead()) watch.events.onChange(name, isInPlace)
        })
      }
      if (this.kind !== 'deep') return
    }
  }
}

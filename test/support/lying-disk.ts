/**
 * A disk in memory that gives only the guarantees of the Disk port. What was not synced may be lost at a crash, in any subset of its
 * sectors and of its names; a sync that failed has dropped what it was asked to keep; writes may be short; space runs out to the
 * byte.
 *
 * One file, because what a process sees, what is durable and what is pending must be seen together:
 * every file has a visible and a durable content and a list of what lies between the two, every
 * directory likewise with its names.
 */
import { type Disk, type DiskEntry, DiskFailed } from '../../src-main/storage/disk/disk.ts'
import type { Random } from '../../src-shared/basics/random.ts'

export type Verb =
  'read' | 'write' | 'sync' | 'rename' | 'truncate' | 'remove' | 'list' | 'makeDir' | 'syncDir'

/** What may go wrong with one call. `cut`: the power goes before it; the disk answers nothing any more. */
export type Fault =
  | { readonly kind: 'fail'; readonly failure: 'full' | 'read-only' | 'broken' }
  | { readonly kind: 'short'; readonly bytes: number }
  | { readonly kind: 'cut' }

export interface Call {
  readonly verb: Verb
  readonly name: string
  /** Counts the calls from 1. */
  readonly number: number
}

type Change =
  | { readonly kind: 'bytes'; readonly at: number; readonly bytes: Uint8Array }
  | { readonly kind: 'size'; readonly size: number }

/** The bytes of a file, copy-on-write: a log is written thousands of times, so they change in place until they are shared. */
class Content {
  #room: Buffer
  #size: number
  #isShared = true

  constructor(bytes: Buffer = Buffer.alloc(0)) {
    this.#room = bytes
    this.#size = bytes.length
  }

  get size(): number {
    return this.#size
  }

  /** These never change any more. */
  share(): Buffer {
    this.#isShared = true
    return this.#room.subarray(0, this.#size)
  }

  read(from: number, to: number): Uint8Array {
    return new Uint8Array(this.#room.subarray(from, Math.min(to, this.#size)))
  }

  apply(change: Change): void {
    const end = change.kind === 'size' ? change.size : change.at + change.bytes.length
    this.#makeRoom(end)
    if (end > this.#size) this.#room.fill(0, this.#size, end)
    if (change.kind === 'bytes') this.#room.set(change.bytes, change.at)
    this.#size = change.kind === 'size' ? end : Math.max(this.#size, end)
  }

  #makeRoom(size: number): void {
    if (!this.#isShared && size <= this.#room.length) return
    const isGrowing = size > this.#size
    const room = Buffer.allocUnsafeSlow(isGrowing ? Math.max(size, 2 * this.#size) : this.#size)
    this.#room.copy(room, 0, 0, this.#size)
    this.#room = room
    this.#isShared = false
  }
}

class Inode {
  readonly visible: Content
  readonly durable: Content
  pending: Change[] = []

  constructor(bytes?: Buffer) {
    this.visible = new Content(bytes)
    this.durable = new Content(bytes)
  }

  change(change: Change): void {
    this.visible.apply(change)
    this.pending.push(change)
  }

  settle(): void {
    for (const change of this.pending) this.durable.apply(change)
    this.pending = []
  }
}

/** A change of names that reaches the disk atomically. */
type Naming =
  | { readonly kind: 'link'; readonly name: string; readonly node: Inode | null }
  | { readonly kind: 'unlink'; readonly name: string }
  | { readonly kind: 'rename'; readonly from: string; readonly to: string }

/** Names to files; null is a directory. */
type Names = Map<string, Inode | null>

export class LyingDisk implements Disk {
  readonly #sector: number
  #names: Names = new Map([['', null]])
  #durableNames: Names = new Map([['', null]])
  #pendingNames: Naming[] = []
  #calls = 0
  #isDown = false
  /** Bytes that all files together may have. */
  capacity = Number.POSITIVE_INFINITY
  isReadOnly = false
  /** What a sync that failed was to keep is gone (Linux marks the pages clean), or is still only unsynced. */
  failedSyncDrops = true
  /** Decides what goes wrong with a call; a promise makes the disk slow. */
  fault: (call: Call) => Fault | null | Promise<Fault | null> = () => null

  /** What reaches the platter whole: 512 or 4096 on real ones, less to tear more cruelly. */
  constructor(sectorBytes = 512) {
    this.#sector = sectorBytes
  }

  get calls(): number {
    return this.#calls
  }

  async read(name: string, from: number, to: number, into?: Uint8Array): Promise<Uint8Array> {
    await this.#begin('read', name)
    const bytes = this.#file(name).visible.read(from, Math.max(from, to))
    into?.set(bytes)
    return into?.subarray(0, bytes.length) ?? bytes
  }

  async write(name: string, at: number, bytes: Uint8Array): Promise<number> {
    const fault = await this.#begin('write', name, true)
    const node = this.#names.get(name) ?? this.#create(name)
    const requested = fault?.kind === 'short' ? Math.min(fault.bytes, bytes.length) : bytes.length
    const room = Math.max(0, this.capacity - this.#used() + node.visible.size - at)
    const written = Math.min(requested, room)
    if (written === 0 && requested > 0) throw new DiskFailed('full', name, 'no space is left')
    if (written > 0)
      node.change({ kind: 'bytes', at, bytes: new Uint8Array(bytes.subarray(0, written)) })
    return written
  }

  async sync(name: string): Promise<void> {
    const node = this.#names.get(name)
    try {
      await this.#begin('sync', name)
    } catch (cause) {
      // The kernel has marked the pages clean: the next sync reports success, and they are gone.
      if (node && !this.#isDown && this.failedSyncDrops) node.pending = []
      throw cause
    }
    this.#file(name).settle()
  }

  async rename(from: string, to: string): Promise<void> {
    await this.#begin('rename', from, true)
    // The names in a directory that moves were given before, and no crash keeps the move without them.
    if (this.#names.get(from) === null) this.#settleNames((name) => name.startsWith(`${from}/`))
    else this.#file(from)
    this.#rename({ kind: 'rename', from, to })
  }

  async truncate(name: string, size: number): Promise<void> {
    await this.#begin('truncate', name, true)
    this.#file(name).change({ kind: 'size', size })
  }

  async remove(name: string): Promise<void> {
    await this.#begin('remove', name, true)
    this.#file(name)
    this.#rename({ kind: 'unlink', name })
  }

  async names(dir: string): Promise<readonly string[]> {
    return (await this.list(dir)).map(({ name }) => name)
  }

  async list(dir: string): Promise<readonly DiskEntry[]> {
    await this.#begin('list', dir)
    const found: DiskEntry[] = []
    for (const [name, node] of this.#names) {
      if (name === '' || parentOf(name) !== dir) continue
      const baseName = name.slice(dir === '' ? 0 : dir.length + 1)
      if (node === null) found.push({ name: `${baseName}/`, size: 0 })
      else found.push({ name: baseName, size: node.visible.size })
    }
    return found.sort((a, b) => (a.name < b.name ? -1 : 1))
  }

  async makeDir(dir: string): Promise<void> {
    await this.#begin('makeDir', dir, true)
    const parts = dir.split('/')
    for (let n = 1; n <= parts.length; n++) {
      const name = parts.slice(0, n).join('/')
      if (!this.#names.has(name)) this.#rename({ kind: 'link', name, node: null })
    }
  }

  async syncDir(dir: string): Promise<void> {
    await this.#begin('syncDir', dir)
    if (this.#names.get(dir) !== null) throw new DiskFailed('missing', dir, 'no such directory')
    this.#settleNames((name) => parentOf(name) === dir)
  }

  /** Nothing is held open here. */
  async close(): Promise<void> {}

  /** A file that was renamed into a directory is in it with what had named it before: journals keep the order. */
  #settleNames(isHere: (name: string) => boolean): void {
    const before = new Set<string>()
    const due = new Set<Naming>()
    for (const naming of [...this.#pendingNames].reverse()) {
      if (!namesIn(naming).some((name) => isHere(name) || before.has(name))) continue
      due.add(naming)
      if (naming.kind === 'rename') before.add(naming.from)
    }
    for (const naming of this.#pendingNames) if (due.has(naming)) rename(this.#durableNames, naming)
    this.#pendingNames = this.#pendingNames.filter((naming) => !due.has(naming))
  }

  /** How many things were not synced: any subset of them may survive a crash. */
  get pending(): number {
    const nodes = [...this.#nodes()]
    return (
      this.#pendingNames.length + nodes.reduce((sum, node) => sum + this.#chunks(node).length, 0)
    )
  }

  /** The disk as it may be found after a crash; `survives` is asked once for each pending thing. */
  crash(survives: (pending: number) => boolean): LyingDisk {
    const after = new LyingDisk(this.#sector)
    let requestCount = 0
    const contents = new Map<Inode, Inode>()
    for (const node of this.#nodes()) {
      const retained = new Content(node.durable.share())
      for (const chunk of this.#chunks(node)) if (survives(requestCount++)) retained.apply(chunk)
      contents.set(node, new Inode(retained.share()))
    }
    const names: Names = new Map(this.#durableNames)
    for (const naming of this.#pendingNames) if (survives(requestCount++)) rename(names, naming)
    for (const [name, node] of names) {
      if (!isReachable(names, name)) continue
      const retained = node === null ? null : (contents.get(node) ?? null)
      after.#names.set(name, retained)
      after.#durableNames.set(name, retained)
    }
    return after
  }

  /** What a process sees now, all of it durable: as after a clean stop, or kill -9 of the process alone. */
  copy(): LyingDisk {
    const copy = new LyingDisk(this.#sector)
    for (const [name, node] of this.#names) {
      const retained = node === null ? null : new Inode(node.visible.share())
      copy.#names.set(name, retained)
      copy.#durableNames.set(name, retained)
    }
    return copy
  }

  /** Files with what is in them. */
  files(): Map<string, Buffer> {
    const found = new Map<string, Buffer>()
    for (const [name, node] of this.#names) if (node !== null) found.set(name, node.visible.share())
    return found
  }

  /** Rot: the content changes without anybody having written it. Null removes the file. */
  tamper(name: string, content: Uint8Array | null): void {
    if (content === null) {
      this.#names.delete(name)
      this.#durableNames.delete(name)
      return
    }
    const node = new Inode(Buffer.from(content))
    this.#names.set(name, node)
    this.#durableNames.set(name, node)
  }

  async #begin(verb: Verb, name: string, isChange = false): Promise<Fault | null> {
    this.#calls += 1
    const fault = this.#isDown
      ? ({ kind: 'cut' } as const)
      : await this.fault({ verb, name, number: this.#calls })
    if (fault?.kind === 'cut') {
      this.#isDown = true
      throw new DiskFailed('broken', name, 'the power is cut')
    }
    if (fault?.kind === 'fail') throw new DiskFailed(fault.failure, name, `${verb} fails`)
    if (isChange && this.isReadOnly) throw new DiskFailed('read-only', name, `${verb} fails`)
    return fault
  }

  #file(name: string): Inode {
    const node = this.#names.get(name)
    if (!node) throw new DiskFailed('missing', name, 'no such file')
    return node
  }

  #create(name: string): Inode {
    if (this.#names.get(parentOf(name)) !== null) {
      throw new DiskFailed('missing', name, 'no such directory')
    }
    const node = new Inode()
    this.#rename({ kind: 'link', name, node })
    return node
  }

  #rename(naming: Naming): void {
    rename(this.#names, naming)
    this.#pendingNames.push(naming)
  }

  #used(): number {
    if (this.capacity === Number.POSITIVE_INFINITY) return 0 // asked before every write
    let used = 0
    for (const node of this.#names.values()) used += node?.visible.size ?? 0
    return used
  }

  *#nodes(): Generator<Inode> {
    const nodes = new Set([...this.#names.values(), ...this.#durableNames.values()])
    for (const naming of this.#pendingNames) if (naming.kind === 'link') nodes.add(naming.node)
    for (const node of nodes) if (node !== null) yield node
  }

  /** The parts in which a file's pending changes reach the platter. */
  #chunks(node: Inode): Change[] {
    const chunks: Change[] = []
    let size = node.durable.size
    for (const change of node.pending) {
      if (change.kind === 'size') {
        chunks.push(change)
        size = change.size
        continue
      }
      const end = change.at + change.bytes.length
      // The size may be kept where the bytes are not: then they read as zeros.
      if (end > size) chunks.push({ kind: 'size', size: end })
      size = Math.max(size, end)
      for (let at = change.at; at < end;) {
        const next = Math.min(end, (Math.floor(at / this.#sector) + 1) * this.#sector)
        const bytes = change.bytes.subarray(at - change.at, next - change.at)
        chunks.push({ kind: 'bytes', at, bytes })
        at = next
      }
    }
    return chunks
  }
}

/** Decides which unsynced writes survive a crash, each with the same probability. The probability differs from crash to crash. */
export function luck(random: Random): () => boolean {
  const chance = [0, 10, 50, 90, 100][random.below(5)] ?? 50
  return () => random.below(100) < chance
}

/** Flips one bit of a file at rest. */
export function flipBit(disk: LyingDisk, name: string, bit: number): void {
  const content = Buffer.from(disk.files().get(name) ?? [])
  content[bit >> 3] = (content[bit >> 3] ?? 0) ^ (1 << (bit & 7))
  disk.tamper(name, content)
}

export interface Misdirected {
  /** Where the write belonged. */
  readonly name: string
  readonly at: number
  /** Where it went. */
  readonly other: string
  readonly to: number
  readonly sectorBytes: number
}

/** Simulates a misdirected write: a sector overwrites another, in the same or another file, and its own location is never written. */
export function misdirect(
  disk: LyingDisk,
  { name, at, other, to, sectorBytes }: Misdirected,
): void {
  const sector = (byte: number): number => byte - (byte % sectorBytes)
  const content = Buffer.from(disk.files().get(name) ?? [])
  const target = content.subarray(sector(at), sector(at) + sectorBytes)
  const bytes = Buffer.from(target)
  target.fill(0)
  disk.tamper(name, content)
  const overwritten = Buffer.from(disk.files().get(other) ?? [])
  bytes.copy(overwritten, sector(to))
  disk.tamper(other, overwritten)
}

function rename(names: Names, naming: Naming): void {
  if (naming.kind === 'link') {
    names.set(naming.name, naming.node)
  } else if (naming.kind === 'unlink') {
    names.delete(naming.name)
  } else {
    const node = names.get(naming.from)
    // The file that is renamed was itself never durably named: the crash has taken it.
    if (node === undefined) return
    const inside =
      node === null ? [...names].filter(([name]) => name.startsWith(`${naming.from}/`)) : []
    for (const [name, each] of [[naming.from, node] as const, ...inside]) {
      names.delete(name)
      names.set(`${naming.to}${name.slice(naming.from.length)}`, each)
    }
  }
}

function namesIn(naming: Naming): string[] {
  return naming.kind === 'rename' ? [naming.from, naming.to] : [naming.name]
}

function parentOf(name: string): string {
  return name.slice(0, Math.max(0, name.lastIndexOf('/')))
}

function isReachable(names: Names, name: string): boolean {
  if (name === '') return true
  const parent = parentOf(name)
  return names.get(parent) === null && isReachable(names, parent)
}

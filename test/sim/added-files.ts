import { createHash } from 'node:crypto'
import { fileOf } from '../../src-main/storage/contents/content-file.ts'
import { DiskFailed } from '../../src-main/storage/disk/disk.ts'
import { ok } from '../../src-shared/basics/outcome.ts'
import { type FileRecord, fileKey } from '../../src-shared/files/file.ts'
import type { Incarnation } from './agenda.ts'
import type { Member } from './member.ts'
import type { Process } from './process.ts'
import type { World } from './world.ts'

/** Typical file names. Some are reused for other pictures, or differ only in case. */
const names = ['soup.png', 'Soup.PNG', 'door.jpg', 'lease.pdf', 'lease'] as const
/** Longer than one piece on its way between devices. */
const longBytes = 300_000
/** The number of distinct pictures. Adding one again adds the same bytes. */
const picturesMax = 40

/** The files that were added in a simulated world, and the devices that were seen to hold them. */
export class AddedFiles {
  /** By the hash of the bytes: members that had them durably. */
  readonly #holders = new Map<string, Set<number>>()
  /** Whoever was told that a file is safe on the device. */
  readonly #reported = new Map<string, Set<number>>()
  readonly #purged = new Set<string>()
  /** The names that people were given, and those that somebody wanted gone, folded. */
  readonly #given: { readonly key: string; readonly hash: string; readonly member: number }[] = []
  readonly #purgedKeys = new Set<string>()
  /** Lives in which somebody waits for an answer, once for each file. */
  readonly waiting = new Map<symbol, Incarnation>()

  get isNone(): boolean {
    return this.#holders.size === 0
  }

  held(hash: string, member: number): void {
    this.#holders.set(hash, (this.#holders.get(hash) ?? new Set()).add(member))
  }

  /** `path` is null for a replacement, whose content may have moved on to another name. */
  report(hash: string, member: number, path: string | null): void {
    if (path !== null) this.#given.push({ key: fileKey({ source: '', path }), hash, member })
    this.held(hash, member)
    this.#reported.set(hash, (this.#reported.get(hash) ?? new Set()).add(member))
  }

  purging(record: FileRecord): void {
    this.#purged.add(record.hash)
    this.#purgedKeys.add(fileKey(record))
  }

  /** Contents that one of these members had, and nobody wanted gone, or only under another name. */
  owed(members: readonly Member[]): readonly string[] {
    const ids = new Set(members.map(({ id }) => id))
    const isTheirs = (holders: ReadonlySet<number>) => [...holders].some((id) => ids.has(id))
    const untouched = [...this.#holders].flatMap(([hash, holders]) =>
      isTheirs(holders) && !this.#purged.has(hash) ? [hash] : [],
    )
    const named = this.#given.filter(
      ({ key, member }) => ids.has(member) && !this.#purgedKeys.has(key),
    )
    return [...new Set([...untouched, ...named.map(({ hash }) => hash)])]
  }

  /** Contents that somebody at one of these members was told to be safe, and nobody wanted gone. */
  named(members: readonly Member[]): readonly string[] {
    const ids = new Set(members.map(({ id }) => id))
    return [...this.#reported].flatMap(([hash, reported]) =>
      [...reported].some((id) => ids.has(id)) && !this.#purged.has(hash) ? [hash] : [],
    )
  }
}

/** Adds a picture to a note, or replaces one. */
export function addFileAt(world: World, member: Member): void {
  const { process, incarnation } = member
  if (
    process?.isOpen !== true ||
    incarnation === null ||
    incarnation.pausedUntil > world.schedule.now
  )
    return
  const { dice } = world
  const number = dice.below(picturesMax)
  const bytes = picture(number)
  const name = dice.pick(names)
  const hash = createHash('sha256').update(bytes).digest('hex')
  const request = Symbol(name)
  world.added.waiting.set(request, incarnation)
  const { attachments } = process
  const replace = async () => {
    const replaced = await attachments.replace(name, [bytes])
    return replaced.ok ? ok({ path: null }) : replaced
  }
  const adding = number % 4 === 1 ? replace() : attachments.put({ source: '', path: name }, [bytes])
  adding
    .then((added) => {
      if (!incarnation.isAlive || !added.ok) return
      world.added.report(hash, member.id, added.value.path)
      world.log(`${member.id} has added ${added.value.path ?? `new content of ${name}`}`)
    })
    .catch((error: unknown) => {
      if (!(error instanceof DiskFailed))
        world.accuse('adding a file does not throw', String(error))
    })
    .finally(() => world.added.waiting.delete(request))
}

function picture(number: number): Buffer {
  const bytes = Buffer.alloc(number % 10 === 0 ? longBytes : 100 + number)
  for (let at = 0; at + 4 <= bytes.length; at += 4) bytes.writeUInt32LE(at * 31 + number, at)
  return bytes
}

/** Trashes, restores or purges a file. */
export function markFileAt(world: World, member: Member): void {
  const { process } = member
  const files = [...(process?.machine.state.files.values() ?? [])]
  if (process?.isOpen !== true || files.length === 0) return
  const record = world.dice.pick(files)
  const as = world.dice.pick(['trashed', 'active', 'trashed', 'purged'] as const)
  if (as === 'purged') world.added.purging(record)
  process.attachments
    .mark(record, as)
    .catch((error: unknown) => world.accuse('deleting a file does not throw', String(error)))
}

/** Records the contents that a member now holds completely and durably. */
export async function seeFiles(
  world: World,
  member: Member,
  contents: { hashes(): Promise<ReadonlySet<string>> },
): Promise<void> {
  for (const hash of await contents.hashes()) world.added.held(hash, member.id)
}

/** Hashes of files that the state names. */
function namedIn({ machine }: Process): ReadonlySet<string> {
  const records = [...machine.state.files.values()]
  return new Set(records.filter(({ state }) => state !== 'purged').map(({ hash }) => hash))
}

function hasSound({ disk }: Member, hash: string): boolean {
  const bytes = disk.files().get(fileOf(hash))
  return bytes !== undefined && createHash('sha256').update(bytes).digest('hex') === hash
}

/** Each poll reads all bytes of all members. */
const pollMs = 1_000

/** After all faults have ended, checks that every added file has its name and reaches every device. */
export async function examineAdded(
  world: World,
  members: () => readonly Member[],
  { isQuiet, waitMs }: { readonly isQuiet: () => boolean; readonly waitMs: number },
): Promise<void> {
  if (world.added.isNone) return
  const isSettled = (): boolean =>
    isQuiet() && ![...world.added.waiting.values()].some(({ isAlive }) => isAlive)
  if (!(await world.until(isSettled, waitMs)) && world.profile.kind === 'recoverable') {
    return world.accuse('every file gets its name', 'some are still on their way')
  }
  const areUp = () =>
    members().filter(({ process, isRotten }) => process?.isOpen === true && !isRotten)
  const up = areUp()
  const process = up[0]?.process ?? null
  if (process === null) return
  const names = namedIn(process)
  for (const hash of world.added.named(up)) {
    if (!names.has(hash)) world.accuse('what was added has a name', hash)
  }
  for (const hash of world.added.owed(up)) {
    if (names.has(hash) && !up.some((member) => hasSound(member, hash))) {
      world.accuse('a file that a member held is never gone', hash)
    }
  }
  /** Of those that somebody has. Who was removed meanwhile gets nothing more. */
  const missing = () => {
    const present = areUp()
    return [...namedIn(process)].flatMap((hash) => {
      const without = present.filter((member) => !hasSound(member, hash))
      return without.length === present.length ? [] : without.map(({ id }) => `${id}: ${hash}`)
    })
  }
  if (world.violations.length > 0 || world.profile.kind !== 'recoverable') return
  for (let waited = 0; waited < waitMs && missing().length > 0; waited += pollMs) {
    await world.run(pollMs)
  }
  if (missing().length > 0) {
    world.accuse('every file comes to every member', missing().slice(0, 3).join('; '))
  }
}

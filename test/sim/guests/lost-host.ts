/** Hosts that are put back from a system backup, restored from Quire's own, erased or removed. */
import { foundFrom } from '../../../src-main/core/data-dir/founding.ts'
import { lastStateOf } from '../../../src-main/features/pairing/bringing/last-state.ts'
import { createIdentity, soloIdentity } from '../../../src-main/network/identity/identity.ts'
import { isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import { membersOn } from '../../app/support/operations.ts'
import { guestTableInMemory } from '../../support/guest-table.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { hasBadges, quietMsMax } from './checks.ts'
import type { Phone } from './phone.ts'
import type { GuestsWorld } from './world.ts'
import { screensOf, timesIn } from './writing.ts'

export type Backup = ReturnType<typeof backUp>

/** Copies the host's folder as it is, also while Quire runs. */
export function backUp(world: GuestsWorld) {
  world.log('the folder of the host is copied')
  const words = new Map(
    world.writing.words.map((word) => [word, { ...word, line: { ...word.line } }]),
  )
  return { disk: world.host.disk.copy(), guests: world.guestTable.all(), words }
}

export async function putBack(world: GuestsWorld, backup: Backup): Promise<void> {
  world.log('the folder of the host is put back')
  world.count('putBacks')
  world.end(world.host, false)
  forgiveLost(world, backup)
  await startOn(world, backup.disk.copy(), backup.guests)
}

async function startOn(world: GuestsWorld, disk: LyingDisk, guests: Backup['guests']) {
  world.host.disk = disk
  world.guestTable = guestTableInMemory()
  for (const record of guests) void world.guestTable.put(record)
  for (const phone of world.phones) {
    phone.cable?.close()
    phone.isUnaware = true
  }
  world.start(world.host)
  await world.until(async () => (await world.memberOf(world.host)) !== null, 10_000)
}

/** What is in the backup, or on the disk of a phone, is still owed. */
function forgiveLost(world: GuestsWorld, backup: Backup): void {
  for (const word of world.writing.words) {
    const then = backup.words.get(word)
    if (word.writer === world.host) {
      if (then && word.line.revisions > then.line.revisions) word.line.isForked = true
      const isOnPhone = world.served.some(({ guest }) => {
        const note = guest?.current.machine.state.notes.get(word.noteId)
        return (
          note &&
          isLoaded(note) &&
          note.index <= guest.current.replica.savedCommit &&
          timesIn(note.body, word) > 0
        )
      })
      const isKept = isOnPhone && !word.file && !world.writing.purged.has(word.noteId)
      if (!isKept && then?.written !== 'saved') word.written = 'maybe'
      if (word.deleted !== null && then?.deleted !== 'saved') word.deleted = 'maybe'
    } else {
      if (word.written === 'handed-over' && then?.written !== word.written) word.written = 'saved'
      if (word.deleted === 'handed-over' && then?.deleted !== word.deleted) word.deleted = 'saved'
    }
  }
}

/** As `--restore` does, it founds a new group with the notes. The folder still has its table of phones. */
export async function restore(world: GuestsWorld): Promise<void> {
  const member = await world.memberOf(world.host)
  const { clock, random, vault } = member.options
  const { name } = world.host
  const disk = new LyingDisk()
  const found = async () => {
    const from = await lastStateOf(member, false)
    const identity = await createIdentity(disk, vault, soloIdentity(random, name))
    await foundFrom(
      disk,
      { clock, random },
      { from, identity, name, addresses: [], at: clock.wall() },
    )
  }
  if ((await world.ask(found(), 10_000)) === null) world.accuse('a backup is restored', name)
  world.end(world.host, false)
  await startOn(world, disk, world.guestTable.all())
}

async function erase(world: GuestsWorld): Promise<void> {
  const { group } = world.host.device
  const would = await world.ask(group.erasing(), 5_000)
  const erased = await world.ask(group.erase(would.confirm), 30_000)
  if (!erased?.ok) world.accuse('a host is erased', JSON.stringify(would))
}

async function remove(world: GuestsWorld): Promise<void> {
  const { host } = world
  if (world.remaining.length === 1) await world.join(host, await world.addComputer())
  await world.run(5_000)
  const other = world.remaining.find((machine) => machine !== host)
  await world.ask(membersOn(other.device).remove(host.device.id), 30_000)
  await world.until(async () => (await world.memberOf(host))?.self.isRemoved, quietMsMax)
}

export const endings = ['restored', 'erased', 'removed'] as const
export type Ending = (typeof endings)[number]

/** For a quiet world. Each phone says why it does not sync, keeps its notes and claims nothing, also after a start offline. */
export async function loseHost(world: GuestsWorld, ending: Ending): Promise<void> {
  const { served } = world
  const inContact = (isMet: (phone: Phone) => boolean) => () => {
    for (const phone of served) phone.connect()
    return served.every(isMet)
  }
  const notesOn = async ({ guest }: Phone) =>
    JSON.stringify([...(await world.ask(screensOf(guest.current), 5_000))].sort())
  world.log(`the host is ${ending}`)
  world.count(ending)
  await world.until(
    inContact(({ guest }) => guest.isFollowing),
    quietMsMax,
  )
  const before = new Map<Phone, string>()
  for (const phone of served) before.set(phone, await notesOn(phone))
  await (ending === 'restored' ? restore(world) : remove(world))
  if (ending === 'erased') await erase(world)
  const problem = ending === 'removed' ? 'removed' : 'replaced'
  const isHonest = (phone: Phone) =>
    phone.guest?.standing.problem === problem &&
    (ending === 'removed' || hasBadges(phone, ['only-here']))
  if (!(await world.until(inContact(isHonest), quietMsMax)))
    return world.accuse('a phone says that its host is lost', ending)
  await world.run(1_000)
  for (const phone of served) {
    phone.crash(false)
    phone.start()
    await world.until(() => phone.guest !== null, 10_000)
    if (!isHonest(phone)) world.accuse('a phone remembers that its host is lost', phone.name)
    else if ((await notesOn(phone)) !== before.get(phone))
      world.accuse('a phone keeps its notes', phone.name)
  }
}

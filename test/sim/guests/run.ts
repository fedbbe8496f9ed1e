/** One seed: people write on phones and computers, while connections break, devices crash and the host changes its group. */
import type { Report } from '../run.ts'
import {
  checkEnd,
  checkMembers,
  checkPhone,
  checkRefusal,
  hasBadges,
  mergeTurnMsMax,
  quietMsMax,
  unsettled,
} from './checks.ts'
import { backUp, endings, loseHost, putBack } from './lost-host.ts'
import type { Phone } from './phone.ts'
import { GuestsWorld } from './world.ts'

export interface GuestsReport extends Report {
  readonly counts: Readonly<Record<string, number>>
}

const episodes = [
  'trip',
  'trip',
  'crash',
  'purge',
  'recover',
  'join',
  'rejoin',
  'revoke',
  'evict',
  'put-back',
  'put-back',
] as const
type Episode = (typeof episodes)[number]

export function runGuests(seed: number, log?: (line: string) => void): Promise<GuestsReport> {
  return runEpisodes(seed, null, log)
}

/** `script`: what happens to the host, in order. Null: the seed decides that too. */
export async function runEpisodes(
  seed: number,
  script: readonly Episode[] | null,
  log?: (line: string) => void,
): Promise<GuestsReport> {
  const world = new GuestsWorld(seed, log)
  const { dice, host } = world
  await world.until(() => world.mayPropose(), 10_000)
  await world.ask(world.writing.begin(await world.memberOf(host)), 5_000)
  for (let more = dice.pick([0, 1, 1, 2]); more > 0; more--)
    await world.join(host, await world.addComputer())
  for (let count = dice.pick([1, 1, 2]); count > 0; count--) (await world.addPhone()).connect()
  let stop = live(world)
  for (const kind of script ?? Array(3 + dice.below(4)).fill(null)) {
    if (world.violations.length > 0) break
    await world.run(1_000 + dice.below(5_000))
    const chosen = kind ?? dice.pick(episodes)
    const isPutBack = chosen === 'put-back'
    await episode(world, chosen)
    // What only one phone has must arrive before that phone may be lost.
    if (!dice.chance(25) && !isPutBack) continue
    stop()
    await handOver(world, isPutBack)
    stop = live(world)
  }
  await world.run(dice.below(3_000))
  stop()
  await settle(world)
  if (script === null && world.violations.length === 0) await loseHost(world, dice.pick(endings))
  const { schedule, violations, phones, counts } = world
  const moves = phones.reduce((sum, phone) => sum + phone.moves, 0)
  return {
    seed,
    hash: schedule.hash,
    events: schedule.events,
    crashRestarts: phones.reduce((sum, { crashes }) => sum + crashes, world.crashes),
    partitions: world.cuts,
    exchanged: 0,
    acknowledged: world.writing.words.filter(({ written }) => written !== 'maybe').length,
    reads: 0,
    undecided: 0,
    entries: 0,
    violations,
    counts: { ...counts, moves },
  }
}

/** People write and phones have accidents, until the returned function is called. */
function live(world: GuestsWorld): () => void {
  const { dice, schedule, writing } = world
  let isOver = false
  const every = (msMax: number, work: () => Promise<unknown>): void => {
    schedule.after(1_000 * (1 + dice.below(msMax)), 'life', null, () => {
      if (isOver) return
      world.launch(work())
      every(msMax, work)
    })
  }
  const write = async (writer: Parameters<GuestsWorld['seatAt']>[0] | undefined) => {
    const seat = writer && (await world.seatAt(writer))
    if (seat && !isOver) await writing.act(seat)
  }
  every(dice.pick([600, 1_500]), () => write(dice.pick(world.phones)))
  every(dice.pick([1_500, 5_000]), () => write(dice.pick(world.remaining)))
  every(
    dice.pick([1_500, 4_000]),
    async () => world.phones.length > 0 && accident(world, dice.pick(world.phones)),
  )
  every(1_000, () => Promise.all(world.phones.map((phone) => checkPhone(world, phone))))
  every(6_000, () => checkMembers(world))
  return () => {
    isOver = true
  }
}

async function accident(world: GuestsWorld, phone: Phone): Promise<void> {
  const { dice } = world
  if (!phone.incarnation.isAlive) return phone.start()
  if (!phone.cable?.isUp && dice.chance(60)) return phone.connect()
  phone.disk.capacity = Number.POSITIVE_INFINITY
  const kind = dice.below(16)
  if (kind === 0) phone.crash()
  if (kind === 1) phone.changesLeft = dice.below(40)
  if (kind === 2) phone.cable?.close()
  if (kind === 3 && phone.cable) phone.cable.isSilent = true
  if (kind === 4) await phone.close()
  if (kind === 5) await checkRefusal(world, phone)
  if (kind === 7 && phone.guest !== null) {
    const { attachments } = phone.guest.current
    for (const { hash } of attachments.records()) void attachments.fetchNow(hash)
  }
  if (kind === 6 && phone.guest !== null) {
    world.count('fullDisks')
    world.log(`the disk of ${phone.name} is full`)
    const used = [...phone.disk.files().values()].reduce((sum, { length }) => sum + length, 0)
    phone.disk.capacity = used + dice.below(500)
  }
}

async function episode(world: GuestsWorld, kind: Episode): Promise<void> {
  const { dice, host } = world
  const other = world.remaining.find((machine) => machine !== host)
  const phone = dice.pick(world.served)
  switch (kind) {
    case 'trip':
      world.isolate(host)
      return world.run(4_000 + dice.below(6_000))
    case 'crash':
      return world.crash(dice.pick([host, ...world.remaining]), dice.below(3_000))
    case 'purge':
      world.count('purges')
      return world.launch(world.seatAt(host).then((seat) => seat && world.writing.purge(seat)))
    case 'recover':
      return other && world.recover()
    case 'join': {
      if (other) await world.recover()
      await calm(world)
      world.count('joins')
      return world.join(await world.addComputer(), host)
    }
    case 'rejoin':
      await calm(world)
      return other && world.rejoin(other)
    case 'revoke':
      if (!phone || !host.device) return
      world.count('revocations')
      world.log(`${phone.name} is revoked`)
      world.launch(host.device.guests.revoke(phone.id))
      phone.isRevoked = true
      return void (await world.addPhone())
    case 'evict':
      return phone && evict(world, phone)
    case 'put-back':
      if (other) await world.recover()
      return goBack(world)
  }
}

/** The only computer's folder is put back, perhaps twice, while everybody writes. */
async function goBack(world: GuestsWorld): Promise<void> {
  const { dice, host } = world
  await calm(world)
  const backup = backUp(world)
  // Both logs then go on in the same term.
  if (dice.chance(50)) world.crash(host, 100)
  for (let times = dice.pick([1, 1, 2]); times > 0; times--) {
    await world.run(2_000 + dice.below(12_000))
    await putBack(world, backup)
  }
  await world.run(dice.below(8_000))
}

/** The badges are believed, and the host loses its power in the same moment. */
async function evict(world: GuestsWorld, phone: Phone): Promise<void> {
  world.count('evictions')
  await world.ask(checkPhone(world, phone), 1_000)
  world.log(`${phone.name} is evicted`)
  phone.crash()
  phone.isEvicted = true
  world.end(world.host, true)
  world.start(world.host)
  await world.addPhone()
}

/** The computers are on, and reach each other. */
async function calm(world: GuestsWorld): Promise<void> {
  world.wires.heal()
  for (const machine of world.remaining) world.start(machine)
  for (const machine of world.remaining) {
    if (!(await world.until(() => world.mayPropose(machine), 60_000)))
      world.accuse('a leader comes', machine.name)
  }
}

/** Keeps the phones open and connected. A connection that works stays, with all that it has been through. */
function keepInContact(world: GuestsWorld): void {
  for (const phone of world.phones) {
    phone.changesLeft = Number.POSITIVE_INFINITY
    phone.disk.capacity = Number.POSITIVE_INFINITY
    phone.start()
    if (!phone.isRevoked) phone.connect()
  }
}

/** In quiet contact the host gets every edit, also without a majority. */
async function handOver(world: GuestsWorld, endsLevel: boolean): Promise<void> {
  world.log('quiet contact')
  const isDone = async () => {
    world.start(world.host)
    keepInContact(world)
    const host = await world.memberOf(world.host)
    // These wait for a majority; see the limits in the module's README.
    const waits = ({ guest }: Phone) =>
      guest &&
      host?.self.leaderId === null &&
      (guest.standing.problem === 'forked' ||
        guest.current.hostId !== host.selfId ||
        guest.current.machine.index > host.machine.index)
    if (endsLevel) return (await unsettled(world)) === null
    return world.served.every((phone) => waits(phone) || hasBadges(phone, ['on-host', 'synced']))
  }
  world.count('quietContacts')
  const laterTurns = endsLevel ? world.served.slice(1).length : 0
  if (!(await world.until(isDone, quietMsMax + laterTurns * mergeTurnMsMax)))
    world.accuse('quiet contact sends everything', 'stalled')
}

async function settle(world: GuestsWorld): Promise<void> {
  if (world.violations.length > 0) return
  world.log('healed')
  world.injectsFaults = false
  await calm(world)
  const isSettled = async () => {
    keepInContact(world)
    return (await unsettled(world)) === null
  }
  if (!(await world.until(isSettled, quietMsMax))) {
    if (world.violations.length === 0)
      world.accuse('quiet contact ends level', await unsettled(world))
    return
  }
  for (const phone of world.phones) {
    await world.ask(checkPhone(world, phone), 5_000)
    await world.ask(checkRefusal(world, phone), 15_000)
    if (!world.served.includes(phone)) world.forgive(phone)
  }
  await world.ask(checkMembers(world), 5_000)
  await checkEnd(world)
}

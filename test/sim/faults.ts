/** Fault injection: each kind of fault occurs at the rate that the profile sets. */
import { dayHours } from '../../src-main/core/cluster/roles.ts'
import { addFileAt, markFileAt } from './added-files.ts'
import { changeBare, requestChange } from './churn.ts'
import { copySomebody } from './copies.ts'
import { regroup } from './meetings.ts'
import type { Member } from './member.ts'
import { pasteAt, purgeAt, readAt, tidyAt, writeAt } from './people.ts'
import type { World } from './world.ts'

export function beginFaults(world: World): void {
  const { profile } = world
  for (const member of world.all) {
    // A new leader does not know yet what its predecessors have committed.
    member.onElected = () => {
      if (!world.injectsFaults || profile.readEveryMs === 0) return
      const read = (): void => readAt(world, member)
      world.schedule.after(world.dice.below(20_000), 'reads', member.incarnation, read)
    }
  }
  nowAndThen(world, profile.crashEveryMs, () => crashSomebody(world))
  nowAndThen(world, profile.awayEveryMs, () => {
    const hours = dayHours * (1 + world.dice.below(3))
    world.crash(somebody(world), hours * profile.hourMs)
  })
  nowAndThen(world, profile.pauseEveryMs, () => pauseSomebody(world))
  nowAndThen(world, profile.starveEveryMs, () => starveSomebody(world))
  nowAndThen(world, profile.cutEveryMs, () => cutSomewhere(world))
  nowAndThen(world, profile.meetingEveryMs, () => regroup(world))
  nowAndThen(world, profile.fullEveryMs, () => fillDisk(world))
  nowAndThen(world, profile.writeEveryMs, () => {
    writeAt(world, world.dice.pick(world.all), world.dice.pick([0, 300, 5_000]))
  })
  nowAndThen(world, 5 * profile.writeEveryMs, () => tidyAt(world, world.dice.pick(world.all)))
  nowAndThen(world, profile.pasteEveryMs, () => pasteAt(world, world.dice.pick(world.all)))
  nowAndThen(world, profile.purgeEveryMs, () => purgeAt(world, world.dice.pick(world.all)))
  nowAndThen(world, profile.filesEveryMs, () => addFileAt(world, world.dice.pick(world.all)))
  nowAndThen(world, 3 * profile.filesEveryMs, () => markFileAt(world, world.dice.pick(world.all)))
  nowAndThen(world, profile.noiseEveryMs, () => makeNoise(world))
  nowAndThen(world, profile.readEveryMs, () => readAt(world, world.dice.pick(world.all)))
  nowAndThen(world, profile.transferEveryMs, () => {
    const to = world.dice.pick(world.all).id
    world.leader()?.process?.replica.transferLeadership(BigInt(to))
  })
  const change = profile.churn === 'asked' ? requestChange : changeBare
  nowAndThen(world, profile.churnEveryMs, () => change(world))
  nowAndThen(world, profile.copyEveryMs, () => copySomebody(world))
}

function nowAndThen(world: World, everyMs: number, happen: () => void): void {
  if (everyMs === 0) return
  const again = (): void => {
    if (!world.injectsFaults) return
    happen()
    plan()
  }
  const plan = (): void => {
    world.schedule.after(1 + world.dice.below(2_000 * everyMs), 'trouble', null, again)
  }
  plan()
}

function crashSomebody(world: World): void {
  const { dice, profile } = world
  if (dice.chance(profile.crashAllPercent)) {
    for (const member of world.all) world.crash(member)
  } else world.crash(somebody(world))
}

function somebody(world: World): Member {
  const { dice, profile } = world
  const leader = dice.chance(profile.leaderPercent) ? world.leader() : undefined
  return leader ?? dice.pick(world.all)
}

/**
 * Pauses a member. One that resumes and still believes that it leads is asked to read at once. Its clock may have stopped or kept
 * running.
 */
function pauseSomebody(world: World): void {
  const { dice, profile, schedule } = world
  const member = somebody(world)
  const ms = 1 + dice.below(profile.pauseMsMax)
  world.pause(member, ms)
  const { incarnation } = member
  schedule.after(ms * 1_000, 'wakes', incarnation, () => {
    if (incarnation !== null && dice.chance(50))
      incarnation.aheadMs += dice.below(profile.sleepMsMax + 1)
    readAt(world, member)
  })
}

function starveSomebody(world: World): void {
  const member = somebody(world)
  if (member.incarnation === null) return
  const ms = 1 + world.dice.below(4_000)
  world.log(`${member.id} starves for ${ms} ms`)
  member.incarnation.starvedUntil = world.schedule.now + ms * 1_000
}

/** Makes the logs diverge by proposing meaningless entries on every member that believes it leads, including a deposed one. */
function makeNoise(world: World): void {
  const count = 1 + world.dice.below(8)
  for (const { isLeader, process, incarnation } of world.running) {
    if (!isLeader || (incarnation?.pausedUntil ?? 0) > world.schedule.now) continue
    for (let n = 0; n < count; n++) process?.replica.propose(new Uint8Array([1]))
  }
}

function cutSomewhere(world: World): void {
  const { dice, profile, network, schedule } = world
  world.partitions++
  const ids = world.all.map(({ id }) => id)
  const leader = dice.chance(profile.leaderPercent) ? world.leader() : undefined
  const side = new Set(leader !== undefined ? [leader.id] : ids.filter(() => dice.chance(50)))
  const isOneWay = dice.chance(profile.oneWayPercent)
  const cut: [number, number][] = []
  for (const from of ids) {
    for (const to of ids) {
      if (side.has(from) && !side.has(to)) cut.push([from, to])
      if (!isOneWay && !side.has(from) && side.has(to)) cut.push([from, to])
    }
  }
  const isSilent = dice.chance(profile.silentPercent)
  const flapMs = dice.chance(profile.flapPercent) ? 20 + dice.below(800) : 0
  const flaps = flapMs === 0 ? '' : `, every ${flapMs} ms`
  world.log(
    `${isSilent ? 'silent ' : ''}cut ${cut.map((direction) => direction.join('>')).join(' ')}${flaps}`,
  )
  const end = schedule.now + 1_000 * (1 + dice.below(profile.cutMsMax))
  const close = (): void => {
    if (!world.injectsFaults) return
    for (const [from, to] of cut) network.cut(from, to, isSilent)
    const ms = flapMs === 0 ? (end - schedule.now) / 1_000 : flapMs
    schedule.after(1_000 * ms, 'heals', null, open)
  }
  const open = (): void => {
    for (const [from, to] of cut) network.heal(from, to)
    if (schedule.now < end) schedule.after(1_000 * flapMs, 'cuts', null, close)
    else if (world.injectsFaults && dice.chance(profile.crashAtHealPercent)) crashLeader(world)
  }
  close()
}

/** Crashes the leader just when an earlier leader returns with entries that only it has. */
function crashLeader(world: World): void {
  const leader = world.leader()
  if (leader !== undefined) world.crash(leader)
}

function fillDisk(world: World): void {
  const { dice, schedule } = world
  const member = dice.pick(world.all)
  let used = 0
  for (const content of member.disk.files().values()) used += content.length
  const capacity = used + dice.below(4_096)
  world.log(`${member.id} has a full disk`)
  member.disk.capacity = capacity
  schedule.after(1_000 * (1 + dice.below(5_000)), 'space', null, () => {
    member.disk.capacity = Number.POSITIVE_INFINITY
  })
}

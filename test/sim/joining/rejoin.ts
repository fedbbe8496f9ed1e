/** In every state the window names a way to recover. Here a simulated user reads that advice and follows it. */
import { joiningMs } from '../../../src-main/network/identity/pairing.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import type { Machine } from './machine.ts'
import type { JoiningWorld } from './world.ts'

type RejoinStep = 'restart' | 'recover' | 'code'

/** After all faults have ended, a failed join is revoked within this time, in ms. */
const settleMsMax = 300_000
/** The shorter wait where something is permanently lost. */
const maimedMsMax = 20_000
const pollMs = 5_000
const roundsMax = 6
const lastResort = 'if your other devices are lost'

/** The recovery steps that the status text advises. */
export function stepsNamed({ trouble, sentence, device }: Status): readonly RejoinStep[] {
  const advice = trouble ?? sentence
  const steps: RejoinStep[] = []
  if (advice.includes('restart Quire')) steps.push('restart')
  // Who is told to wait for devices that are lost finds Recover under Devices; the sidebar names it only after a day.
  const isRecoverNamed = advice.includes('Recover') && !advice.includes(lastResort)
  if (isRecoverNamed || /(Syncing resumes|become safe) when/.test(advice)) steps.push('recover')
  if (advice.includes('new code') || device.role === 'removed') steps.push('code')
  return steps
}

/** Whether the device is in sync with its group, and the group commits its writes. */
async function isUsable(world: JoiningWorld, { device }: Machine): Promise<boolean> {
  const status = await statusOf(world, device)
  if (status === null || status.trouble !== null || status.device.role === 'removed') return false
  if (status.cluster.leaderId === null) return false
  const written = await world.ask(device?.notes.create({ body: 'a test' }, { ms: 10_000 }), 20_000)
  return written?.ok === true && written.value.state === 'applied'
}

export function statusOf(world: JoiningWorld, device: Machine['device']): Promise<Status | null> {
  return world.ask(device?.status(), 1_000)
}

async function isQuiet(world: JoiningWorld): Promise<boolean> {
  const ids = new Set<string>()
  for (const { device } of world.remaining) {
    const status = await statusOf(world, device)
    if (status === null || status.cluster.leaderId === null) return false
    // A sole voter and its copy both lead, until a member has met both.
    if (ids.has(status.device.id)) return false
    ids.add(status.device.id)
    // Two members that both show a code connect again when one has expired [N12].
    const pairing = await world.ask(device?.pairing.state(), 1_000)
    if (pairing?.state === 'joining' || pairing?.state === 'waiting') return false
  }
  return true
}

/** Waits first, as the window advises, and then follows its steps until every device is usable. */
export async function rejoin(world: JoiningWorld): Promise<void> {
  const until = world.schedule.now + 1_000 * (world.isMaimed ? maimedMsMax : settleMsMax)
  while (world.schedule.now < until && !(await isQuiet(world))) {
    if (world.violations.length > 0) return
    await world.run(pollMs)
  }
  for (let round = 0; ; round++) {
    const usable: Machine[] = []
    const stuck: Machine[] = []
    for (const machine of world.remaining) {
      ;((await isUsable(world, machine)) ? usable : stuck).push(machine)
    }
    if (stuck.length === 0 || world.violations.length > 0) return
    if (round === roundsMax) break
    for (const machine of stuck) await runStep(world, machine, usable)
    await world.run(pollMs)
  }
  const descriptions = await Promise.all(world.remaining.map((machine) => describe(world, machine)))
  world.accuse('the ways that the window names lead back', descriptions.join(' | '))
}

async function runStep(
  world: JoiningWorld,
  machine: Machine,
  usable: readonly Machine[],
): Promise<void> {
  const { device, name } = machine
  const status = await statusOf(world, device)
  if (status === null) return
  const step = (await areAllRejected(world)) ? 'recover' : stepsNamed(status)[0]
  world.log(`${name} reads "${status.trouble ?? status.sentence}" and goes: ${step}`)
  switch (step) {
    case undefined:
      // It may have come to rest since, or a dead link may not have timed out yet.
      if ((await isUsable(world, machine)) || (await getsOnSoon(world, machine))) return
      return world.accuse('every state has a way back', await describe(world, machine))
    case 'restart':
      return world.crash(machine, 10)
    case 'recover': {
      if (!world.isMaimed) {
        const what = `${name} has to recover, and nothing was lost: ${await describe(world, machine)}`
        return world.accuse('a crash costs nobody the majority', what)
      }
      const would = await world.ask(device?.group.recovering(), 1_000)
      const recovered = await world.ask(device?.group.recover(would?.confirm ?? ''), 30_000)
      world.log(`${name} is told: ${recovered?.ok ? 'recovered' : recovered?.error.message}`)
      return
    }
    case 'code': {
      const host = usable.find((each) => each !== machine)
      // No code is shown or typed until an attempt whose host went silent has timed out.
      for (const each of [device, host?.device]) {
        const pairing = await world.ask(each?.pairing.state(), 1_000)
        if (pairing?.state === 'joining') await world.run(joiningMs)
      }
      if (host !== undefined) await world.ask(world.pair(host, machine), 120_000)
    }
  }
}

/** No device is left that could add the others, and each says what to do then. */
async function areAllRejected(world: JoiningWorld): Promise<boolean> {
  for (const { device } of world.remaining) {
    const status = await statusOf(world, device)
    if (!status?.trouble?.includes(lastResort)) return false
  }
  return true
}

async function getsOnSoon(world: JoiningWorld, machine: Machine): Promise<boolean> {
  await world.run(maimedMsMax)
  const status = await statusOf(world, machine.device)
  return (status !== null && stepsNamed(status).length > 0) || isUsable(world, machine)
}

async function describe(world: JoiningWorld, { name, device }: Machine): Promise<string> {
  const status = await statusOf(world, device)
  if (status === null) return `${name}: no answer`
  const members = status.members.filter(({ removed }) => !removed)
  const ids = members.map(({ id, role, online }) => `${id} ${role} ${online}`).join(', ')
  return `${name} is ${status.device.id} in (${ids}): "${status.trouble ?? status.sentence}"`
}

/** The user cancels at every moment of an addition. Either the other device gets nothing, or the answer names it [E48]. */
import { expect, test } from 'vitest'
import { membersOn } from '../../app/support/operations.ts'
import type { Machine } from '../joining/machine.ts'
import { statusOf } from '../joining/rejoin.ts'
import { JoiningWorld } from '../joining/world.ts'

const secret = 'The safe is behind the clock.'

async function household() {
  const world = new JoiningWorld(1)
  const laptop = world.add()
  const desktop = world.add()
  await world.run(1_000)
  await world.ask(world.pair(laptop, desktop), 60_000)
  await world.ask(laptop.device.notes.create({ body: secret }, { ms: 5_000 }), 6_000)
  await world.run(2_000)
  const status = (machine: Machine) => statusOf(world, machine.device)
  const memberCount = async () =>
    (await status(laptop)).members.filter(({ removed }) => !removed).length
  const newcomer = async () => {
    const machine = world.add()
    await world.run(500)
    return machine
  }
  const type = async (typist: Machine, showing) => {
    const { address, code } = (await world.ask(showing, 5_000)).value
    const canceling = new AbortController()
    const request = { ref: null, address, code, bring: true, queue: true }
    const adding = typist.device.pairing.add(request, canceling.signal)
    return { request, adding, cancel: () => canceling.abort() }
  }
  const steps = async (count: number) => {
    for (let step = 0; step < count; step++) await world.step()
  }
  return { world, laptop, desktop, status, memberCount, newcomer, type, steps }
}

const hasSecret = ({ disk }: Machine) =>
  [...disk.files().values()].some((file) => file.includes(secret))

test('[E48] a canceled addition gives no notes away, or answers at once with the device', async () => {
  const { world, laptop, memberCount, newcomer, type, steps } = await household()
  const seen = new Set<string>()
  for (let count = 0; !seen.has('too late'); count += 6) {
    const pi = await newcomer()
    const { request, adding, cancel } = await type(laptop, pi.device.pairing.open())
    await steps(count)
    cancel()
    const added = await world.ask(adding, 1)
    await world.run(3_000)
    if (added.ok) {
      seen.add('too late')
      expect(pi.device.id).toBe(added.value.deviceId)
      expect(await world.ask(membersOn(laptop.device).remove(pi.device.id), 9_000)).toMatchObject({
        ok: true,
      })
    } else {
      expect(added.error.message).toBe('The pairing was canceled. No device was added.')
      expect(hasSecret(pi)).toBe(false)
      const { state, code } = await pi.device.pairing.state()
      seen.add(state === 'waiting' && code === request.code ? 'code still valid' : state)
    }
    expect(await memberCount()).toBe(2)
    world.end(pi, false)
  }
  expect([...seen]).toEqual(['code still valid', 'failed', 'too late'])
  expect(world.violations).toEqual([])
})

test('[E48] a canceled addition does not wait for a majority', async () => {
  const { world, laptop, desktop, status, memberCount, newcomer, type, steps } = await household()
  world.end(desktop, false)
  await world.run(6_000)
  const stopped: Machine[] = []
  for (let count = 0; ; count += 12) {
    const pi = await newcomer()
    const { adding, cancel } = await type(laptop, pi.device.pairing.open())
    // The code is spent only after the wait for a leader.
    while ((await pi.device.pairing.state()).state === 'waiting') await world.step()
    await steps(count)
    cancel()
    const added = await world.ask(adding, 5_000)
    await world.run(1_000)
    if (added.ok) {
      expect(added.value.queued).toBe(true)
      await world.ask(laptop.device.pairing.queue.cancel(added.value.deviceId), 5_000)
      break
    }
    stopped.push(pi)
  }
  expect(stopped.length).toBeGreaterThan(1)
  world.start(desktop)
  await world.run(25_000)
  expect(await memberCount()).toBe(2)
  for (const pi of stopped) {
    expect(hasSecret(pi)).toBe(false)
    const queued = (await status(pi)).queuedAdditions ?? []
    expect(queued.filter(({ state }) => state !== 'ended')).toEqual([])
  }
  expect(world.violations).toEqual([])
})

test('[E48] canceling with a host’s code withdraws the question there', async () => {
  const { world, laptop, memberCount, newcomer, type } = await household()
  const pi = await newcomer()
  const { adding, cancel } = await type(pi, laptop.device.pairing.host())
  await world.run(1_000)
  expect((await laptop.device.pairing.state()).state).toBe('asking')
  cancel()
  expect(await world.ask(adding, 1)).toMatchObject({ ok: false })
  await world.run(1_000)
  expect(await laptop.device.pairing.state()).toMatchObject({
    state: 'failed',
    detail: 'device 3 disconnected, so it wasn’t added.',
  })
  await laptop.device.pairing.respond(true)
  await world.run(3_000)
  expect((await pi.device.pairing.state()).state).toBe('closed')
  expect(await memberCount()).toBe(2)
  expect(hasSecret(pi)).toBe(false)
})

test('[E48] so does canceling after the host has agreed, until the invitation is here', async () => {
  const { world, laptop, memberCount, newcomer, type, steps } = await household()
  let stoppedCount = 0
  for (let count = 0; ; count += 4) {
    const pi = await newcomer()
    const { adding, cancel } = await type(pi, laptop.device.pairing.host())
    await world.run(1_000)
    await laptop.device.pairing.respond(true)
    await steps(count)
    cancel()
    const added = await world.ask(adding, 1)
    await world.run(3_000)
    expect(hasSecret(pi)).toBe(added.ok)
    expect(await memberCount()).toBe(added.ok ? 3 : 2)
    if (added.ok) break
    stoppedCount++
    world.end(pi, false)
  }
  expect(stoppedCount).toBeGreaterThan(1)
  expect(world.violations).toEqual([])
})

/** When a member erases, on whole simulated devices. */
import { expect, test, vi } from 'vitest'
import { storesMsMax } from '../../../src-main/app/membership/member-eraser.ts'
import { eraseEveryMs, eraseTimes } from '../../../src-main/core/erasing/eraser.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { create as createCommand } from '../../logic/replicated/commands.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { create, rest, withGroup } from '../link-keeping/support.ts'

const { quietMs, waitMsMax } = eraseTimes
const slackMs = 3_000

const holds = ({ machine }: Computer, word: string) =>
  [...machine.disk.files()].some(
    ([name, bytes]) => /^(wal|snap)/.test(name) && bytes.includes(word),
  )

async function purge(on: Computer, id: string): Promise<void> {
  await on.call('notes/trash', { ids: [id] })
  await on.call('notes/purge', { ids: [id] })
}

async function eraseNow(on: Computer) {
  return on.done('erasing', (await on.world.memberOf(on.machine)).eraser.eraseNow())
}

test('erasing begins after a pause, and later deletions share one run', () =>
  withGroup(1, async ({ world }, on) => {
    const first = await create(on, 'One', 'xyzzy')
    const second = await create(on, 'Two', 'plugh')
    await purge(on, first)
    await world.run(quietMs - slackMs)
    expect(holds(on, 'xyzzy')).toBe(true)
    await world.run(2 * slackMs)
    expect(holds(on, 'xyzzy')).toBe(false)

    await purge(on, second)
    await world.run(eraseEveryMs - 2 * slackMs)
    expect(holds(on, 'plugh')).toBe(true)
    await world.run(quietMs + 2 * slackMs)
    expect(holds(on, 'plugh')).toBe(false)
  }))

test('edits that never pause put it off only up to the limit', () =>
  withGroup(1, async ({ world }, on) => {
    const id = await create(on, 'Log')
    await world.run(2 * quietMs)
    await purge(on, await create(on, 'Slip', 'xyzzy'))
    const end = world.schedule.now + (waitMsMax - slackMs) * 1_000
    while (world.schedule.now < end) {
      expect(holds(on, 'xyzzy')).toBe(true)
      await on.call('POST /v1/notes/{id}/append', { id, text: 'More' })
      await world.run(quietMs / 2)
    }
    await world.run(2 * slackMs)
    expect(holds(on, 'xyzzy')).toBe(false)
  }))

test('a start finishes what was due, and repeats nothing', () =>
  withGroup(1, async ({ world }, on) => {
    await purge(on, await create(on, 'Slip', 'xyzzy'))
    await world.run(slackMs)
    await on.restart('kill')
    await world.run(quietMs + slackMs)
    expect(holds(on, 'xyzzy')).toBe(false)

    await on.restart('restart')
    const snapshots = () => [...on.machine.disk.files()].filter(([name]) => /^snap/.test(name))
    const before = snapshots()
    await create(on, 'Next')
    await world.run(2 * eraseEveryMs)
    expect(await eraseNow(on)).toMatchObject({ ok: true })
    expect(snapshots()).toEqual(before)
  }))

test('it needs no majority, and keeps an entry that is not committed', () =>
  withGroup(2, async (cast, laptop, desktop) => {
    const id = await create(laptop, 'Plan', 'Pack')
    await purge(laptop, await create(laptop, 'Slip', 'xyzzy'))
    await rest(cast)
    cast.world.apart.add(desktop.machine)
    await laptop.call('POST /v1/notes/{id}/append', { id, text: 'Leave' })
    await cast.world.run(10_000)
    for (const on of [laptop, desktop]) {
      expect(await eraseNow(on)).toMatchObject({ ok: true })
      expect(holds(on, 'xyzzy')).toBe(false)
      await on.restart('power-cut')
    }
    await rest(cast)
    expect(await desktop.textOf(id)).toMatch(/^Pack\s+Leave\s*$/)
  }))

test('without room nothing is dropped, and it is tried again', () =>
  withGroup(1, async ({ world }, on) => {
    await create(on, 'Plan', 'Pack '.repeat(10_000))
    await purge(on, await create(on, 'Slip', 'xyzzy'))
    await world.run(40_000)
    const { disk } = on.machine
    const log = () => [...disk.files().keys()].filter((name) => name.startsWith('wal/'))
    const before = log()
    disk.capacity = [...disk.files().values()].reduce((sum, { length }) => sum + length, 10_000)
    expect(await eraseNow(on)).toEqual({ ok: false, error: 'no-room' })
    expect(log()).toEqual(before)
    await create(on, 'Still saved')

    disk.capacity = Number.POSITIVE_INFINITY
    await world.run(eraseEveryMs + quietMs + slackMs)
    expect(holds(on, 'xyzzy')).toBe(false)
  }))

test('a store that does not answer keeps erasing due, but not the log', () =>
  withGroup(1, async ({ world }, on) => {
    await purge(on, await create(on, 'Slip', 'xyzzy'))
    const { derived, eraser } = await world.memberOf(on.machine)
    const hanging = vi.spyOn(derived, 'eraseDeleted').mockReturnValue(new Promise(() => undefined))
    await world.run(quietMs + storesMsMax + 2 * slackMs)
    expect(holds(on, 'xyzzy')).toBe(false)
    expect(await on.done('the question', eraser.isDue())).toBe(true)

    hanging.mockRestore()
    await world.run(eraseEveryMs)
    expect(await on.done('the question', eraser.isDue())).toBe(false)
  }))

test('deleted text that a late proposal brings into the log is erased too, also after a kill', () =>
  withGroup(1, async ({ world }, on) => {
    const noteId = await create(on, 'Slip', 'xyzzy')
    await purge(on, noteId)
    await world.run(quietMs + slackMs)
    const { replica, selfId } = await world.memberOf(on.machine)
    const [entry] = encodeCommand(createCommand({ noteId, client: selfId, body: 'xyzzy' })).value
    replica.propose(entry)
    await world.run(40_000)
    expect(holds(on, 'xyzzy')).toBe(true)
    await on.restart('kill')
    await world.run(quietMs + slackMs)
    expect(holds(on, 'xyzzy')).toBe(false)
  }))

test('an absent device gets a snapshot without a leader, fetches the history, and brings nothing back', () =>
  withGroup(3, async (cast, laptop, desktop, absent) => {
    const { world } = cast
    const id = await create(laptop, 'Plan', 'Pack')
    const slip = await create(laptop, 'Slip', 'xyzzy')
    await rest(cast)
    absent.kill()
    await world.run(10_000)
    for (const text of ['Book', 'Leave'])
      await laptop.call('POST /v1/notes/{id}/append', { id, text })
    await purge(laptop, slip)
    await world.run(quietMs + 2 * slackMs)
    desktop.kill()
    world.apart.add(absent.machine)
    await laptop.restart('restart')
    await absent.start()
    // Two of three would elect a leader.
    for (const { machine } of [laptop, absent]) {
      const { replica } = await world.memberOf(machine)
      replica.tick = () => undefined
      replica.campaign = () => undefined
    }
    world.meet()
    await absent.waitFor('the snapshot', async () => /Leave/.test(await absent.textOf(id)))
    await world.run(quietMs + 10 * slackMs)
    expect((await absent.done('the status', absent.device.status())).cluster.leaderId).toBeNull()
    expect(await absent.versionsOf(id, false)).toEqual(await laptop.versionsOf(id, false))
    expect(await absent.call('notes/list', {})).toMatchObject([{ id }])
    expect(holds(absent, 'xyzzy')).toBe(false)
  }))

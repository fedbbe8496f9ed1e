import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { FormatNotice, formatRetryMs } from '../../../src-main/core/cluster/format-notice.ts'
import { applyEntry } from '../../../src-main/logic/replicated/apply-entry.ts'
import { commandVersion } from '../../../src-main/logic/replicated/command-codec.ts'
import { applyMemberChange } from '../../../src-main/logic/replicated/members/table.ts'
import { newState } from '../../../src-main/logic/replicated/state.ts'
import { Household, until } from '../../app/support/devices.ts'
import { at } from '../../logic/replicated/commands.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const context = { id: '7', name: 'D7', addresses: [], pin: null, by: '7' }

test('a device announces its format version until the log has it, and again after an app update', () => {
  const clock = new ManualClock()
  const state = newState()
  const added = { added: ['7'], removed: [], kept: [] }
  state.members = applyMemberChange(new Map(), added, context, 1)
  const proposed: Uint8Array[] = []
  let hasLeader = false
  const notice = new FormatNotice({
    selfId: '7',
    clock,
    selfEntry: () => state.members.get('7'),
    hasLeader: () => hasLeader,
    propose: (entry) => proposed.push(entry),
  })
  notice.tick()
  expect(proposed).toEqual([])
  hasLeader = true
  notice.tick()
  clock.advance(formatRetryMs - 1)
  notice.tick()
  expect(proposed).toHaveLength(1)
  clock.advance(1)
  notice.tick()
  expect(proposed).toHaveLength(2)
  const [entry] = proposed
  if (entry === undefined) throw new Error('it was said')
  for (const index of [2, 3]) applyEntry(state, entry, { index, term: 1 })
  expect(state.members.get('7')?.reads).toBe(commandVersion)
  clock.advance(formatRetryMs)
  notice.tick()
  expect(proposed).toHaveLength(2)
})

test('an invalid format announcement is rejected on every device alike', () => {
  const state = newState()
  const added = { added: ['7'], removed: [], kept: [] }
  state.members = applyMemberChange(new Map(), added, context, 1)
  for (const reads of [0, 256, 2 ** 40]) {
    const text = JSON.stringify(['reads', '7', reads, at])
    const entry = Uint8Array.of(1, ...new TextEncoder().encode(text))
    const applied = applyEntry(state, entry, { index: 2, term: 1 })
    expect(applied).toMatchObject({ kind: 'device', result: { kind: 'invalid' } })
  }
  expect(state.members.get('7')?.reads).toBeUndefined()
})

test('a joining device announces its format version', async () => {
  const [laptop, desktop] = await house.group('Laptop', 'Desktop')
  if (laptop === undefined || desktop === undefined) throw new Error('two')
  const formats = async (device: typeof laptop) => {
    const { details } = await device.status()
    return details.find(({ label }) => label === 'Supported formats')?.value
  }
  const all = [`Laptop ${commandVersion}`, `Desktop ${commandVersion}`].sort()
  for (const device of [laptop, desktop]) {
    await until('both have said it', async () => {
      return (await formats(device))?.split(', ').sort().join() === all.join()
    })
  }
})

test.each([1, 2])(
  '[N19] a phone in a list of version %i needs an update, and does not lower its host’s format',
  async (version) => {
    const dir = await house.newDir()
    const phone = { tokenHash: '', isRevoked: false, lastContact: at, brought: {} }
    const guests = [
      { ...phone, id: '41', name: 'In use' },
      { ...phone, id: '42', name: 'Never connected', lastContact: null },
    ]
    mkdirSync(join(dir, 'phones'))
    writeFileSync(
      join(dir, 'phones/phones.json'),
      JSON.stringify({ version, listener: null, guests }),
    )
    const host = await house.start('Laptop', dir)
    expect(host.guests.listTooOld()).toMatchObject([{ name: 'In use' }])
    expect((await host.member()).machine.state.members.get(host.id).reads).toBe(commandVersion)
  },
)

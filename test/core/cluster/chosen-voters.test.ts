import { expect, test } from 'vitest'
import {
  ChosenVoters,
  chosenFile,
  chosenRequest,
  readChosenVoters,
} from '../../../src-main/core/cluster/chosen-voters.ts'
import { membersMax } from '../../../src-main/core/cluster/group-changes.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { replaceFile } from '../../../src-main/storage/disk/durable.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

async function member() {
  const disk = new LyingDisk()
  await disk.makeDir('identity')
  const state = { applied: 10, voters: ['1', '2', '3'] }
  const sent: unknown[] = []
  const peers = new Peers({
    online: () => ['2'],
    request: async (_to, _name, body) => {
      sent.push(body)
      return ok(null)
    },
  })
  const chosen = new ChosenVoters({
    disk,
    peers,
    stored: {},
    clock: new ManualClock(),
    changed() {},
    log: { debug() {}, info() {}, warn() {}, error() {} },
    applied: () => state.applied,
    votes: (id) => state.voters.includes(id),
  })
  const receive = (choices: unknown) => peers.handle('2', chosenRequest, choices)
  return { disk, state, sent, chosen, receive }
}

test('a choice is stored, and only new choices are sent to peers', async () => {
  const { disk, sent, chosen, receive } = await member()
  chosen.onConnected('2')
  chosen.choose('3')
  await receive({ 3: 9 })
  await receive({ 2: 4, 3: 10 })
  expect(sent).toEqual([{ 3: 10 }, { 2: 4, 3: 10 }])
  await chosen.close()
  expect(Buffer.from(await disk.read(chosenFile.path, 0, 99)).toString()).toBe(
    '{"version":1,"chosen":{"2":4,"3":10}}',
  )
  expect(await readChosenVoters(disk)).toEqual({ 2: 4, 3: 10 })
  await replaceFile(disk, chosenFile.path, Buffer.from('{"version":1,"cho'))
  expect(await readChosenVoters(disk)).toEqual({})
})

test('a choice ahead of the log is kept, and is dropped permanently once its member no longer votes', async () => {
  const { state, chosen, receive } = await member()
  await receive({ 4: 11 })
  chosen.tick()
  expect(chosen.chosenAt('4')).toBe(11)
  state.applied = 11
  chosen.tick()
  await receive({ 4: 11 })
  expect(chosen.chosenAt('4')).toBeUndefined()
})

test(`more than ${membersMax} choices are refused`, async () => {
  const { receive } = await member()
  const choices = (length: number) =>
    Object.fromEntries(Array.from({ length }, (_, n) => [n + 1, 20]))
  expect((await receive(choices(membersMax))).ok).toBe(true)
  expect((await receive(choices(membersMax + 1))).ok).toBe(false)
})

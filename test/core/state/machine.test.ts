import { expect, test } from 'vitest'
import { StateMachine } from '../../../src-main/core/state/machine.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import {
  noOffload,
  type Offload,
  turnLengthMax,
} from '../../../src-main/logic/scheduling/offload.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { replacing } from '../../../src-shared/notes/replicated/splice.ts'
import { value } from '../../app/support/devices.ts'
import { at, create, noteId, one } from '../../logic/replicated/commands.ts'

const lengthMin = 1_000

/** A note of `length` is created and edited three times, in two batches. `reported` lists what happened, in order. */
async function applyAll(length: number) {
  const reported: string[] = []
  const offload: Offload = {
    lengthMin,
    run: (work, ...args) => {
      reported.push(work.name)
      return noOffload.run(work, ...args)
    },
    pause: async () => void reported.push('pause'),
  }
  const ignore = () => undefined
  const machine = new StateMachine(
    {
      applied: () => reported.push('applied'),
      settled: () => reported.push('settled'),
      members: ignore,
      restored: ignore,
      outdated: ignore,
    },
    offload,
  )
  const edits = [1, 2, 3].map((base): NoteCommand => {
    const changes = replacing(length, base, base + 1, 'y')
    return { kind: 'note.change', noteId, client: one, seq: base + 1, at, base, changes }
  })
  const commands = [create({ seq: 1, body: 'x'.repeat(length) }), ...edits]
  const entries = commands.flatMap((command) => value(encodeCommand(command)))
  const log = entries.map(
    (data, index) => ({ type: 'EntryNormal', term: 1, index: index + 1, data }) as const,
  )
  await machine.apply(log.slice(0, 1))
  await machine.apply(log.slice(1))
  return { machine, reported }
}

test('edits yield to other calls whenever they have copied more than `turnLengthMax`', async () => {
  const half = turnLengthMax({ ...noOffload, lengthMin }) / 2
  const eventsAt = async (length: number) => (await applyAll(length)).reported.join(' ')
  expect(await eventsAt(half)).toBe('applied settled applied applied settled pause applied settled')
  expect(await eventsAt(half + 1)).toBe(
    'applied settled applied settled pause applied applied settled pause settled',
  )
})

test('a long note is encoded for a snapshot in a thread', async () => {
  for (const length of [lengthMin - 1, lengthMin]) {
    const { machine, reported } = await applyAll(length)
    await Promise.all(machine.freeze().records(0))
    expect(reported.includes('encodeNote')).toBe(length === lengthMin)
  }
})

import { expect, test } from 'vitest'
import { badgeOf } from '../../../src-main/features/guests/badge.ts'
import { encodeBundle } from '../../../src-main/logic/replicated/bundle-codec.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { change, create, noteId, one, setting, two } from '../../logic/replicated/commands.ts'
import { Entries } from '../../logic/replicated/entries.ts'

test('[V22] a note is not synced while the host lacks the end of its bundle, also if that changes nothing', () => {
  const machine = new Entries()
  const pins = [3, 4].map((seq) => setting('pinned', true, { seq }))
  const { entries } = encodeBundle([change(), ...pins], one)
  machine.apply([...encodeCommand(create()).value, ...entries])
  const parts = {
    machine,
    selfId: one,
    hostId: two,
    documents: { isUnsaved: () => false, pending: () => null },
    attachments: { links: { filesOf: () => [] } },
  }
  expect(badgeOf(parts, noteId, machine.index - 1)).toBe('only-here')
  expect(badgeOf(parts, noteId, machine.index)).toBe('synced')
})

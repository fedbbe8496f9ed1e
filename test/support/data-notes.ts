/** Canvases and bases on real devices. */

import type { Device } from '../../src-main/app/device/open-device.ts'
import { readText } from '../../src-main/core/attachments/text-files.ts'
import { firstGuestFormat } from '../../src-main/features/guests/protocol.ts'
import { dataNotesFormat, usesDataNotes } from '../../src-main/logic/replicated/format.ts'
import { addressOf, type FileRecord } from '../../src-shared/files/file.ts'
import { until, value, wait } from '../app/support/devices.ts'
import { canvasText, card, nodeValues } from './canvases.ts'

/** The note that the file has become, once the group has it and the attachment is gone. */
export async function noteAt(device: Device, path: string): Promise<string> {
  return until(`${path} is a note`, async () => {
    const { attachments, machine } = await device.member()
    const state = machine.state.files.get(path.toLowerCase())?.state ?? 'purged'
    const isDone =
      state === 'purged' && !attachments.pending.hasAny && attachments.isCommitted(path)
    return isDone && attachments.at(path)?.note
  })
}

/** Adds the file as a script does. Resolves to the id of its note. */
export async function addDataNote(device: Device, path: string, text: string): Promise<string> {
  value(await device.files.put(path, [Buffer.from(text)], wait))
  return noteAt(device, path)
}

/** What a script reads at this path; null: nothing. */
export async function fileText(device: Device, path: string): Promise<string | null> {
  const file = await readText(await device.member(), path)
  return file.kind === 'text' ? file.text : null
}

const oldPhoneId = '4004'

/**
 * Keeps the device's group before format 5, by a phone of an earlier release that is away. Call it before the first canvas or base,
 * and after pairing real phones. It lasts over restarts and joins.
 */
export async function holdDataNotes(device: Device): Promise<void> {
  await device.member()
  await until('the phone is admitted', () => device.guests.admit(oldPhoneId, 'Old phone'))
  await announce(device, firstGuestFormat)
}

/** That phone is updated. */
export function allowDataNotes(device: Device): Promise<void> {
  return announce(device, dataNotesFormat)
}

async function announce(device: Device, reads: number): Promise<void> {
  await device.guests.recordFormat(oldPhoneId, reads)
  await until(`the device has announced format ${reads}`, async () => {
    const { machine, selfId } = await device.member()
    return machine.state.members.get(selfId)?.reads === reads
  })
}

/** A canvas with a card for each letter. */
export function lettered(letters: string): string {
  return canvasText([...letters].map((id) => card(id, { y: 100 * id.charCodeAt(0) })))
}

/** Saves each text in turn as the window does, and adds the file if it is new. Resolves when that is durable on the device. */
export async function saveLettered(
  device: Device,
  path: string,
  ...saves: string[]
): Promise<void> {
  const { attachments } = await device.member()
  for (const letters of saves) {
    const baseHash = attachments.at(path)?.hash
    value(await attachments.replace(path, [Buffer.from(lettered(letters))], { baseHash }))
  }
}

/** The cards of each canvas outside Trash by its address, once nothing is left to commit or to convert. */
export async function settledCanvases(device: Device): Promise<Record<string, string>> {
  const { attachments, machine, proposer } = await device.member()
  const { pending } = attachments
  const isLive = (file: FileRecord) => file.state === 'active' && file.path.endsWith('.canvas')
  await until('the canvases are settled', () => {
    const waits = (file: FileRecord) => usesDataNotes(machine.state) || pending.trash.has(file)
    const isPending = pending.hasAny || proposer.sizes.commands > 0
    return !isPending && ![...machine.state.files.values()].filter(isLive).some(waits)
  })
  const canvases: Record<string, string> = {}
  for (const file of [...attachments.records()].filter(isLive)) {
    await attachments.fetchNow(file.hash)
    canvases[addressOf(file)] = nodeValues(await fileText(device, addressOf(file)), 'text')
      .toSorted()
      .join('')
  }
  return canvases
}

/** Canvases and bases on real devices. */

import type { Device } from '../../src-main/app/device/open-device.ts'
import { readText } from '../../src-main/core/attachments/text-files.ts'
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
  const { pending, conversion } = attachments
  const isLive = (file: FileRecord) => file.state === 'active' && file.path.endsWith('.canvas')
  await until('the canvases are settled', () => {
    const waits = (file: FileRecord) => conversion.isDue() || pending.trash.has(file)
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

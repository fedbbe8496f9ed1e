/** Imports a vault, and reads what a device has made of it. */
import type { TestContext } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import type { UploadFrom } from '../../../src-main/features/import/apply/import.ts'
import { Household, until, value } from '../../app/support/devices.ts'
import { type Files, notesOn, upload, zipOf } from './exports.ts'

/** Closed when the test ends. */
export function household({ onTestFinished }: TestContext): Household {
  const house = new Household()
  onTestFinished(() => house.close())
  return house
}

export async function importVault(device: Device, files: Files, from: Partial<UploadFrom> = {}) {
  return value(await upload(device, 'Vault.zip', zipOf(files), { source: 'Vault', ...from }))
}

export async function liveNotes(device: Device) {
  return (await notesOn(device)).filter(({ trashed }) => !trashed)
}

/** Sorted `notebook/title`, once for each note. */
export async function pathsOn(device: Device): Promise<string[]> {
  const notes = await liveNotes(device)
  return notes.map(({ notebook, title }) => (notebook ? `${notebook}/${title}` : title)).sort()
}

export async function noteOn(device: Device, title: string) {
  const [note, ...others] = (await liveNotes(device)).filter((each) => each.title === title)
  if (note === undefined || others.length > 0) throw new Error(`not one note is called ${title}`)
  return note
}

export async function filesOn(device: Device): Promise<string[]> {
  const files = await device.files.list({ note: null, unused: null })
  return files.flatMap(({ path, isTrashed }) => (isTrashed ? [] : [path])).sort()
}

/** Resolves when the devices have nothing pending and show the same notes. */
export function agreed(...devices: Device[]): Promise<unknown> {
  return until('the devices to agree', async () => {
    const all = await Promise.all(devices.map(notesOn))
    const states = all.map((notes) => notes.map(({ id, text, trashed }) => [id, text, trashed]))
    const isSent = all.flat().every(({ pending }) => pending === 0)
    return isSent && new Set(states.map((state) => JSON.stringify(state.sort()))).size === 1
  })
}

/** A small vault, and what a device has made of it. */
import type { Device } from '../../src-main/app/device/open-device.ts'
import type { UploadFrom } from '../../src-main/import/apply/import.ts'
import { until, value } from '../app/support/devices.ts'
import { type Files, notesOn, upload, zipOf } from './exports.ts'

export const soup =
  'Tomato soup for four\n\n![[tomato.png]]\n\nSimmer for an hour, then add basil.\n'
export const rome = 'Three days in Rome\n\n![](forum.jpg)\n\nBook the train and the museum.\n'
export const inbox = 'Call the dentist about Monday\n\nReturn the library books\n'

export const vault = {
  'Inbox.md': inbox,
  'Food/Soup.md': soup,
  'Trips/Rome.md': rome,
  'Trips/forum.jpg': 'forum',
  'img/tomato.png': 'tomato',
}

export function without(files: Files, ...paths: string[]): Files {
  return Object.fromEntries(Object.entries(files).filter(([path]) => !paths.includes(path)))
}

export function below(top: string, files: Files): Files {
  return Object.fromEntries(Object.entries(files).map(([path, data]) => [`${top}/${path}`, data]))
}

export async function importVault(device: Device, files: Files, from: Partial<UploadFrom> = {}) {
  return value(await upload(device, 'Vault.zip', zipOf(files), { source: 'Vault', ...from }))
}

export async function liveNotes(device: Device) {
  return (await notesOn(device)).filter(({ trashed }) => !trashed)
}

/** Sorted `notebook/title`, once for each note. */
export async function placesOn(device: Device): Promise<string[]> {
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

/** A plan in which two devices write several versions while they are apart. */
import { deepStrictEqual } from 'node:assert'
import { expect } from 'vitest'
import type { HeadlessDevice } from '../../../support/headless-device.ts'
import { atOnce } from '../../../support/meetings.ts'
import { edit, get, versionsOf } from '../observe.ts'

const meeting = 'We meet at the harbor before breakfast tomorrow.'
const noEntry = 'Nothing worth reporting has happened anywhere so far.'
export const plan = `# Trip\n\n${meeting}\n\n- socks\n- socks\n\n${noEntry}\n`
const slip = 'Somebody’s kitten wandered across this keyboard.'

const withEntry = (entry: string) => plan.replace(noEntry, entry)
const withMeeting = (other: string) => plan.replace(meeting, other)
const lastEntry = 'It rained all day in the old town.'
const lastMeeting = 'Everybody gathers on the beach instead.'

/** Each text replaces enough of the one before it to start a version. */
export const diary = [withEntry('Our ferry was late again.'), slip, plan, withEntry(lastEntry)]
export const meetings = [
  withMeeting('Please question our guide about better places.'),
  withMeeting(lastMeeting),
]
export const merged = withEntry(lastEntry).replace(meeting, lastMeeting)
/** More than a device has in flight at once. */
export const longDiary = [
  ...Array.from({ length: 35 }, () => [slip, plan]).flat(),
  withEntry(lastEntry),
]

export interface Waiting {
  readonly id: string
  readonly versions: readonly { readonly at: string; readonly body: string }[]
}

/** Oldest first. */
export async function pendingVersions(device: HeadlessDevice, id: string): Promise<Waiting> {
  const history = `/v1/notes/${id}/history`
  const listed = (await get(device, `${history}?pending=true&limit=100`)).versions
  const versions = []
  for (const { rev, at } of listed.filter(({ pending }) => pending).toReversed())
    versions.push({ at, body: (await get(device, `${history}/${rev}?pending=true`)).body })
  return { id, versions }
}

/** Each of the texts must become a waiting version. */
export async function write(device: HeadlessDevice, id: string, texts: string[]): Promise<Waiting> {
  for (const text of texts) await edit(device, id, () => text, atOnce)
  const waiting = await pendingVersions(device, id)
  deepStrictEqual(waiting.versions.map(({ body }) => body).slice(-texts.length), texts)
  return waiting
}

const wordsOf = (text: string) => text.match(/\w+/g) ?? []

/** History has each version under its time. A merge may have changed its text, but not the words that it adds to the plan. */
export async function expectVersions(
  device: HeadlessDevice,
  written: readonly Waiting[],
): Promise<void> {
  const known = wordsOf(plan)
  for (const { id, versions } of written) {
    const missing = async () => {
      const history = await versionsOf(device, id)
      return versions.filter(({ at, body }) => {
        const added = wordsOf(body).filter((word) => !known.includes(word))
        const hasWords = (text: string) => added.every((word) => wordsOf(text).includes(word))
        return !history.some((each) => each.at === at && hasWords(each.body))
      })
    }
    await expect.poll(missing, { timeout: 120_000, interval: 500 }).toEqual([])
  }
}

/** Whole simulated devices with a few notes, and what their links open. */

import { expect } from 'vitest'
import { meaningsFile } from '../../../src-main/core/link-keeping/meanings-file.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import { importLoose } from '../../features/import/loose-files.ts'
import { Cast } from '../../sim/clashes/cast.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { follow } from '../../sim/clashes/screen.ts'
import { ClashWorld } from '../../sim/clashes/world.ts'

/** Longer than the pause before a round. */
export const roundMs = 1_000

/** The devices are one group. */
export function withGroup(
  count: number,
  play: (cast: Cast, ...computers: Computer[]) => Promise<void>,
): Promise<void> {
  const world = new ClashWorld(1)
  return world.withMirrors(async () => {
    const cast = await Cast.begin(world, count)
    for (const joiner of cast.strangers) await cast.join(joiner)
    await play(cast, ...cast.computers)
  })
}

export async function rest(cast: Cast, ms = roundMs): Promise<void> {
  expect(await cast.rest(ms)).toBe(true)
}

/** `path` is a title, with its notebook if it has one. */
export async function create(on: Computer, path: string, body = ''): Promise<string> {
  const title = fileNameOf(path)
  const notebook = folderOf(path) || null
  const { id } = await on.call('notes/create', { title, notebook, body })
  await on.world.run(roundMs)
  return id
}

/** A note's id, or a file's hash. */
export async function openedBy(on: Computer, id: string): Promise<(string | null)[]> {
  const opened = []
  for (const [source] of (await on.textOf(id)).matchAll(/!?\[\[.*?\]\]/g))
    opened.push(await follow(on, [], id, source))
  return opened
}

/** The note and the link of each report in Activity. */
export async function reportsOn(computer: Computer): Promise<string[][]> {
  const { events } = await computer.call('GET /v1/activity', { limit: 100, dataNotes: true })
  return events
    .filter(({ kind }) => kind === 'link-changed')
    .flatMap(({ notes, link }) => notes.map(({ id }) => [id, link]))
}

/** It grows with every committed write of the note. */
export async function revOf(on: Computer, id: string): Promise<number> {
  return (await on.call('notes/list', { dataNotes: true })).find((note) => note.id === id).rev
}

export function storedMeanings({ machine }: Computer): string | undefined {
  return machine.disk.files().get(meaningsFile.path)?.toString()
}

export async function importFolder(on: Computer, source: string, texts: Record<string, string>) {
  const files = Object.entries(texts).map(([path, text]) => ({ path, bytes: Buffer.from(text) }))
  const report = await on.done('the import', importLoose(on.device, source, files))
  expect(report).toMatchObject({ ok: true, value: { refused: [] } })
}

/** Of the only note whose text has these words. */
export async function idWith(on: Computer, words: string): Promise<string> {
  const ids: string[] = []
  for (const { id } of await on.call('notes/list', { dataNotes: true }))
    if ((await on.textOf(id)).includes(words)) ids.push(id)
  expect(ids).toHaveLength(1)
  return ids[0]
}

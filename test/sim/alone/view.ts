/** What a device shows of a story, without what differs by design: ids, times, and the suffix that keeps a new file's name unique. */
import type { Desk } from './desk.ts'
import type { Player } from './player.ts'
import { searches } from './story.ts'
// A search loads these on demand. That takes real time, in which any simulated deadline could pass.
import '../../../src-main/core/search/form-lookup.ts'
import '../../../src-main/core/search/ranking.ts'
import '../../../src-main/core/search/word-forms.ts'

const linkPattern = /(?<=\[file\]\()[^)]*/g

/** One line for each note, file and search. A link shows the file that it opens, since it is rewritten only after the commit. */
export async function viewOf(desk: Desk, { notes, canvases, files }: Player): Promise<string[]> {
  const ids = [...notes, ...canvases]
  const noteName = (id: string) => `note ${ids.indexOf(id)}`
  const fileName = (file) => (file === null ? 'no file' : `file ${files.indexOf(file.hash)}`)
  const lines: string[] = []
  for (const note of await desk.call('notes/list', { dataNotes: true })) {
    const { id, title, notebook, trashed, reviews } = note
    const written = await desk.textOf(id)
    const links = written.match(linkPattern) ?? []
    const linked = await desk.call('files/look', { note: id, links })
    const text = written.replace(linkPattern, (link) => fileName(linked[links.indexOf(link)]))
    lines.push(`${noteName(id)}: ${JSON.stringify({ title, notebook, trashed, reviews, text })}`)
  }
  for (const file of await desk.call('files/list', { dataNotes: true })) {
    if (file.note !== undefined) continue
    const path = file.path.replace(/(map|ticket)(-\w+)*\./, '$1.')
    const usedBy = file.notes.map(noteName).sort()
    const { isTrashed, isHere } = file
    lines.push(`${fileName(file)}: ${JSON.stringify({ path, isTrashed, isHere, usedBy })}`)
  }
  for (const query of searches) {
    const request = { query, within: { kind: 'all' }, limit: 100, dataNotes: true }
    const { hits } = await desk.call('notes/search', request)
    lines.push(`search ${query}: ${hits.map(({ id }) => noteName(id)).sort()}`)
  }
  return lines.sort()
}

/** The owed sentences that their note has lost, by whether Find deleted text has them. */
export async function searchOwed(desk: Desk, { owed }: Player) {
  const found: string[] = []
  const lost: string[] = []
  for (const [id, sentences] of owed) {
    const text = await desk.textOf(id)
    for (const sentence of sentences) {
      if (text.includes(sentence)) continue
      const isFound = (await desk.findDeleted(sentence)).includes(id)
      if (isFound) found.push(sentence)
      else lost.push(sentence)
    }
  }
  return { found, lost }
}

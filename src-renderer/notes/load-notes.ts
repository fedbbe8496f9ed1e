import type { NoteId } from '../../src-shared/base/ids.ts'
import { type NoteSummary, summariesPerRequestMax } from '../../src-shared/ipc/contract.ts'
import type { WindowBridge } from '../bridge/bridge.ts'

/**
 * The summaries of these notes, or of all. They come in parts, so that neither the window nor the device is busy for long, and
 * keys and other calls get their turn in between.
 */
export async function loadNotes(
  bridge: Pick<WindowBridge, 'call'>,
  only?: readonly NoteId[],
): Promise<Map<NoteId, NoteSummary>> {
  const all = only ?? (await bridge.call('notes/ids', { dataNotes: true }))
  const byId = new Map<NoteId, NoteSummary>()
  for (let at = 0; at < all.length; at += summariesPerRequestMax) {
    const ids = all.slice(at, at + summariesPerRequestMax)
    for (const note of await bridge.call('notes/summaries', { ids })) byId.set(note.id, note)
  }
  return byId
}

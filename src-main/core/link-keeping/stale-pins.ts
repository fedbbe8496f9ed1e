/** A link can be deleted, and one like it be written, by something that leaves the pins alone: an import, or a device of 0.8.0. */
import { splice } from '../../../src-shared/notes/replicated/splice.ts'
import type { HistoryFrame } from '../../storage/history-files/frames.ts'
import { encodePin, type Pin } from './pins.ts'

/**
 * Whether some version since the pin was set lacked its link. `spelling` is the link's path with the character before it, so that
 * `[[Work/Plan]]` does not pass for `[[Plan]]`.
 */
export function isStale(frames: readonly HistoryFrame[], pin: Pin, spelling: string): boolean {
  const encoded = encodePin(pin)
  let text: string | null = null
  let state: 'unset' | 'set' | 'stale' = 'unset'
  for (const frame of frames) {
    if (frame.kind !== 'step') {
      text = frame.kind === 'text' ? frame.body : null
      continue
    }
    const { command } = frame
    if (command.kind === 'note.create') text = command.body
    else if (command.kind === 'note.change' && text !== null) {
      const hadLink: boolean = text.includes(spelling)
      text = splice(text, command.changes)
      if (state === 'set' && hadLink && !text.includes(spelling)) state = 'stale'
    } else if (command.kind === 'note.set' && String(command.value).includes(encoded)) state = 'set'
  }
  return state === 'stale'
}

import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { type ErrorMessage, errorMessage, useBridge } from '../../bridge/bridge.ts'
import { repeatedWords, repeatingEdit, setOwnTitle } from '../../editor/title/title-display.ts'
import { announceRename } from '../../notes/rename-notice.ts'
import type { NoteSession } from '../../session/session.ts'
import { useSessions } from '../../session/sessions.ts'
import { useNotices } from '../../ui/announce.ts'

/** What a title's field showed at the first key. The note may be renamed elsewhere before the last. */
export interface SeenTitle {
  readonly shown: string
  /** Null: the title was derived. */
  readonly explicit: string | null
}

/** A hidden first line that repeats the title follows it, or the old title would appear. Returns the words that it had. */
function renameFirstLine(session: NoteSession, former: string, title: string): string | null {
  const { state } = session
  const changes = repeatingEdit(state, former, title)
  if (changes === null) return null
  // With the title, so that the line never shows.
  const effects = setOwnTitle.of(title)
  session.change((now) => now.update({ changes, effects, userEvent: 'input.replace.title' }))
  return state.sliceDoc(changes.from, changes.to)
}

/** The function renames a note and says how it went. It resolves to the reason if the device has rejected the title. */
export function useRename() {
  const bridge = useBridge()
  const notices = useNotices()
  const sessions = useSessions()
  return async (session: NoteSession, seen: SeenTitle, title: string): Promise<ErrorMessage> => {
    const formerWords = renameFirstLine(session, seen.shown, title)
    const restoreLine = async (): Promise<void> => {
      if (formerWords === null) return
      await sessions.change(session, (state) => {
        const words = repeatedWords(state, title)
        return state.update({ changes: words === null ? [] : { ...words, insert: formerWords } })
      })
    }
    try {
      const error = await session.retitle(title, seen.explicit, (renamed) => {
        // A note's first title is no news, unless it changed links.
        if (session.id === null || (seen.shown === '' && renamed.updated.length === 0)) return
        announceRename(
          bridge,
          notices,
          session.id,
          title === '' ? t('Title removed.') : t('Renamed to “{title}”.', { title }),
          renamed,
          title === '' ? [session.id] : [],
          async (undo) => {
            const refusal = await undo()
            if (refusal === null) await restoreLine()
            return refusal
          },
        )
      })
      if (error === null) return null
      notices.notify(errorText(error))
      await restoreLine()
      return errorText(error)
    } catch (error) {
      notices.notify(errorMessage(error))
      return null // the session keeps the title, and tries again
    }
  }
}

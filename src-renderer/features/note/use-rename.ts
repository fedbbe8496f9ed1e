import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { type ErrorMessage, errorMessage, useBridge } from '../../bridge/bridge.ts'
import { announceRename } from '../../notes/rename-notice.ts'
import type { NoteSession } from '../../session/session.ts'
import { useNotices } from '../../ui/announce.ts'

/** What a title's field showed at the first key. The note may be renamed elsewhere before the last. */
export interface SeenTitle {
  readonly shown: string
  /** Null: the title was derived. */
  readonly explicit: string | null
}

/** The function renames a note and says how it went. It resolves to the reason if the device has rejected the title. */
export function useRename() {
  const bridge = useBridge()
  const notices = useNotices()
  return async (session: NoteSession, seen: SeenTitle, title: string): Promise<ErrorMessage> => {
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
        )
      })
      if (error !== null) notices.notify(errorText(error))
      return error && errorText(error)
    } catch (error) {
      notices.notify(errorMessage(error))
      return null // the session keeps the title, and tries again
    }
  }
}

import { t } from '../../../src-shared/i18n/translate.ts'
import type { PartialHit } from '../../../src-shared/ipc/contract.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { highlightMatches } from '../../notes/highlighted.tsx'
import { useNoteStore } from '../../notes/notes-store.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { useStore } from '../../ui/store.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import { useRouter } from '../../workspace/router.ts'
import { moveFocus } from './file-hits.tsx'

/** Below a search without results: the notes that have most of its rare words. They are no rows, so no bulk action takes them. */
export function PartialHits() {
  const { partialHits = [] } = useStore(useBrowse()).found
  if (partialHits.length === 0) return null
  const title = t('Notes with some of the words')
  return (
    <section className="other-files" aria-label={title}>
      <h3>{title}</h3>
      {partialHits.map((hit) => (
        <PartialHitButton key={hit.id} hit={hit} />
      ))}
    </section>
  )
}

function PartialHitButton({ hit }: { readonly hit: PartialHit }) {
  const router = useRouter()
  const { highlights } = useStore(useBrowse())
  const note = useStore(useNoteStore()).byId.get(hit.id)
  if (note === undefined) return null
  return (
    <button type="button" onClick={() => router.open(hit.id)} onKeyDown={moveFocus}>
      <span className="note-row-title truncated" dir="auto">
        {highlightMatches(displayTitle(note.title), highlights)}
      </span>{' '}
      <span className="note-row-preview truncated" dir="auto">
        {highlightMatches(escapeBidi(hit.excerpt || note.preview), highlights)}
      </span>{' '}
      <span className="partial-hit-missing">
        {t('Missing: {words}', { words: escapeBidi(hit.missing.join(', ')) })}
      </span>
    </button>
  )
}

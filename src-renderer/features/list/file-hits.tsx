/** Where a search found its words in PDFs. */
import { FileText } from 'lucide-react'
import { type MouseEvent, useMemo } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { SearchHit } from '../../../src-shared/ipc/contract.ts'
import type { FileHit } from '../../../src-shared/ipc/files.ts'
import { nameOf } from '../../../src-shared/notes/file-path.ts'
import { highlightPatterns, readQuery } from '../../../src-shared/notes/query.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { escapeBidi, formatNumber } from '../../ui/number-format.ts'
import { useStore } from '../../ui/store.ts'
import { useLayout } from '../../workspace/layout-store.ts'
import { type Where, whereFor } from '../../workspace/open-options.ts'
import { useRouter } from '../../workspace/router.ts'
import { highlighted } from './highlighted.tsx'
import './file-hits.css'

/** The page that a row opens in place of its note, which lacks the words. */
export function pageInstead(hit: SearchHit | null | undefined): FileHit | undefined {
  return hit?.isOnlyInFiles ? hit.files?.[0] : undefined
}

export function useOpenPage(): (hit: FileHit, where?: Where) => void {
  const router = useRouter()
  const layout = useLayout()
  return useMemo(
    () =>
      ({ path, page, match }, where = 'here') => {
        router.openFile(path, { page, find: match, where })
        layout.reveal('main')
      },
    [router, layout],
  )
}

function Place({ hit }: { readonly hit: FileHit }) {
  return (
    <>
      <FileText size={12} aria-hidden />
      <bdi className="file-hit-name">{escapeBidi(nameOf(hit.path))}</bdi>{' '}
      <span className="file-hit-page">{t('page {page, number}', { page: hit.page })}</span>
    </>
  )
}

interface RowFilesProps {
  readonly files: readonly FileHit[]
  readonly onClick: (event: MouseEvent, hit: FileHit) => void
}

/** In a note's row: the first of its PDFs that have the words. */
export function RowFiles({ files, onClick }: RowFilesProps) {
  const [first] = files
  if (first === undefined) return null
  const places = files.map(
    ({ path, page }) => `${escapeBidi(nameOf(path))}, ${t('page {page, number}', { page })}`,
  )
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the list has the keys, as a listbox does.
    // biome-ignore lint/a11y/noStaticElementInteractions: an option of a listbox can hold no button.
    <span className="file-hit" title={places.join('\n')} onClick={(event) => onClick(event, first)}>
      <Place hit={first} />
      {files.length > 1 ? <span>+{formatNumber(files.length - 1)}</span> : null}
    </span>
  )
}

/** Below the list: the PDFs that no note links to, and how many were not searched. */
export function OtherFiles() {
  const { found, resultQuery } = useStore(useBrowse())
  const open = useOpenPage()
  const patterns = useMemo(() => highlightPatterns(readQuery(resultQuery)), [resultQuery])
  const { unlinkedFiles = [], unreadFiles = 0 } = found
  const title = t('PDFs not used in any note')
  return (
    <>
      {unlinkedFiles.length === 0 ? null : (
        <section className="other-files" aria-label={title}>
          <h3>{title}</h3>
          {unlinkedFiles.map((hit) => (
            <button key={hit.path} type="button" onClick={(event) => open(hit, whereFor(event))}>
              <span className="file-hit">
                <Place hit={hit} />
              </span>{' '}
              <span className="note-row-preview" dir="auto">
                {highlighted(escapeBidi(hit.excerpt), patterns)}
              </span>
            </button>
          ))}
        </section>
      )}
      {unreadFiles === 0 ? null : (
        <p className="unread-files">
          {t('{count, plural, one {# PDF isn’t} other {# PDFs aren’t}} searchable yet.', {
            count: unreadFiles,
          })}
        </p>
      )}
    </>
  )
}

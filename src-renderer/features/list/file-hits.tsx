/** Shows search hits in PDFs, pictures and canvases. */

import { FileText, Image } from 'lucide-react'
import { type KeyboardEvent, type MouseEvent, useMemo } from 'react'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { isCanvas } from '../../../src-shared/files/media.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { SearchHit } from '../../../src-shared/ipc/contract.ts'
import type { FileHit } from '../../../src-shared/ipc/files.ts'
import type { Highlight } from '../../../src-shared/notes/search-matches.ts'
import { useCommands } from '../../commands/commands.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { highlightMatches } from '../../notes/highlighted.tsx'
import { isSearching } from '../../notes/search-state.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { rowForKey } from '../../ui/keys.ts'
import type { MenuItem } from '../../ui/menu-items.ts'
import { formatNumber } from '../../ui/number-format.ts'
import { useStore } from '../../ui/store.ts'
import { useLayout } from '../../workspace/layout-store.ts'
import { type Where, whereFor } from '../../workspace/open-options.ts'
import { useRouter } from '../../workspace/router.ts'
import { PictureThumbnail } from './thumbnail.tsx'
import './file-hits.css'
import { UnreadPictures } from './picture-search.tsx'

/** The PDF page that a row opens instead of its note, when only the PDF matches. */
export function pageInstead(hit: SearchHit | null | undefined): FileHit | undefined {
  return hit?.isOnlyInFiles ? hit.files?.[0] : undefined
}

function isByName({ excerpt }: FileHit): boolean {
  return excerpt === ''
}

function hasPages(hit: FileHit): boolean {
  return !isCanvas(hit) && hit.picture === undefined
}

export function useOpenPage(): (hit: FileHit, where?: Where, focus?: boolean) => void {
  const router = useRouter()
  const layout = useLayout()
  return useMemo(
    () =>
      (hit, where = 'here', focus = true) => {
        const place =
          isByName(hit) || hit.picture !== undefined ? {} : { page: hit.page, find: hit.match }
        router.openFile(hit.path, { ...place, where, focus })
        layout.reveal('main')
      },
    [router, layout],
  )
}

function HitLocation({ hit }: { readonly hit: FileHit }) {
  const Icon = hit.picture === undefined ? FileText : Image
  return (
    <>
      <Icon size={12} aria-hidden />
      <bdi className="file-hit-name">{escapeBidi(fileNameOf(hit.path))}</bdi>{' '}
      {isByName(hit) || !hasPages(hit) ? null : (
        <span className="file-hit-page">{t('page {page, number}', { page: hit.page })}</span>
      )}
    </>
  )
}

function locationOf(hit: FileHit): string {
  const { path, page } = hit
  const name = escapeBidi(fileNameOf(path))
  return hasPages(hit) ? `${name}, ${t('page {page, number}', { page })}` : name
}

/** A menu item for each of a note's PDFs that have the words. */
export function pdfItems(
  files: readonly FileHit[],
  highlights: readonly Highlight[],
  open: (hit: FileHit) => void,
): readonly MenuItem[] {
  return files.map((hit) => ({
    key: `pdf:${hit.path}`,
    label: locationOf(hit),
    detail: highlightMatches(escapeBidi(hit.excerpt), highlights),
    run: () => open(hit),
  }))
}

interface RowFilesProps {
  readonly files: readonly FileHit[]
  readonly onClick: (event: MouseEvent, hit: FileHit) => void
  readonly onShowAll: (below: DOMRect) => void
}

/** In a note's row: the first of its PDFs that have the words, and a way to the others. */
export function RowFiles({ files, onClick, onShowAll }: RowFilesProps) {
  const [first] = files
  if (first === undefined) return null
  const click = (event: MouseEvent): void => {
    const more = (event.target as Element).closest('.file-hit-more')
    if (more === null) onClick(event, first)
    else onShowAll(more.getBoundingClientRect())
    event.stopPropagation()
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the list has the keys, as a listbox does.
    // biome-ignore lint/a11y/noStaticElementInteractions: an option of a listbox can hold no button.
    <span className="file-hit" title={locationOf(first)} onClick={click}>
      <HitLocation hit={first} />
      {files.length > 1 ? (
        <span className="file-hit-more" title={files.map(locationOf).join('\n')}>
          +{formatNumber(files.length - 1)}
        </span>
      ) : null}
    </span>
  )
}

export function moveFocus(event: KeyboardEvent<HTMLButtonElement>): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return
  const buttons = [...(event.currentTarget.parentElement?.querySelectorAll('button') ?? [])]
  const at = buttons.indexOf(event.currentTarget)
  const to = rowForKey(event.key, at, buttons.length)
  if (to === undefined) return
  event.preventDefault()
  buttons[to]?.focus()
}

/** Below the list: the PDFs that no note links to, and how many were not searched. */
export function OtherFiles() {
  const state = useStore(useBrowse())
  const { found, highlights } = state
  const { has } = useCommands()
  const open = useOpenPage()
  const { unlinkedFiles = [], unreadFiles = 0 } = found
  const title = unlinkedFiles.every(hasPages) ? t('PDFs not used in any note') : t('Other files')
  return (
    <>
      {unlinkedFiles.length === 0 ? null : (
        <section className="other-files" aria-label={title}>
          <h3>{title}</h3>
          {unlinkedFiles.map((hit) => (
            <button
              key={hit.path}
              type="button"
              onClick={(event) => open(hit, whereFor(event))}
              onKeyDown={moveFocus}
            >
              <span className="file-hit">
                <HitLocation hit={hit} />
              </span>{' '}
              {isByName(hit) ? null : (
                <span className="note-row-preview truncated" dir="auto">
                  {highlightMatches(escapeBidi(hit.excerpt), highlights)}
                </span>
              )}
              {hit.picture === undefined ? null : <PictureThumbnail hash={hit.picture} />}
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
      {isSearching(state) && has('pictures.open') ? <UnreadPictures /> : null}
    </>
  )
}

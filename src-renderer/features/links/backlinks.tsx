import { ChevronRight, Link2, TriangleAlert, Waypoints } from 'lucide-react'
import { type KeyboardEvent, type ReactNode, useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t, tIn } from '../../../src-shared/i18n/translate.ts'
import type { LinkContext, LinkingNotes, SharedName } from '../../../src-shared/ipc/links.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { linksGapMs } from '../../bridge/queries.ts'
import { useCall, useQueries } from '../../bridge/use-call.ts'
import { backlinksPanel } from '../../editor/view-settings.ts'
import { useNotices } from '../../ui/announce.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button, IconButton, ShowMore } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import { UnreadNotes } from '../../workspace/cut-notes.tsx'
import { displayTitle, OpenButton } from '../../workspace/open-button.tsx'
import { useRouter } from '../../workspace/router.ts'
import { useWorkspace } from '../../workspace/workspace.ts'
import './backlinks.css'

/** How many notes are listed at first, and added by "Show more". */
const pageSize = 50
/** Finding mentions reads many texts, so it is repeated less often. In ms. */
const mentionsGapMs = 3_000

function useBacklinks(id: NoteId, limit: number) {
  const follows = { event: 'links', ignoring: id, gapMs: linksGapMs } as const
  return useCall('links/backlinks', { id, limit, dataNotes: true }, { follows }).data
}

function useSharedName(id: NoteId): SharedName | null {
  // A link that is typed in this very note counts only at the next refresh, so that a key costs no request.
  const follows = { event: 'links', ignoring: id, gapMs: linksGapMs } as const
  return useCall('links/shared-name', { id }, { follows }).data
}

/** The footer's buttons: the number of backlinks, which opens their panel, and the note's graph. */
export function BacklinksButtons({ id }: { readonly id: NoteId }) {
  const workspace = useWorkspace()
  const isOpen = useStore(backlinksPanel) === 'open'
  const data = useBacklinks(id, 0)
  const isShared = useSharedName(id) !== null
  return (
    <>
      <button
        type="button"
        className="backlinks-toggle"
        aria-expanded={isOpen}
        onClick={() => backlinksPanel.set(isOpen ? 'closed' : 'open')}
      >
        {isShared ? (
          <span className="shared-name-mark">
            <TriangleAlert size={14} aria-hidden />
            {t('Check links')}
          </span>
        ) : (
          <>
            <Link2 size={14} aria-hidden />
            {data === null || data.total === 0
              ? t('Backlinks')
              : t('{count, plural, one {# backlink} other {# backlinks}}', { count: data.total })}
          </>
        )}
      </button>
      <IconButton
        label={t('Graph of this note')}
        onClick={() => workspace.open({ kind: 'graph', around: id }, { where: 'beside' })}
      >
        <Waypoints size={14} aria-hidden />
      </IconButton>
    </>
  )
}

/** The notes that link to this one, and those that only mention its name. */
export function BacklinksPanel({ id }: { readonly id: NoteId }) {
  const router = useRouter()
  const [limit, setLimit] = useState(pageSize)
  const data = useBacklinks(id, limit)
  const shared = useSharedName(id)
  const leave = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') router.focusText()
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape returns to the text from any button inside.
    <div className="backlinks" tabIndex={-1} aria-busy={data === null} onKeyDown={leave}>
      {shared === null ? null : <SharedNameSection id={id} shared={shared} />}
      <h2>{t('Linked mentions')}</h2>
      <LinkingList
        found={data}
        nothing={t('No backlinks found.')}
        onMore={() => setLimit(limit + pageSize)}
      />
      <Mentions id={id} />
    </div>
  )
}

function SharedNameSection({ id, shared }: { readonly id: NoteId; readonly shared: SharedName }) {
  const isOpened = shared.opened === id
  return (
    <>
      <h2>{t('Another note has the same name')}</h2>
      <p className="shared-name">
        {isOpened
          ? t('Links with that name open this note, even if they were written for the other.')
          : t('Links with that name open the other note. To link to this one, write {link}.', {
              link: `[[${escapeBidi(shared.link)}]]`,
            })}
      </p>
      <p className="shared-name">{t('When the links are right, rename one of the two notes.')}</p>
      <OpenButton id={shared.other} className="shared-name-other">
        {t('Open the other note')}
      </OpenButton>
      {isOpened ? null : <LinksToOther id={shared.other} />}
    </>
  )
}

function LinksToOther({ id }: { readonly id: NoteId }) {
  const [limit, setLimit] = useState(pageSize)
  return (
    <>
      <h2>{t('Links to the other note')}</h2>
      <LinkingList
        found={useBacklinks(id, limit)}
        nothing={t('No backlinks found.')}
        onMore={() => setLimit(limit + pageSize)}
      />
    </>
  )
}

function Mentions({ id }: { readonly id: NoteId }) {
  const bridge = useBridge()
  const notices = useNotices()
  const [isOpen, setOpen] = useState(false)
  const [limit, setLimit] = useState(pageSize)
  const { refresh } = useQueries()
  const follows = { event: 'links', ignoring: id, gapMs: mentionsGapMs } as const
  const { data } = useCall(
    'links/mentions',
    { id, limit, dataNotes: true },
    { follows, enabled: isOpen },
  )
  const link = async (note: NoteId, { from, to, match }: LinkContext): Promise<void> => {
    const request = { id, note, from, to, match }
    notices.report(await errorMessageOf(bridge.call('links/link-mention', request)))
    await Promise.all([refresh('links/backlinks'), refresh('links/mentions')])
  }
  return (
    <>
      <h2>
        <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t('Unlinked mentions')} <ChevronRight size={13} aria-hidden />
        </button>
      </h2>
      {isOpen ? (
        <LinkingList
          found={data}
          nothing={t('No unlinked mentions found.')}
          onMore={() => setLimit(limit + pageSize)}
          action={(note, title, context) => (
            <Button
              aria-label={t('Link the mention in {title}', { title })}
              onClick={() => void link(note, context)}
            >
              {tIn('verb', 'Link')}
            </Button>
          )}
        />
      ) : null}
    </>
  )
}

interface LinkingListProps {
  readonly found: LinkingNotes | null
  readonly nothing: string
  readonly onMore: () => void
  readonly action?: (note: NoteId, title: string, context: LinkContext) => ReactNode
}

function LinkingList({ found, nothing, onMore, action }: LinkingListProps) {
  if (found === null) return <p className="backlinks-note">{t('Searching…')}</p>
  if (found.total === 0 && !found.unreadNotes) return <p className="backlinks-note">{nothing}</p>
  return (
    <>
      <ul>
        {found.notes.map(({ id, title, contexts, count: all }) => (
          <li key={id}>
            <OpenButton id={id} className="backlink-title">
              {displayTitle(title)}
            </OpenButton>
            {contexts.map((context) => (
              <div key={context.from} className="backlink-context">
                <OpenButton id={id} at={{ offset: context.from }} className="backlink-sentence">
                  {escapeBidi(context.before)}
                  <mark>{escapeBidi(context.match)}</mark>
                  {escapeBidi(context.after)}
                </OpenButton>
                {action?.(id, displayTitle(title), context)}
              </div>
            ))}
            {all > contexts.length ? (
              <p className="backlinks-note">
                {t('and {count, number} more', { count: all - contexts.length })}
              </p>
            ) : null}
          </li>
        ))}
      </ul>
      {found.mayHaveMore ? (
        <Button variant="quiet" onClick={onMore}>
          {t('Show more')}
        </Button>
      ) : (
        <ShowMore count={found.total - found.notes.length} onClick={onMore} />
      )}
      <UnreadNotes ids={found.unreadNotes} className="backlinks-note" />
    </>
  )
}

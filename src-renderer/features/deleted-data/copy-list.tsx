import { useRef, useState } from 'react'
import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { KeptCopy } from '../../../src-shared/ipc/deleted-data.ts'
import { errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useQueries } from '../../bridge/use-call.ts'
import { formatSize } from '../../editor/media/file-widget.ts'
import { Button, classes } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { calendarDate, exactTime } from '../../ui/time.ts'

interface Report {
  readonly text: string
  readonly isError?: boolean
}

export function CopyList({ copies }: { readonly copies: readonly KeptCopy[] }) {
  const bridge = useBridge()
  const { refresh } = useQueries()
  const heading = useRef<HTMLHeadingElement>(null)
  /** As it was listed when the user chose it. */
  const [chosen, setChosen] = useState<KeptCopy | null>(null)
  const [isDeleting, setDeleting] = useState(false)
  const [report, setReport] = useState<Report | null>(null)

  const remove = async ({ id }: KeptCopy): Promise<void> => {
    setDeleting(true)
    setReport({ text: t('Deleting…') })
    const error = await errorMessageOf(bridge.call('deleted-data/delete-copies', { confirm: [id] }))
    // The button that has the focus is about to go.
    if (heading.current?.parentElement?.contains(document.activeElement)) heading.current.focus()
    await refresh('deleted-data/copies')
    setDeleting(false)
    setReport({ text: error ?? t('The copy was deleted.'), isError: error !== null })
  }
  return (
    <section>
      <h3 ref={heading} tabIndex={-1}>
        {t('Copies that Quire has put aside')}
      </h3>
      <p>
        {copies.length === 0
          ? t('There are none on this device.')
          : t('They may contain text that you have deleted since, and stay until you delete them.')}
      </p>
      {copies.length === 0 ? null : (
        <ul className="record-list">
          {copies.map((copy) => (
            <li key={copy.path}>
              <CopyFacts copy={copy} />
              {copy.isInUse ? null : (
                <Button
                  aria-describedby={`copy-${copy.id}`}
                  blocked={isDeleting ? t('Deleting…') : null}
                  onClick={() => setChosen(copy)}
                >
                  {t('Delete…')}
                </Button>
              )}
            </li>
          ))}
        </ul>
      )}
      <p className={classes(report?.isError && 'attention')} role="status">
        {report?.text}
      </p>
      {chosen === null ? null : (
        <ConfirmDeletion
          copy={chosen}
          onConfirm={() => void remove(chosen)}
          onClose={() => setChosen(null)}
        />
      )}
    </section>
  )
}

function CopyFacts({ copy }: { readonly copy: KeptCopy }) {
  const { id, at, bytes, path, isInUse, mayBeOnlyCopy } = copy
  const facts = [at === null ? [] : calendarDate(at), formatSize(bytes), path].flat()
  return (
    <div id={`copy-${id}`}>
      <span>{fieldText(copy, 'detail')}</span>
      <small title={at === null ? undefined : exactTime(at)}>{facts.join(' · ')}</small>
      {isInUse && (
        <small>{t('Its notes are still being taken over, so it can’t be deleted yet.')}</small>
      )}
      {mayBeOnlyCopy && (
        <small className="attention">{t('This may be the only copy of some text.')}</small>
      )}
    </div>
  )
}

interface ConfirmDeletionProps {
  readonly copy: KeptCopy
  readonly onConfirm: () => void
  readonly onClose: () => void
}

function ConfirmDeletion({ copy, ...actions }: ConfirmDeletionProps) {
  const name = fieldText(copy, 'detail')
  return (
    <Confirm
      destroys
      title={t('Permanently delete this copy?')}
      confirmLabel={t('Delete permanently')}
      {...actions}
    >
      <p>
        {t(
          '“{name}” will be deleted from this device. Your current notes aren’t affected. This can’t be undone.',
          { name },
        )}
      </p>
      {copy.mayBeOnlyCopy ? (
        <p className="attention">
          {t(
            'This may be the only copy of some text. If you miss anything, first look at {path} in the data folder.',
            { path: copy.path },
          )}
        </p>
      ) : (
        <p>{t('Keep it if you miss a note or one of its versions.')}</p>
      )}
    </Confirm>
  )
}

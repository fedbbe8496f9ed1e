import { msg, t } from '../../../src-shared/i18n/translate.ts'
import type { ImportPreview } from '../../../src-shared/ipc/imports.ts'
import { useStatus } from '../../bridge/status.ts'
import { notebookProblem } from '../../notes/name-problems.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, first } from '../../ui/dialog.tsx'
import { Checkbox } from '../../ui/form.tsx'
import { formatList, formatNumber } from '../../ui/number-format.ts'
import { richText } from '../../ui/rich-text.tsx'
import { useStore } from '../../ui/store.ts'
import { EncodingChoice } from '../../workspace/encoding-choice.tsx'
import { Destination } from './import-destination.tsx'
import { Counted, FileList, Warnings } from './import-lists.tsx'
import { useImports } from './imports.ts'

/** What was found. Nothing has changed yet. */
export function PreviewDialog({ preview }: { readonly preview: ImportPreview }) {
  const imports = useImports()
  const { notes, unchanged, trashed, notebooks, attachments, dataNotes } = preview
  const { formats, refused, warnings } = preview
  const typed = useStore(imports.destination)
  const notebook = typed.trim()
  const problem = notebookProblem(notebook || null)
  const start = () => void (problem === null && imports.start(notebook))
  const isEmpty = notes + trashed + attachments === 0
  const apps = formats.filter(({ format }) => format !== 'markdown').map(({ label }) => label)
  const isAsking = [preview.encoding, preview.codePage].some(
    (offer) => offer?.used === '' && offer.choices.length > 0,
  )
  const title = isEmpty
    ? isAsking
      ? t('Choose an encoding')
      : t('Nothing to import')
    : apps.length === 0
      ? t('Import Markdown')
      : t('Import from {apps}', { apps: formatList(apps) })
  const figure = (count: number) => [{ number: <b>{formatNumber(count)}</b> }, { count }] as const
  return (
    <Dialog title={title} onClose={imports.cancel}>
      <div className="dialog-body">
        {isEmpty ? (
          isAsking ? null : (
            <p>{t('Quire didn’t find any notes that it can import.')}</p>
          )
        ) : (
          <ul className="import-counts" aria-label={t('Found')}>
            <li>
              {richText(
                '{count, plural, one {{number} note} other {{number} notes}}',
                ...figure(notes),
              )}
            </li>
            <li>
              {richText(
                '{count, plural, one {{number} notebook} other {{number} notebooks}}',
                ...figure(notebooks),
              )}
            </li>
            <li>
              {richText(
                '{count, plural, one {{number} attachment} other {{number} attachments}}',
                ...figure(attachments - dataNotes),
              )}
            </li>
            {dataNotes === 0 ? null : (
              <li>
                {richText(
                  '{count, plural, one {{number} canvas or base} other {{number} canvases and bases}}',
                  ...figure(dataNotes),
                )}
              </li>
            )}
          </ul>
        )}
        <Counted
          count={unchanged}
          text={msg(
            '{count, plural, one {# note is} other {# notes are}} already in Quire and will be skipped.',
          )}
        />
        <Counted
          count={trashed}
          text={msg(
            '{count, plural, one {# deleted note} other {# deleted notes}} will be added to Trash.',
          )}
        />
        {notes + trashed > unchanged ? (
          <Destination
            value={typed}
            problem={problem}
            onChange={imports.destination.set}
            onEnter={start}
          />
        ) : null}
        {isEmpty ? null : <KeepFolder />}
        <Encodings preview={preview} />
        <FileList
          lines={refused}
          summary={msg(
            '{count, plural, one {# item can’t be imported} other {# items can’t be imported}}',
          )}
          isOpen
        />
        <Warnings lines={warnings} />
      </div>
      <DialogActions>
        <Button {...(isEmpty ? first : {})} onClick={imports.cancel}>
          {isEmpty ? t('Close') : t('Cancel')}
        </Button>
        {isEmpty ? null : (
          <Button variant="main" {...first} disabled={problem !== null} onClick={start}>
            {t('Import')}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  )
}

function KeepFolder() {
  const { folder, keepsFolder } = useImports()
  const isOn = useStore(keepsFolder)
  if (useStatus()?.mirror) return null
  if (folder() === null)
    return isOn ? (
      <p>{t('This isn’t a folder of plain Markdown, so Quire only copies its notes.')}</p>
    ) : null
  return (
    <Checkbox className="import-keep" checked={isOn} onChange={keepsFolder.set}>
      {t('Keep using this folder with other apps')}
    </Checkbox>
  )
}

function Encodings({ preview: { encoding, codePage } }: { readonly preview: ImportPreview }) {
  const imports = useImports()
  return (
    <>
      {codePage === null ? null : (
        <EncodingChoice
          label={t('Encoding of the zip’s file names')}
          choices={codePage.choices}
          value={codePage.used}
          onChange={(chosen) => void imports.reread({ codePage: chosen })}
        />
      )}
      {encoding === null || encoding.choices.length === 0 ? null : (
        <EncodingChoice
          label={t('Encoding of the files that aren’t UTF-8')}
          choices={encoding.choices}
          value={encoding.used}
          onChange={(chosen) => void imports.reread({ encoding: chosen })}
        />
      )}
    </>
  )
}

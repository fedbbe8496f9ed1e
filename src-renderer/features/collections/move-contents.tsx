/** The preview of a move: what goes along, and what stays behind. */
import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { HiddenPart, MovePreview, MoveRequest } from '../../../src-shared/ipc/moves.ts'
import { Checkbox } from '../../ui/form.tsx'
import { formatList } from '../../ui/number-format.ts'
import { displayTitle } from '../../workspace/open-button.tsx'

/** The rest of a list is folded, so that it does not push the other lists out of sight. */
const unfoldedItemsMax = 10

const hiddenPartNames: Readonly<Record<HiddenPart, string>> = {
  properties: t('properties'),
  comments: t('comments'),
  'link-details': t('link addresses or captions'),
  labels: t('footnote or block labels'),
  source: t('source code'),
}

export function GoingAlong({ preview }: { readonly preview: MovePreview }) {
  const { titles, formerNames, notebooks, tags, files, hidden } = preview
  const hiddenLines = hidden.map(({ title, parts }) =>
    t('“{title}”: {parts}', {
      title: displayTitle(title),
      parts: formatList(parts.map((part) => hiddenPartNames[part])),
    }),
  )
  return (
    <>
      <h3>{t('What goes along')}</h3>
      <dl className="move-contents">
        <Names label={t('Notes')} names={titles.map(displayTitle)} />
        <Names label={t('File names')} names={formerNames} />
        <Names label={t('Notebooks')} names={notebooks} />
        <Names label={t('Tags')} names={tags} />
        <Names label={t('Attachments')} names={files} />
      </dl>
      <p>{t('Notes keep their dates and icons, and stay pinned or archived.')}</p>
      <Lines
        intro={t('The reading view hides these parts, but they go along too:')}
        lines={hiddenLines}
      />
    </>
  )
}

export type PictureChoices = Pick<MoveRequest, 'keepsMetadata' | 'sendsUncleanable'>

interface PicturesProps {
  readonly preview: MovePreview
  readonly choices: PictureChoices
  onChange(choices: PictureChoices): void
}

/** There are two choices, so that sending one film does not give away the location of every photo. */
export function Locations({ preview, choices, onChange }: PicturesProps) {
  const { cleanable, uncleanable } = preview
  const { keepsMetadata = false, sendsUncleanable = false } = choices
  return (
    <>
      {cleanable > 0 && (
        <>
          <p>
            {t(
              'Quire removes the location, date and other metadata from the pictures that it sends. The original files stay here.',
            )}
          </p>
          <Checkbox
            className="move-choice"
            checked={keepsMetadata}
            onChange={(isChecked) => onChange({ ...choices, keepsMetadata: isChecked })}
          >
            {t('Keep the pictures’ location and metadata')}
          </Checkbox>
        </>
      )}
      <Lines
        intro={t('These may say where a photo or video was taken, and Quire can’t remove that:')}
        lines={uncleanable.map(displayTitle)}
      />
      {uncleanable.length > 0 && (
        <Checkbox
          className="move-choice"
          checked={sendsUncleanable}
          onChange={(isChecked) => onChange({ ...choices, sendsUncleanable: isChecked })}
        >
          {t('Send them unchanged')}
        </Checkbox>
      )}
    </>
  )
}

export function StayingBehind(props: { readonly preview: MovePreview; readonly isCopy: boolean }) {
  const { cutLinks, deletedFiles } = props.preview
  const count = cutLinks.length
  const links = cutLinks.map(({ from, to }) =>
    t('From “{from}” to “{to}”', { from: displayTitle(from), to: displayTitle(to) }),
  )
  return (
    <>
      <h3>{t('What stays here')}</h3>
      <p>
        {props.isCopy
          ? t('The version history isn’t copied.')
          : t(
              'The version history stays behind. The originals go to Trash here, and their attachments stay until you delete them.',
            )}
      </p>
      <Lines
        intro={t(
          '{count, plural, one {This deleted attachment stays behind, but its name is still in the text:} other {These # deleted attachments stay behind, but their names are still in the text:}}',
          { count: deletedFiles.length },
        )}
        lines={deletedFiles}
      />
      <Lines
        intro={t('{count, plural, one {This link} other {These # links}} will be cut:', { count })}
        lines={links}
      />
      {count > 0 && !props.isCopy && (
        <p>
          {t(
            'If another note here has the name of one that moves, links here open that note instead. Activity lists them.',
          )}
        </p>
      )}
    </>
  )
}

function Names({ label, names }: { readonly label: string; readonly names: readonly string[] }) {
  if (names.length === 0) return null
  return (
    <>
      <dt>{label}</dt>
      <dd>
        <Items items={names} />
      </dd>
    </>
  )
}

function Lines({ intro, lines }: { readonly intro: string; readonly lines: readonly string[] }) {
  if (lines.length === 0) return null
  return (
    <div className="move-lines">
      <p>{intro}</p>
      <Items items={lines} />
    </div>
  )
}

function Items({ items }: { readonly items: readonly string[] }) {
  const [isOpen, setOpen] = useState(false)
  const rest = items.slice(unfoldedItemsMax)
  return (
    <>
      <List items={items.slice(0, unfoldedItemsMax)} />
      {rest.length > 0 && (
        <details onToggle={(event) => setOpen(event.currentTarget.open)}>
          <summary>{t('{count, number} more', { count: rest.length })}</summary>
          {isOpen && <List items={rest} />}
        </details>
      )}
    </>
  )
}

function List({ items }: { readonly items: readonly string[] }) {
  return (
    <ul>
      {[...items.entries()].map(([place, item]) => (
        <li key={place}>
          <bdi>{item}</bdi>
        </li>
      ))}
    </ul>
  )
}

import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CollectionInfo } from '../../../src-shared/ipc/collections.ts'
import type { CutLink, MovePreview, MoveRequest } from '../../../src-shared/ipc/moves.ts'
import { Confirm } from '../../ui/confirm.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import { displayTitle } from '../../workspace/open-button.tsx'
import './move-dialog.css'

/** Further cut links are only counted. */
const listedLinksMax = 200

interface MoveProps extends DialogProps, MoveRequest, MovePreview {
  readonly targets: readonly CollectionInfo[]
  onConfirm(target: CollectionInfo): void
}

export function MoveDialog(props: MoveProps) {
  const { ids, isCopy, attachments, cutLinks, targets, onConfirm, onClose } = props
  // Among several, none is preselected: a note that has reached the wrong devices cannot be called back.
  const [target, setTarget] = useState(targets.length === 1 ? targets[0] : undefined)
  const count = ids.length
  return (
    <Confirm
      title={
        isCopy
          ? t('Copy {count, plural, one {# note} other {# notes}} to another collection', { count })
          : t('Move {count, plural, one {# note} other {# notes}} to another collection', { count })
      }
      confirmLabel={isCopy ? t('Copy') : t('Move')}
      blocked={target === undefined ? t('Choose a collection.') : null}
      onConfirm={() => target && onConfirm(target)}
      onClose={onClose}
    >
      <fieldset className="move-targets" aria-label={t('Collections')}>
        {targets.map((each) => (
          <label key={each.dataDir}>
            <input
              type="radio"
              name="target"
              checked={each === target}
              onChange={() => setTarget(each)}
            />
            <bdi>{each.name}</bdi>
          </label>
        ))}
      </fieldset>
      {attachments > 0 && (
        <p>
          {t('{count, plural, one {# attachment goes} other {# attachments go}} along.', {
            count: attachments,
          })}
        </p>
      )}
      <p>
        {isCopy
          ? t('The version history isn’t copied.')
          : t(
              'The version history stays behind. The originals go to Trash here, and their attachments stay until you delete them.',
            )}
      </p>
      {cutLinks.length > 0 && <CutLinks links={cutLinks} />}
    </Confirm>
  )
}

function CutLinks({ links }: { readonly links: readonly CutLink[] }) {
  const count = links.length
  const lines = links
    .slice(0, listedLinksMax)
    .map(({ from, to }) =>
      t('From “{from}” to “{to}”', { from: displayTitle(from), to: displayTitle(to) }),
    )
  if (count > listedLinksMax)
    lines.push(t('{count, number} more', { count: count - listedLinksMax }))
  return (
    <>
      <p>{t('{count, plural, one {This link} other {These # links}} will be cut:', { count })}</p>
      <ul className="cut-links">
        {[...lines.entries()].map(([place, line]) => (
          <li key={place}>{line}</li>
        ))}
      </ul>
    </>
  )
}

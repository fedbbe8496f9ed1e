import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CollectionInfo } from '../../../src-shared/ipc/collections.ts'
import type { MovePreview, MoveRequest } from '../../../src-shared/ipc/moves.ts'
import { notebookProblem } from '../../notes/name-problems.ts'
import { Confirm } from '../../ui/confirm.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import { Checkbox, Radio } from '../../ui/form.tsx'
import { GoingAlong, Locations, type PictureChoices, StayingBehind } from './move-contents.tsx'
import '../../notes/name-dialog.css'
import './move-dialog.css'

export type MoveChoices = PictureChoices & Pick<MoveRequest, 'notebook'>

interface MoveProps extends DialogProps, MoveRequest {
  readonly preview: MovePreview
  readonly targets: readonly CollectionInfo[]
  onConfirm(target: CollectionInfo, choices: MoveChoices): void
}

export function MoveDialog(props: MoveProps) {
  const { ids, isCopy, preview, targets, onConfirm, onClose } = props
  // Among several, none is preselected: a note that has reached the wrong devices cannot be called back.
  const [target, setTarget] = useState(targets.length === 1 ? targets[0] : undefined)
  const [isRefiled, setRefiled] = useState(false)
  const [typed, setTyped] = useState('')
  const [pictures, setPictures] = useState<PictureChoices>({})
  const notebook = isRefiled ? typed.trim() || null : undefined
  const problem = notebookProblem(notebook ?? null)
  const isUnanswered = preview.uncleanable.length > 0 && !pictures.sendsUncleanable
  const unanswered = isUnanswered
    ? t('Check “Send them unchanged”, or leave those notes out.')
    : null
  const chosen = notebook ? [notebook] : []
  const count = ids.length
  return (
    <Confirm
      title={
        isCopy
          ? t('Copy {count, plural, one {# note} other {# notes}} to another collection', { count })
          : t('Move {count, plural, one {# note} other {# notes}} to another collection', { count })
      }
      confirmLabel={isCopy ? t('Copy') : t('Move')}
      blocked={target === undefined ? t('Choose a collection.') : (problem ?? unanswered)}
      onConfirm={() => target && onConfirm(target, { ...pictures, notebook })}
      onClose={onClose}
    >
      <div className="move-dialog">
        <fieldset className="move-targets" aria-label={t('Collections')}>
          {targets.map((each) => (
            <Radio
              key={each.dataDir}
              name="target"
              checked={each === target}
              onChange={() => setTarget(each)}
            >
              <bdi>{each.name}</bdi>
            </Radio>
          ))}
        </fieldset>
        <Checkbox className="move-choice" checked={isRefiled} onChange={setRefiled}>
          {t('Choose another notebook there')}
        </Checkbox>
        {isRefiled && (
          <div className="name-field">
            <input
              aria-label={t('Notebook')}
              aria-invalid={problem !== null}
              placeholder={t('No notebook')}
              value={typed}
              spellCheck={false}
              onChange={(event) => setTyped(event.target.value)}
            />
            {problem !== null && <p role="alert">{problem}</p>}
          </div>
        )}
        <GoingAlong preview={isRefiled ? { ...preview, notebooks: chosen } : preview} />
        <Locations preview={preview} choices={pictures} onChange={setPictures} />
        <StayingBehind preview={preview} isCopy={isCopy} />
      </div>
    </Confirm>
  )
}

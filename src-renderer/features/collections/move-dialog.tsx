import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CollectionInfo } from '../../../src-shared/ipc/collections.ts'
import type { MovePreview, MoveRequest } from '../../../src-shared/ipc/moves.ts'
import { notebookProblem } from '../../notes/name-problems.ts'
import { Confirm } from '../../ui/confirm.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import { Checkbox, Radio } from '../../ui/form.tsx'
import { GoingAlong, StayingBehind } from './move-contents.tsx'
import '../../notes/name-dialog.css'
import './move-dialog.css'

interface MoveProps extends DialogProps, MoveRequest {
  readonly preview: MovePreview
  readonly targets: readonly CollectionInfo[]
  onConfirm(target: CollectionInfo, notebook: MoveRequest['notebook']): void
}

export function MoveDialog(props: MoveProps) {
  const { ids, isCopy, preview, targets, onConfirm, onClose } = props
  // Among several, none is preselected: a note that has reached the wrong devices cannot be called back.
  const [target, setTarget] = useState(targets.length === 1 ? targets[0] : undefined)
  const [isRefiled, setRefiled] = useState(false)
  const [typed, setTyped] = useState('')
  const notebook = isRefiled ? typed.trim() || null : undefined
  const problem = notebookProblem(notebook ?? null)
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
      blocked={target === undefined ? t('Choose a collection.') : problem}
      onConfirm={() => target && onConfirm(target, notebook)}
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
        <Checkbox className="move-refile" checked={isRefiled} onChange={setRefiled}>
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
        <StayingBehind preview={preview} isCopy={isCopy} />
      </div>
    </Confirm>
  )
}

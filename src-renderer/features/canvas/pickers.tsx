import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Item } from '../../../src-shared/canvas/canvas.ts'
import { kindOf } from '../../../src-shared/canvas/cards.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { searchForm } from '../../../src-shared/links/name-ranking.ts'
import { plainLine } from '../../../src-shared/notes/title.ts'
import { rankNotes } from '../../notes/note-ranking.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import type { DialogProps } from '../../ui/dialog.tsx'
import { Picker, type PickerItem } from '../../ui/picker.tsx'
import { useStore } from '../../ui/store.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import type { Board } from './board.ts'
import { cardName } from './parts.ts'

const choicesMax = 50

export function NotePicker({ onPick, onClose }: DialogProps & { onPick(id: NoteId): void }) {
  const { byId, phase } = useStore(useNoteStore())
  const choices = (typed: string): readonly PickerItem[] =>
    rankNotes(byId.values(), new Map(), typed, choicesMax).map(({ note }) => ({
      key: note.id,
      label: displayTitle(note.title),
      hint: escapeBidi(note.notebook ?? ''),
      run: () => onPick(note.id),
    }))
  return (
    <Picker
      title={t('Add a note')}
      placeholder={t('Type the name of a note')}
      choices={choices}
      nothing={() => t('No matches')}
      isLoading={phase === 'loading'}
      onClose={onClose}
    />
  )
}

function plainName(node: Item): string {
  const name = cardName(node)
  return (kindOf(node) === 'text' && plainLine(name)) || name
}

/** Connects the selected cards with another one. */
export function CardPicker({ board, onClose }: DialogProps & { readonly board: Board }) {
  const selected = board.selected('nodes')
  const choices = (typed: string): readonly PickerItem[] =>
    board
      .canvas()
      .nodes.filter((node) => !selected.includes(node))
      .filter((node) => searchForm(plainName(node)).includes(searchForm(typed.trim())))
      .slice(0, choicesMax)
      .map((node) => ({
        key: node.id,
        label: escapeBidi(plainName(node)),
        run: () => {
          for (const from of selected) board.connect({ node: from }, { node })
        },
      }))
  return (
    <Picker
      title={t('Connect to…')}
      placeholder={t('Type the words of a card')}
      choices={choices}
      nothing={() => t('No matches')}
      onClose={onClose}
    />
  )
}

import { SmilePlus } from 'lucide-react'
import { useState } from 'react'
import { t, tIn } from '../../../src-shared/i18n/translate.ts'
import { validateIcon } from '../../../src-shared/notes/fields.ts'
import { useOrganize } from '../../notes/organize.ts'
import { classes } from '../../ui/button.tsx'
import { Picker, type PickerItem } from '../../ui/picker.tsx'
import type { SteadyNote } from './use-note.ts'

/** Suggestions; the user can type any other character. */
const common: readonly (readonly [icon: string, words: string])[] = [
  ['⭐', t('Star')],
  ['❤️', t('Heart')],
  ['💡', t('Idea')],
  ['✅', t('Done')],
  ['📅', t('Calendar')],
  ['📖', t('Book')],
  ['🏠', tIn('house', 'Home')],
  ['💼', t('Work')],
  ['🛒', t('Shopping')],
  ['🍲', t('Cooking')],
  ['🌱', t('Garden')],
  ['✈️', t('Travel')],
  ['🎵', t('Music')],
  ['💶', t('Money')],
]

export interface NoteFieldProps {
  readonly note: SteadyNote
  readonly isWritable: boolean
}

/** The icon above the title. A click opens the icon picker. */
export function NoteIcon({ note, isWritable }: NoteFieldProps) {
  const organize = useOrganize()
  const [isChoosing, setChoosing] = useState(false)
  const { id, icon } = note
  const item = (key: string, label: string) => ({
    key,
    label,
    run: () => organize.setIcon(id, key || null),
  })
  const choices = (typed: string): readonly PickerItem[] => {
    const name = typed.trim()
    const isOne = name !== '' && validateIcon(name) === null
    const named = common.filter(([, label]) => label.toLowerCase().includes(name.toLowerCase()))
    return [
      ...(isOne ? [{ ...item(name, name), hint: t('Use this character') }] : []),
      ...(icon === null || name !== '' ? [] : [item('', t('No icon'))]),
      ...named.map(([key, label]) => item(key, `${key} ${label}`)),
    ]
  }
  return (
    <>
      <button
        type="button"
        className={classes('note-icon', icon === null && 'is-unset')}
        disabled={!isWritable}
        aria-label={icon === null ? t('Add an icon') : t('Icon {icon}: change icon', { icon })}
        title={icon === null ? t('Add an icon') : t('Change icon')}
        onClick={() => setChoosing(true)}
      >
        {icon ?? <SmilePlus size={16} aria-hidden />}
      </button>
      {isChoosing ? (
        <Picker
          title={t('Note icon')}
          placeholder={t('Search, or type an emoji…')}
          choices={choices}
          nothing={() => t('No matches. Type a single emoji or character to use it as the icon.')}
          onClose={() => setChoosing(false)}
        />
      ) : null}
    </>
  )
}

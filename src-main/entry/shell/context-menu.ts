import type { ContextMenuParams, MenuItemConstructorOptions } from 'electron'
import { t } from '../../../src-shared/i18n/translate.ts'
import { pastePlainItem } from './menu.ts'
import { outsideAddress } from './navigation.ts'

export interface ContextActions {
  correct(word: string): void
  learn(word: string): void
  copy(text: string): void
  openLink(address: string): void
  /** Enables spell checking. Null if it is already enabled or the system does it. */
  readonly checkSpelling: (() => void) | null
}

type Params = Pick<
  ContextMenuParams,
  | 'misspelledWord'
  | 'dictionarySuggestions'
  | 'isEditable'
  | 'selectionText'
  | 'linkURL'
  | 'editFlags'
>

type Items = readonly MenuItemConstructorOptions[]

/** The items of the context menu. Empty: show no menu. */
export function contextTemplate(
  params: Params,
  actions: ContextActions,
): MenuItemConstructorOptions[] {
  const groups = [spelling(params, actions), link(params, actions), editing(params)]
  return groups
    .filter((group) => group.length > 0)
    .flatMap((group, at) => (at === 0 ? group : [{ type: 'separator' as const }, ...group]))
}

function spelling(
  { misspelledWord, dictionarySuggestions, isEditable }: Params,
  actions: ContextActions,
) {
  if (!isEditable) return []
  const { checkSpelling } = actions
  if (checkSpelling !== null) return [{ label: t('Check spelling…'), click: checkSpelling }]
  if (misspelledWord === '') return []
  const suggestions: Items = dictionarySuggestions.map((word) => ({
    label: word,
    click: () => actions.correct(word),
  }))
  const none: Items = [{ label: t('No suggestions'), enabled: false }]
  return [
    ...(suggestions.length === 0 ? none : suggestions),
    { label: t('Add to dictionary'), click: () => actions.learn(misspelledWord) },
  ]
}

function link({ linkURL }: Params, actions: ContextActions): Items {
  const address = outsideAddress(linkURL)
  if (address === null) return []
  return [
    { label: t('Open link'), click: () => actions.openLink(address) },
    { label: t('Copy link'), click: () => actions.copy(address) },
  ]
}

function editing({ isEditable, selectionText, editFlags }: Params): Items {
  const copy: Items = [{ role: 'copy', label: t('Copy'), enabled: editFlags.canCopy }]
  if (!isEditable) return selectionText === '' ? [] : copy
  return [
    { role: 'cut', label: t('Cut'), enabled: editFlags.canCut },
    ...copy,
    { role: 'paste', label: t('Paste'), enabled: editFlags.canPaste },
    { ...pastePlainItem(), enabled: editFlags.canPaste },
    { type: 'separator' },
    { role: 'selectAll', label: t('Select all') },
  ]
}

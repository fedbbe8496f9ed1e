import type { ContextMenuParams, MenuItemConstructorOptions } from 'electron'
import { z } from 'zod'
import { t } from '../../../src-shared/i18n/translate.ts'
import { type ItemContext, itemsOf, joinWithSeparators } from './menu.ts'
import { formatting, menuRowsMax } from './menu-layout.ts'
import { withMnemonics } from './mnemonics.ts'
import { outsideAddress } from './navigation.ts'
import { editingItems } from './shell-items.ts'

/** The page's `ContextOffer`, as the preload sends it. */
export const offerSchema = z.object({
  items: z.array(z.object({ id: z.string(), label: z.string() })).max(menuRowsMax),
  isNoteText: z.boolean(),
})

export type Offer = z.infer<typeof offerSchema>

export interface ContextActions extends Omit<ItemContext, 'shellItems'> {
  correct(word: string): void
  /** Null: Chromium has no dictionary of the user's, because it may write no file. */
  readonly learn: ((word: string) => void) | null
  copy(text: string): void
  copyImage(): void
  openLink(address: string): void
  /** Runs one of the page's items. */
  choose(id: string): void
  /** Enables spell checking. Null if it is already enabled or the system does it. */
  readonly checkSpelling: (() => void) | null
}

type Items = MenuItemConstructorOptions[]

/** The items of the context menu. Empty: show no menu. */
export function contextTemplate(
  params: ContextMenuParams,
  offer: Offer,
  actions: ContextActions,
): Items {
  const { isEditable } = params
  const { checkSpelling, platform } = actions
  const offered = offer.items.map(({ id, label }) => ({
    id,
    label,
    click: () => actions.choose(id),
  }))
  const groups = [
    corrections(params, actions),
    [...picture(params, actions), ...(offered.length > 0 ? offered : link(params, actions))],
    editing(params, offer),
    isEditable && offer.isNoteText ? itemsOf(formatting(), { ...actions, shellItems: {} }) : [],
    isEditable && checkSpelling !== null
      ? [{ id: 'spelling', label: t('Check spelling…'), click: checkSpelling }]
      : [],
  ]
  return withMnemonics(joinWithSeparators(groups), platform)
}

function corrections(
  { misspelledWord, dictionarySuggestions, isEditable }: ContextMenuParams,
  actions: ContextActions,
): Items {
  if (!isEditable || misspelledWord === '') return []
  const { learn } = actions
  const suggestions = dictionarySuggestions.map((word) => ({
    label: word,
    click: () => actions.correct(word),
  }))
  return [
    ...(suggestions.length === 0 ? [{ label: t('No suggestions'), enabled: false }] : suggestions),
    ...(learn === null
      ? []
      : [{ id: 'dictionary', label: t('Add to dictionary'), click: () => learn(misspelledWord) }]),
  ]
}

function picture({ hasImageContents }: ContextMenuParams, { copyImage }: ContextActions): Items {
  return hasImageContents ? [{ id: 'image', label: t('Copy image'), click: copyImage }] : []
}

/** For an anchor that the page offers nothing for. */
function link({ linkURL }: ContextMenuParams, actions: ContextActions): Items {
  const address = outsideAddress(linkURL)
  if (address === null) return []
  return [
    { id: 'link.open', label: t('Open link'), click: () => actions.openLink(address) },
    { id: 'link.copy', label: t('Copy link'), click: () => actions.copy(address) },
  ]
}

/** A picture in a note is not editable itself, but the page has selected it. */
function editing(
  { isEditable, selectionText, editFlags }: ContextMenuParams,
  { isNoteText }: Offer,
): Items {
  const items = editingItems()
  const item = (id: keyof typeof items, enabled: boolean) => ({ ...items[id], id, enabled })
  const cut = item('cut', editFlags.canCut)
  const copy = item('copy', editFlags.canCopy)
  if (!isEditable && isNoteText && editFlags.canCut) return [cut, copy]
  if (!isEditable) return selectionText === '' ? [] : [copy]
  return [
    cut,
    copy,
    item('paste', editFlags.canPaste),
    item('paste-plain', editFlags.canPaste),
    item('select-all', true),
  ]
}

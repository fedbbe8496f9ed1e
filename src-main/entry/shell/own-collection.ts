/** Which collection this process runs. Like the language, it is state of the process, because every dialog and menu may name it. */

import { basename } from 'node:path'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Maker } from '../collections/filling.ts'
import {
  type Collection,
  type CollectionList,
  collectionAt,
  readCollections,
  shownName,
} from '../collections/list.ts'

interface Own {
  readonly list: CollectionList
  readonly collection: Collection
  /** False: it was opened by its folder. */
  readonly isListed: boolean
}

let own: Own = {
  list: { all: [{ name: null, dataDir: '' }], quickNote: '', problem: null },
  collection: { name: null, dataDir: '' },
  isListed: false,
}

export function readOwnCollection(defaultDir: string, dataDir: string): void {
  const list = readCollections(defaultDir)
  const listed = collectionAt(list, dataDir)
  const collection = listed ?? { name: basename(dataDir), dataDir }
  own = { list, collection, isListed: listed !== null }
}

export function ownCollection(): Own {
  return own
}

/** Null: there is only one collection, so nothing shows its name. */
export function ownName(): string | null {
  return own.list.all.length > 1 ? shownName(own.collection) : null
}

/** For dialogs and the tray. */
export function appTitle(): string {
  const name = ownName()
  return name === null ? 'Quire' : `${name} · Quire`
}

/** The other collection that takes quick notes. Null: this one takes its own. */
export function quickNoteCollection(): Collection | null {
  const { list, collection, isListed } = own
  if (!isListed || collection.dataDir === list.quickNote) return null
  return collectionAt(list, list.quickNote)
}

export function quickNoteLabel(): string {
  const name = menuText(shownName(quickNoteCollection() ?? own.collection))
  return ownName() === null ? t('Quick note') : t('Quick note in “{name}”', { name })
}

export function quitLabel(): string {
  const name = ownName()
  return name === null ? t('Quit Quire') : t('Quit “{name}”', { name: menuText(name) })
}

export function openLabel(): string {
  const name = ownName()
  return name === null ? t('Open Quire') : t('Open “{name}”', { name: menuText(name) })
}

/** In a menu, a single `&` would mark the item's key. */
function menuText(name: string): string {
  return name.replaceAll('&', '&&')
}

export function ownFolders(): Maker {
  const { list, collection } = ownCollection()
  return { defaultDir: list.all[0].dataDir, dataDir: collection.dataDir }
}

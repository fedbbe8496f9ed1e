/** Serves the list of collections to the pages, and follows the changes that any collection or command makes to it. */
import { watchFile } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type {
  CollectionChange,
  CollectionInfo,
  CollectionsState,
} from '../../../src-shared/ipc/collections.ts'
import {
  type Collection,
  collectionAt,
  collectionsFolder,
  isMissing,
  listFile,
  listProblem,
  shownName,
} from '../collections/list.ts'
import { quickNoteFlag } from './arguments.ts'
import { channels } from './channels.ts'
import { handleFromApp } from './ipc.ts'
import { openAtLogin } from './login-item.ts'
import { ownCollection, quickNoteCollection, readOwnCollection } from './own-collection.ts'
import { notice, showQuestion } from './question.ts'
import type { Windows } from './windows.ts'

export interface CollectionsPorts {
  readonly windows: Windows
  hasNote(id: NoteId): Promise<boolean>
  /** `before`: the folder of the collection that took quick notes until now. */
  changed(before: string): void
  quit(): void
}

/** The list may not exist yet, so it is polled, at this interval in ms. */
const watchMs = 1_000

const name = z.string()
const dataDir = z.string().min(1)
const changeSchema = z.union([
  z.object({ kind: z.literal('create'), name }),
  z.object({ kind: z.enum(['add', 'rename']), name, dataDir }),
  z.object({ kind: z.enum(['remove', 'take-quick-notes']), dataDir }),
])

const processes = () => import('./collection-processes.ts')

export class Collections {
  readonly #ports: CollectionsPorts

  constructor(ports: CollectionsPorts) {
    this.#ports = ports
    handleFromApp(channels.collections, async () => stateOfCollections())
    handleFromApp(channels.changeCollections, (_event, change) =>
      this.#change(changeSchema.parse(change)),
    )
    handleFromApp(channels.openCollection, async (_event, folder) => {
      this.#refresh() // a restore may have listed it just now
      const listed = collectionAt(ownCollection().list, dataDir.parse(folder))
      if (listed === null) return fail(t('This collection is no longer on the list.'))
      return (await processes()).startCollection(listed.dataDir)
    })
    handleFromApp(
      channels.openElsewhere,
      async (_event, id) => typeof id === 'string' && isNoteId(id) && this.openElsewhere(id),
    )
  }

  watch(): void {
    const path = join(collectionsFolder(defaultDir()), listFile.path)
    watchFile(path, { interval: watchMs, persistent: false }, () => this.#refresh())
    this.#refresh()
  }

  #refresh(): void {
    const before = ownCollection()
    readOwnCollection(defaultDir(), before.collection.dataDir)
    if (JSON.stringify(before) === JSON.stringify(ownCollection())) return
    const state = stateOfCollections()
    for (const { webContents } of this.#ports.windows.all)
      webContents.send(channels.collectionsChanged, state)
    this.#ports.changed(before.list.quickNote)
  }

  async #change(change: CollectionChange): Promise<Outcome<string, string>> {
    const { changeCollections } = await import('../collections/changes.ts')
    const own = ownCollection().collection.dataDir
    try {
      const changed = await changeCollections(defaultDir(), change)
      const isRemoved = changed.ok && change.kind === 'remove'
      if (isRemoved) openAtLogin(process.platform, false, changed.value)
      this.#refresh()
      if (isRemoved && changed.value === own) {
        await (await processes()).startCollection(defaultDir())
        this.#ports.quit()
      }
      return changed
    } catch (error) {
      return fail(errorText(error))
    }
  }

  /** False: the note is here, or in no collection. */
  async openElsewhere(id: NoteId): Promise<boolean> {
    if (ownCollection().list.all.length === 1 || (await this.#ports.hasNote(id))) return false
    return (await processes()).openNoteElsewhere(id)
  }

  /** In the collection that takes quick notes. */
  async openQuickNote(): Promise<void> {
    const { windows } = this.#ports
    const other = quickNoteCollection()
    if (other === null) return windows.openQuick()
    const started = await (await processes()).startCollection(other.dataDir, [quickNoteFlag])
    if (!started.ok) await showQuestion(notice(shownName(other), started.error), windows.front)
  }
}

function defaultDir(): string {
  return ownCollection().list.all[0].dataDir
}

function stateOfCollections(): CollectionsState {
  const { list, collection } = ownCollection()
  const infoOf = (each: Collection): CollectionInfo => ({
    name: shownName(each),
    dataDir: each.dataDir,
    isMissing: each !== collection && isMissing(list, each.dataDir),
  })
  return {
    all: list.all.map(infoOf),
    current: infoOf(collection),
    quickNote: list.quickNote,
    problem: listProblem(list),
  }
}

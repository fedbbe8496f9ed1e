/** The menu of collections, and its dialogs. */
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type {
  CollectionInfo,
  CollectionsState,
  DesktopCollections,
} from '../../../src-shared/ipc/collections.ts'
import { labelOf } from '../../../src-shared/ipc/commands.ts'
import type { MenuItem } from '../../ui/menu-items.ts'
import { showMenu } from '../../ui/show-menu.tsx'
import type { Services } from '../../workspace/services.ts'
import { CollectionNameDialog, type NameRequest } from './name-dialog.tsx'
import { RemoveDialog } from './remove-dialog.tsx'

export type CollectionActions = Readonly<
  Record<'choose' | 'create' | 'add' | 'rename' | 'remove', () => Promise<void>>
>

export function createActions(
  { bridge, dialogs, notices }: Services,
  collections: DesktopCollections,
): CollectionActions {
  const report = async (pending: Promise<Outcome<unknown, string>>): Promise<void> => {
    const result = await pending
    if (!result.ok) notices.notify(result.error)
  }
  const askForName = (request: NameRequest): void =>
    dialogs.open((props) => <CollectionNameDialog {...props} {...request} />)
  const thenOpen = async (pending: Promise<Outcome<string, string>>) => {
    const listed = await pending
    if (listed.ok) await report(collections.open(listed.value))
    return listed
  }
  const askToRemove = (collection: CollectionInfo): void => {
    const remove = () => report(collections.change({ kind: 'remove', dataDir: collection.dataDir }))
    dialogs.open((props) => <RemoveDialog {...props} collection={collection} remove={remove} />)
  }
  const open = (collection: CollectionInfo): void => {
    if (collection.isMissing) askToRemove(collection)
    else void report(collections.open(collection.dataDir))
  }
  const actions: CollectionActions = {
    choose: async () => {
      const state = await collections.get()
      const takeQuickNotes = (): void =>
        void report(
          collections.change({ kind: 'take-quick-notes', dataDir: state.current.dataDir }),
        )
      const items = menuItems(state, { ...actions, open, takeQuickNotes })
      const { left = 0, bottom = 0 } =
        document.querySelector('.brand')?.getBoundingClientRect() ?? {}
      showMenu(document.body, { x: left, y: bottom }, items)
    },
    create: async () =>
      askForName({
        title: t('New collection'),
        hint: t(
          'A collection has its own notes, devices and backups. It opens in a window of its own.',
        ),
        confirmLabel: t('Create'),
        submit: (name) => thenOpen(collections.change({ kind: 'create', name })),
      }),
    add: async () => {
      const dataDir = await bridge.chooseFolder?.()
      if (!dataDir) return
      askForName({
        title: t('Add an existing collection'),
        hint: dataDir,
        confirmLabel: t('Add'),
        submit: (name) => thenOpen(collections.change({ kind: 'add', name, dataDir })),
      })
    },
    rename: async () => {
      const { name, dataDir } = (await collections.get()).current
      askForName({
        title: t('Rename this collection'),
        hint: t('The name changes only on this computer.'),
        confirmLabel: t('Rename'),
        name,
        submit: (next) => collections.change({ kind: 'rename', name: next, dataDir }),
      })
    },
    remove: async () => askToRemove((await collections.get()).current),
  }
  return actions
}

interface MenuActions extends CollectionActions {
  open(collection: CollectionInfo): void
  takeQuickNotes(): void
}

function menuItems(
  { all, current, quickNote }: CollectionsState,
  actions: MenuActions,
): readonly MenuItem[] {
  const place = all.findIndex(({ dataDir }) => dataDir === current.dataDir)
  const takesQuickNotes = quickNote === current.dataDir
  const listed = all.map(
    (each, at): MenuItem => ({
      key: each.dataDir,
      label: each.name,
      detail: each.isMissing ? t('Its folder is missing') : undefined,
      isChecked: at === place,
      run: () => at !== place && actions.open(each),
    }),
  )
  return [
    ...listed,
    { label: t(labelOf('collections.new')), startsGroup: true, run: actions.create },
    { label: t(labelOf('collections.add')), run: actions.add },
    {
      label: t('Take quick notes here'),
      startsGroup: true,
      isOn: takesQuickNotes,
      isDisabled: takesQuickNotes || place < 0,
      run: actions.takeQuickNotes,
    },
    { label: t(labelOf('collections.rename')), isDisabled: place < 0, run: actions.rename },
    { label: t(labelOf('collections.remove')), isDisabled: place < 1, run: actions.remove },
  ]
}

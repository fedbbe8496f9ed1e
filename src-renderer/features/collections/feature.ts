import { t } from '../../../src-shared/i18n/translate.ts'
import { collectionsState } from '../../bridge/collections-state.ts'
import type { Command } from '../../commands/commands.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import type { Feature } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import type { CollectionActions } from './actions.tsx'

/** `suggestAccent` gets the collection's place in the list. */
export function collectionsFeature(
  services: Services,
  suggestAccent: (place: number) => void,
): Feature {
  const { collections } = services.bridge
  if (collections === undefined) return {}
  const run = async (name: keyof CollectionActions): Promise<boolean> => {
    const { createActions } = await import('./actions.tsx')
    await createActions(services, collections)[name]()
    return true
  }
  const command = (
    name: keyof CollectionActions,
    disabledReason = (): string | null => null,
  ): Command => ({ run: () => keysWaitFor(run(name)), disabledReason })
  const place = (): number => {
    const state = collectionsState.get()
    return state?.all.findIndex(({ dataDir }) => dataDir === state.current.dataDir) ?? -1
  }
  const unlisted = (): string | null =>
    place() < 0 ? t('This folder isn’t on the list of collections.') : null
  return {
    commands: {
      'collections.open': command('choose'),
      'collections.new': command('create'),
      'collections.add': command('add'),
      'collections.rename': command('rename', unlisted),
      'collections.remove': command('remove', () =>
        place() === 0 ? t('The default collection can’t be removed.') : unlisted(),
      ),
    },
    prepare: async () => {
      collections.subscribe(collectionsState.set)
      const state = await collections.get()
      collectionsState.set(state)
      if (place() > 0) suggestAccent(place())
      if (state.problem !== null) services.notices.notify(state.problem)
    },
  }
}

import { loadCatalog } from '../../../../src-shared/i18n/languages.ts'
import { msg } from '../../../../src-shared/i18n/translate.ts'
import type { ListenerPorts } from '../../../features/guests/phones/listener-port.ts'
import { languageOf } from '../phone-setup.ts'

export const manifestPath = '/manifest.webmanifest'

const unnamed = msg('My notes')

/**
 * The built manifest, with the collection's name if there is more than one. Its `id` stays, so a phone takes it for the app that it
 * has installed. The app itself reads `quire_collection`.
 */
export async function nameManifest(
  built: Response,
  request: Request,
  collections: Pick<ListenerPorts, 'collectionName' | 'otherCollections'>,
): Promise<Response> {
  if (collections.otherCollections().length === 0) return built
  const catalog = await loadCatalog(languageOf(request))
  const name = collections.collectionName() ?? (catalog[unnamed] || unnamed)
  const names = { name: `${name} · Quire`, short_name: name, quire_collection: name }
  const manifest = { ...JSON.parse(await built.text()), ...names }
  return new Response(JSON.stringify(manifest), { headers: built.headers })
}

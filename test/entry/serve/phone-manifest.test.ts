import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { nameManifest } from '../../../src-main/entry/serve/phones/phone-manifest.ts'

const built = readFileSync(
  new URL('../../../src-renderer/phone/public/manifest.webmanifest', import.meta.url),
  'utf8',
)

async function served(name: string | null, others: string[], language = 'en'): Promise<string> {
  const type = 'application/manifest+json'
  const response = await nameManifest(
    new Response(built, { headers: { 'content-type': type } }),
    new Request('https://quire.test/', { headers: { 'accept-language': language } }),
    { collectionName: () => name, otherCollections: () => others },
  )
  expect(response.headers.get('content-type')).toBe(type)
  return response.text()
}

test('the only collection is not named, even if it has a name', async () => {
  expect(await served('Work', [])).toBe(built)
})

test('one of several is named, and the app keeps its id and all else', async () => {
  const name = '"Work" & <家> $&'
  expect(JSON.parse(await served(name, ['/other']))).toEqual({
    ...JSON.parse(built),
    name: `${name} · Quire`,
    short_name: name,
    quire_collection: name,
  })
})

test('the default collection is named in the phone’s language', async () => {
  const nameIn = async (language: string) =>
    JSON.parse(await served(null, ['/other'], language)).short_name
  expect(await nameIn('fr')).toBe('My notes')
  expect(await nameIn('de-AT,en;q=0.8')).toBe('Meine Notizen')
})
